package dev.swarmsim.simulator.advice.harm;

import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.Finding;
import java.util.List;

/** The table of the harms that fail each command. Any other harm is a warning. */
public enum Threshold {
  PLAN,
  /** Of {@code safe} and {@code reboots}, which promise that nobody notices the work. */
  SAFE,
  SURVIVE,
  /** Of the everyday events of {@code check}, and of the fixes that it tries. */
  CHECK;

  /** Returns whether a harm fails the command if it is certain, and else leaves it undecided. */
  public boolean counts(Harm harm) {
    return switch (harm.kind()) {
      case QUORUM, DATA_DELETED, DATA_LOST, DATA_SHARED, REPLICAS, ROUTE, PROGRESS, REPLACEMENT ->
          true;
      case DATA_LEFT -> this != SURVIVE;
      case QUORUM_GAP, GAP -> this == SAFE;
      case DATA_DISCARDED -> false;
    };
  }

  /** Returns whether a harm fails the command, whatever the copy lacks. */
  public boolean fails(Harm harm) {
    return counts(harm) && harm.isCertain();
  }

  /** Returns whether any of some harms fails the command. */
  public boolean fails(List<Harm> harms) {
    return harms.stream().anyMatch(this::fails);
  }

  /** Returns the line of a report for a harm, in these words. */
  public Finding finding(Harm harm, String text) {
    return new Finding(harm.key(), fails(harm) ? Tone.BAD : Tone.WARNING, text, harm.weight());
  }
}
