package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.report.Html;
import dev.swarmsim.simulator.report.WebFiles;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds a self-contained page with a recorded run for every combination of a lesson's choices. */
public final class LessonPage {
  private LessonPage() {}

  /** Returns the page of the lesson that a rehearsal plays, without links. */
  public static String html(LessonRehearsal rehearsal) {
    return html(rehearsal, List.of());
  }

  /**
   * Returns the page of a lesson on the site of the course.
   *
   * @param course all lessons of the site
   */
  public static String html(LessonRehearsal rehearsal, List<Lesson> course) {
    return html(rehearsal, SiteContents.of(course));
  }

  /** Returns the page of a lesson on a site that may have the files of {@link LiveSite}. */
  public static String html(LessonRehearsal rehearsal, SiteContents site) {
    Lesson lesson = rehearsal.lesson();
    boolean drawsRaft = lesson.steps().stream().anyMatch(step -> step.draws(DiagramLayer.RAFT));
    JsonObject data = recorded(rehearsal, drawsRaft).put("course", CoursePage.chapters(site));
    if (site.live()) {
      data.put("source", lesson.source());
    }
    return CoursePage.page(
        lesson.title(),
        lesson.about(),
        "lesson/lesson-page.css",
        WebFiles.text("lesson/lesson-page.html").formatted(Html.text(lesson.title())),
        data,
        "lesson/lesson-offline.js",
        site.live());
  }

  /**
   * Returns each played step once, and for each combination of choices the indexes of its steps.
   */
  static JsonObject recorded(LessonRehearsal rehearsal, boolean drawsRaft) {
    var steps = new ArrayList<Object>();
    var indexes = new HashMap<List<Integer>, Integer>();
    var paths = new ArrayList<List<Integer>>();
    for (List<Integer> choices : rehearsal.paths()) {
      var recorder = new StepRecorder(drawsRaft);
      rehearsal.play(choices, 0, recorder);
      var path = new ArrayList<Integer>();
      for (int i = 0; i < choices.size(); i++) {
        if (indexes.putIfAbsent(choices.subList(0, i + 1), steps.size()) == null) {
          steps.add(recorder.steps.get(i));
        }
        path.add(indexes.get(choices.subList(0, i + 1)));
      }
      paths.add(path);
    }
    return new JsonObject()
        .put("remember", rehearsal.lesson().remember())
        .put("steps", steps)
        .put("paths", paths);
  }

  /** Cuts the recording into two parts per step, so that the timeline cannot give a result away. */
  private static final class StepRecorder implements LessonRehearsal.Listener {
    /** Messages and timers, which are most of a recording. */
    private static final Pattern RAFT_ROW = Pattern.compile("\\[[0-9]+,\"(sent|arrived|timer)\"");

    private final boolean drawsRaft;
    private final List<Object> steps = new ArrayList<>();
    private final long[] lastRows = new long[2];
    private Object before = Map.of();
    private Optional<Object> besideBefore = Optional.empty();

    StepRecorder(boolean drawsRaft) {
      this.drawsRaft = drawsRaft;
    }

    @Override
    public void entered(LessonPlay play, DiagramRecorder drawing) {
      before = nextPart(drawing, 0);
      besideBefore = play.stages().swarmDrawing().map(swarm -> nextPart(swarm, 1));
    }

    @Override
    public void decided(LessonPlay play, DiagramRecorder drawing) {
      JsonObject step = LessonJson.of(play).put("parts", List.of(before, nextPart(drawing, 0)));
      play.stages()
          .swarmDrawing()
          .ifPresent(swarm ->
              step.put("besideParts", List.of(besideBefore.orElseThrow(), nextPart(swarm, 1))));
      steps.add(step.build());
    }

    /** Returns the new rows of a recording; side 1 is the swarm beside Kubernetes. */
    private Object nextPart(DiagramRecorder drawing, int side) {
      Map<String, Object> part = drawing.after(lastRows[side]).build();
      lastRows[side] = ((Number) part.get("last")).longValue();
      List<?> rows =
          ((List<?>) part.get("rows"))
              .stream()
                  .filter(row ->
                      drawsRaft || !RAFT_ROW.matcher(((Json.Written) row).json()).lookingAt())
                  .toList();
      var kept = new LinkedHashMap<>(part);
      kept.put("rows", rows);
      return kept;
    }
  }
}
