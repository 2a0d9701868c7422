package dev.swarmsim.server.cases;

import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Replays a recorded case in the simulated lab, and compares the output command by command. */
final class Replay {
  private static final double TIMEOUT_SECONDS = 120;

  /** How a command compares. */
  enum Likeness {
    SAME,
    /** Equal except for the order of lines and randomly chosen nodes. */
    SAME_EXCEPT_RANDOM_VALUES,
    /** The recorded output occurred a little earlier or later. */
    SAME_BUT_FOR_TIME,
    /** One of a series of observations of a moving state, all of whose rows occurred meanwhile. */
    SAME_IN_SERIES,
    /** Another seed than the first gives the recorded output in one of the ways above. */
    SAME_WITH_ANOTHER_SEED,
    DIFFERENT
  }

  /** A command and how it compares. */
  record Outcome(RecordedStep step, Likeness likeness, String recorded, String simulated) {
    Outcome with(Likeness other) {
      return new Outcome(step, other, recorded, simulated);
    }
  }

  private final Lab lab;
  private final Placeholders placeholders;
  private final Observations looks;
  private final ShellWait waiting;
  private final ObservationSeries series = new ObservationSeries();
  private final List<Outcome> outcomes = new ArrayList<>();
  private double recordedEnd;

  /** By how much the last command was over sooner than in the recording. */
  private double owed;

  private Replay(Lab lab) {
    this.lab = lab;
    this.placeholders = new Placeholders(lab);
    this.looks =
        new Observations(
            lab, (node, words, printed) -> series.simulated(node, words, comparable(printed)));
    this.waiting = new ShellWait(lab, looks, placeholders);
  }

  /** Replays a case once for each seed, and takes the closest match for each command. */
  static List<Outcome> of(String name, int machines, List<Long> seeds) {
    List<Outcome> nearest = once(name, machines, seeds.getFirst());
    for (long seed : seeds.subList(1, seeds.size())) {
      List<Outcome> other = once(name, machines, seed);
      for (int i = 0; i < nearest.size(); i++) {
        boolean met = other.get(i).likeness() != Likeness.DIFFERENT;
        if (met && nearest.get(i).likeness() == Likeness.DIFFERENT) {
          nearest.set(i, other.get(i).with(Likeness.SAME_WITH_ANOTHER_SEED));
        }
      }
    }
    return nearest;
  }

  private static List<Outcome> once(String name, int machines, long seed) {
    var replay = new Replay(new Lab(machines, seed));
    for (RecordedStep step : RecordedStep.read(name)) {
      replay.step(step);
    }
    replay.series.end(replay.outcomes);
    return replay.outcomes;
  }

  private void step(RecordedStep step) {
    double gap = owed + Math.max(0, step.startSeconds() - recordedEnd);
    owed = 0;
    boolean look = step.kind().equals("docker") && Observations.looks(step.args());
    if (look) {
      looks.passTowards(gap, step.node(), words(step));
    } else {
      looks.pass(gap);
    }
    if (!look && List.of("docker", "terminal", "request", "fault").contains(step.kind())) {
      looks.changed();
      series.end(outcomes);
    }
    recordedEnd = Math.max(recordedEnd, step.startSeconds() + step.seconds());
    lab.recordedTime(step.startSeconds());
    switch (step.kind()) {
      case "docker" -> command(step);
      case "terminal", "request" -> {
        // Cursor movements and HTTP are not compared; what was done is done.
        lab.docker(step.node(), words(step), step.seconds() + TIMEOUT_SECONDS);
      }
      case "mark" -> waiting.until(step.text());
      case "fault" -> lab.fault(step.text());
      default -> looks.pass(step.seconds());
    }
  }

  private void command(RecordedStep step) {
    double before = lab.seconds();
    boolean stopped = step.stoppedSeconds() >= 0;
    List<String> words = words(step);
    WorldStage.Printed printed =
        lab.docker(
            step.node(), words, stopped ? step.stoppedSeconds() : step.seconds() + TIMEOUT_SECONDS);
    String recorded = comparable(step.exitCode(), step.stdout(), step.stderr());
    String simulated = comparable(printed);
    Likeness likeness = likeness(recorded, simulated);
    int place = outcomes.size();
    outcomes.add(new Outcome(step, likeness, recorded, simulated));
    if (likeness == Likeness.DIFFERENT && Observations.looks(step.args())) {
      Runnable met =
          () -> outcomes.set(place, outcomes.get(place).with(Likeness.SAME_BUT_FOR_TIME));
      Predicate<WorldStage.Printed> meets =
          other -> likeness(recorded, comparable(other)) != Likeness.DIFFERENT;
      if (looks.meets(step.node(), words, meets, met)) {
        met.run();
      }
    }
    if (Observations.looks(step.args())) {
      looks.remember(step.node(), words, printed);
      series.recorded(step.node(), words, place);
    }
    owed = Math.max(0, step.seconds() - (lab.seconds() - before));
  }

  private List<String> words(RecordedStep step) {
    List<String> words =
        new ArrayList<>(
            step.args().stream().map(word -> placeholders.fill(word, step.node())).toList());
    if (!step.stdin().isEmpty()) {
      words.add("<<<");
      words.add(placeholders.fill(step.stdin(), step.node()));
    }
    return words;
  }

  private static Likeness likeness(String recorded, String simulated) {
    if (recorded.equals(simulated)) {
      return Likeness.SAME;
    }
    boolean election = recorded.contains("Unknown");
    return OutputNormalizer.unordered(recorded, election)
            .equals(OutputNormalizer.unordered(simulated, election))
        ? Likeness.SAME_EXCEPT_RANDOM_VALUES
        : Likeness.DIFFERENT;
  }

  private static String comparable(WorldStage.Printed printed) {
    return comparable(printed.exitCode(), printed.stdout(), printed.stderr());
  }

  private static String comparable(int exitCode, String stdout, String stderr) {
    String text = OutputNormalizer.text(stdout);
    String error = OutputNormalizer.text(stderr);
    return text + (error.isEmpty() ? "" : "\nstderr: " + error) + "\nexit " + exitCode;
  }
}
