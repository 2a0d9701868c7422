package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.Beat;
import dev.swarmsim.simulator.lessons.LessonStep;
import dev.swarmsim.simulator.lessons.LessonText;
import dev.swarmsim.simulator.lessons.Pointer;
import dev.swarmsim.simulator.report.DiagramLayer;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Turns the beats of a step into {@link LessonRemark}s, and keeps them for the {@link
 * DrawingCheck}.
 */
final class Narrator {
  private final LessonStages stages;
  private final LongSupplier waitedNanos;
  private final Consumer<LessonProblem> problems;
  private final List<LessonRemark> unchecked = new ArrayList<>();
  private Optional<List<DiagramLayer>> layers = Optional.empty();
  private Runnable redraw = () -> {};

  Narrator(LessonStages stages, LongSupplier waitedNanos, Consumer<LessonProblem> problems) {
    this.stages = stages;
    this.waitedNanos = waitedNanos;
    this.problems = problems;
  }

  /** Sets the callback that brings the drawing up to date before anything is said about it. */
  void redrawWith(Runnable callback) {
    redraw = callback;
  }

  void begin(LessonStep step) {
    layers = step.layers();
    unchecked.clear();
  }

  List<LessonRemark> say(List<Beat> beats) {
    var remarks = new ArrayList<LessonRemark>();
    beats.forEach(beat -> remarks.add(say(beat, Optional.empty(), "")));
    return remarks;
  }

  /** Fills in a text that points at nothing, and relies on a condition if it has one. */
  String say(int line, LessonText text, Optional<Condition> because, boolean beside) {
    var beat = new Beat(line, text, List.of(), Optional.empty(), Optional.empty(), beside);
    return say(beat, because, "").text();
  }

  /**
   * @param because the condition whose truth has led to the beat
   * @param who the machine of the event that has led to it
   */
  LessonRemark say(Beat beat, Optional<Condition> because, String who) {
    redraw.run();
    stages.swarmDrawing().ifPresent(DiagramRecorder::poll);
    WorldStage stage = stages.of(beat.beside());
    Facts facts = stage.facts();
    layers = beat.layers().or(() -> layers);
    beat.holds()
        .filter(claim -> !claim.holds(facts))
        .ifPresent(claim ->
            problems.accept(
                new LessonProblem(beat.line(), "does not hold: " + claim.explain(facts))));
    var used = new LinkedHashSet<Fact>();
    new TreeMap<>(beat.text().facts()).values().forEach(value -> value.addFacts(used));
    Stream.concat(because.stream(), beat.holds().stream())
        .forEach(condition -> condition.expression().addFacts(used));
    var remark =
        new LessonRemark(
            beat.line(),
            stages.main().nowNanos(),
            beat.text().fill(facts, waitedNanos.getAsLong(), who),
            beat.points().stream()
                .map(point -> point.resolved(facts, who))
                .map(point ->
                    beat.beside() && point.kind() == Pointer.Kind.NODE
                        ? new Pointer(point.kind(), stage.nodeName(point.name()))
                        : point)
                .toList(),
            layers,
            used.stream().map(fact -> Map.entry(fact, fact.read(facts))).toList(),
            beat.beside());
    unchecked.add(remark);
    return remark;
  }

  /** Returns what has been said since the last call. */
  List<LessonRemark> drain() {
    List<LessonRemark> said = List.copyOf(unchecked);
    unchecked.clear();
    return said;
  }
}
