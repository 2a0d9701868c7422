package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.play.LessonRehearsal;
import dev.swarmsim.simulator.report.Html;
import dev.swarmsim.simulator.report.WebFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Builds the front page of the course, which links to {@code NAME.html} for each lesson. */
public final class CoursePage {
  private CoursePage() {}

  /**
   * Returns the front page.
   *
   * @param lessons all lessons of the site
   * @param showcase plays the lesson whose recording runs beside the heading
   */
  public static String html(List<Lesson> lessons, LessonRehearsal showcase) {
    return html(SiteContents.of(lessons), showcase);
  }

  /** Returns the front page of a site that may have the files of {@link LiveSite}. */
  public static String html(SiteContents site, LessonRehearsal showcase) {
    JsonObject data = LessonPage.recorded(showcase, true).put("course", chapters(site));
    // Without lessons, the exercises are at the top anyway.
    if (!site.exercises().isEmpty() && !site.lessons().isEmpty()) {
      data.put("featured", Previews.terminal(site.exercises().getFirst()));
    }
    return page(
        "Docker Swarm and Raft: a course in which you break things",
        "Guess what a cluster will do, break it, and watch. Every picture is a run of a simulator.",
        "course/course-page.css",
        SiteHeader.insert(WebFiles.text("course/course-page.html"), "index.html", site),
        data,
        "course/course-page.js",
        site.live());
  }

  /**
   * Returns the chapters that contain any of these lessons, as {@code course/map.js} reads them.
   */
  public static List<Map<String, Object>> chapters(List<Lesson> lessons) {
    return chapters(SiteContents.of(lessons));
  }

  /** Lessons that are not shipped get a chapter after the others, and so do the exercises. */
  static List<Map<String, Object>> chapters(SiteContents site) {
    var chapters = new ArrayList<Map<String, Object>>();
    for (Course.Chapter chapter : Course.chapters()) {
      add(chapters, chapter.title(), chapter.about(), entries(site, chapter.lessons()::contains));
    }
    add(chapters, "More lessons", "", entries(site, name -> !Course.names().contains(name)));
    add(
        chapters,
        "Exercises",
        "A cluster is broken. Repair it in the terminal, and hand in a link.",
        site.exercises().stream().map(CoursePage::exercise).toList());
    return chapters;
  }

  private static List<Map<String, Object>> entries(SiteContents site, Predicate<String> names) {
    return site.lessons().stream()
        .filter(lesson -> names.test(lesson.name()))
        .map(CoursePage::entry)
        .toList();
  }

  private static void add(
      List<Map<String, Object>> chapters,
      String title,
      String about,
      List<Map<String, Object>> entries) {
    if (!entries.isEmpty()) {
      chapters.add(
          new JsonObject().put("title", title).put("about", about).put("lessons", entries).build());
    }
  }

  private static Map<String, Object> exercise(ScenarioSpec scenario) {
    String task = scenario.about().replaceFirst("(?s)(?<=[.?!])\\s.*", "");
    return new JsonObject()
        .put("name", scenario.name())
        .put("title", scenario.exercise().orElseThrow().title())
        .put("about", scenario.orchestrator().title() + ". " + task)
        .put("number", 0)
        .put("steps", 0)
        .put("minutes", 0)
        .build();
  }

  /** Describes a lesson. Its number is 0 if it has none. */
  public static Map<String, Object> entry(Lesson lesson) {
    return new JsonObject()
        .put("name", lesson.name())
        .put("title", lesson.title())
        .put("about", lesson.about())
        .put("number", Course.numbered().indexOf(lesson.name()) + 1)
        .put("steps", lesson.steps().size())
        .put("minutes", lesson.minutes())
        .build();
  }

  /** Returns a page that needs no other file. Its script finds the data in the element "data". */
  static String page(
      String title,
      String about,
      String style,
      String body,
      JsonObject data,
      String script,
      boolean live) {
    return """
    <!doctype html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'unsafe-inline'; style-src 'unsafe-inline'; img-src data:%s">
    <link rel="icon" href="data:,">
    <title>%s</title>
    <meta name="description" content="%s">
    <style>%s</style>
    %s
    <noscript>This page needs JavaScript.</noscript>
    <script id="data" type="application/json">%s</script>
    <script type="module">%s</script>
    </html>
    """
        .formatted(
            live ? "; frame-src 'self'; worker-src 'self'" : "",
            Html.text(title),
            Html.text(about),
            WebFiles.style(style),
            body,
            Json.escaped(data.put("live", live).build()),
            WebFiles.script(script));
  }
}
