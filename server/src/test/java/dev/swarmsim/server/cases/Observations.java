package dev.swarmsim.server.cases;

import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Repeats a recorded read shortly before and after its time. Containers, elections and timers take
 * other times on real machines. A read therefore counts as equal if the simulation gives the
 * recorded output within {@link #TOLERANCE_SECONDS}, with no change requested in between.
 */
final class Observations {
  /** How far apart the two may be. */
  static final double TOLERANCE_SECONDS = 4;

  private static final double STEP_SECONDS = 0.25;
  private static final List<String> LOOKING =
      List.of("ls", "ps", "inspect", "services", "info", "logs");

  /** A command's output at one time. */
  private record Look(
      double seconds, String node, List<String> words, WorldStage.Printed printed) {}

  /** A recorded observation that has no match yet. */
  private record ShellWait(
      double since,
      String node,
      List<String> words,
      Predicate<WorldStage.Printed> meets,
      Runnable met) {}

  /** Receives each observation. */
  interface Witness {
    void saw(String node, List<String> words, WorldStage.Printed printed);
  }

  private final Lab lab;
  private final Witness witness;
  private final Deque<Look> past = new ArrayDeque<>();
  private final List<ShellWait> waiting = new ArrayList<>();

  Observations(Lab lab, Witness witness) {
    this.lab = lab;
    this.witness = witness;
  }

  /** Returns whether a command only reads. */
  static boolean looks(List<String> words) {
    return words.stream().limit(2).anyMatch(LOOKING::contains);
  }

  /** Advances time, and periodically repeats the observations that have no match yet. */
  void pass(double seconds) {
    double end = lab.seconds() + seconds;
    while (!waiting.isEmpty() && lab.seconds() + STEP_SECONDS < end) {
      lab.pass(STEP_SECONDS);
      look();
    }
    lab.pass(Math.max(0, end - lab.seconds()));
  }

  /** Advances time before an observation, and already polls for it. */
  void passTowards(double seconds, String node, List<String> words) {
    double end = lab.seconds() + seconds;
    pass(Math.max(0, seconds - TOLERANCE_SECONDS));
    while (lab.seconds() + STEP_SECONDS < end) {
      remember(node, words, lab.docker(node, words, STEP_SECONDS));
      lab.pass(STEP_SECONDS);
      look();
    }
    lab.pass(Math.max(0, end - lab.seconds()));
  }

  /** Records the output of an observation. */
  void remember(String node, List<String> words, WorldStage.Printed printed) {
    witness.saw(node, words, printed);
    past.addLast(new Look(lab.seconds(), node, words, printed));
    while (past.getFirst().seconds() < lab.seconds() - TOLERANCE_SECONDS) {
      past.removeFirst();
    }
  }

  /** Returns whether it matched shortly before; if not, it stays pending. */
  boolean meets(
      String node, List<String> words, Predicate<WorldStage.Printed> meets, Runnable met) {
    for (Look look : past) {
      if (look.node().equals(node) && look.words().equals(words) && meets.test(look.printed())) {
        return true;
      }
    }
    waiting.add(new ShellWait(lab.seconds(), node, words, meets, met));
    return false;
  }

  /** Records a change of the swarm, after which pending observations can no longer match. */
  void changed() {
    past.clear();
    waiting.clear();
  }

  private void look() {
    for (ShellWait look : List.copyOf(waiting)) {
      if (lab.seconds() > look.since() + TOLERANCE_SECONDS) {
        waiting.remove(look);
      } else {
        WorldStage.Printed printed = lab.docker(look.node(), look.words(), STEP_SECONDS);
        witness.saw(look.node(), look.words(), printed);
        if (look.meets().test(printed)) {
          waiting.remove(look);
          look.met().run();
        }
      }
    }
  }
}
