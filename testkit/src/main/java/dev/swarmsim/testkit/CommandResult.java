package dev.swarmsim.testkit;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.Locale;

/**
 * What the client of a command has seen, for a command of a timeline or of {@code inject}.
 * Immutable.
 */
public final class CommandResult {
  /** What a client can know about the effect of its command. */
  public enum Outcome {
    /** It ended with exit code 0. */
    ACKNOWLEDGED,
    /** It had no effect: it reached no server, or its error says that it was rejected. */
    REFUSED,
    /** It may have had all, some or none of its effect, as after a timeout or a lost connection. */
    UNKNOWN;

    String mark() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final int number;
  private final String line;
  private final Outcome outcome;
  private final CommandClient.Result result;

  CommandResult(int number, String line, Outcome outcome, CommandClient.Result result) {
    this.number = number;
    this.line = line;
    this.outcome = outcome;
    this.result = result;
  }

  /**
   * Returns its {@code {n}}, which is unique in its timeline and does not change when the timeline
   * shrinks; 0 outside a timeline.
   */
  public int number() {
    return number;
  }

  /** Returns the command without the name of the program. */
  public String line() {
    return line;
  }

  /** Returns whether it was acknowledged, refused, or left unknown. */
  public Outcome outcome() {
    return outcome;
  }

  /** Returns its exit code and output; exit code 124 if it is still running. */
  public WorldStage.Printed printed() {
    return StageCommands.printed(result);
  }

  @Override
  public String toString() {
    String error = outcome == Outcome.ACKNOWLEDGED ? "" : " (" + result.stderr().strip() + ")";
    return Passwords.hide(line) + ": " + outcome.mark() + error;
  }
}
