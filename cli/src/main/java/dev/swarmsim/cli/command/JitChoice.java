package dev.swarmsim.cli.command;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.runner.verdict.ScenarioRun;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Chooses the JIT compiler for a search. A short one takes two thirds of the time without the
 * optimising compiler, and a long one up to three times as long. Only the JVM's start can choose,
 * so {@code packaging/start.sh} begins without it, and a long search starts again.
 */
public final class JitChoice {
  /** Set by a launcher that has left out the optimising compiler, to its own path. */
  private static final String LAUNCHER = "swarmsim.launcher";

  /** With about this many events, both ways take the same time. */
  private static final long MAX_SHORT_EVENTS = 2_000_000;

  /** Reads the scenarios of a search, and prints nothing. */
  @FunctionalInterface
  public interface Scenarios {
    List<ScenarioSpec> read() throws ScenarioException;
  }

  private JitChoice() {}

  /**
   * Starts the command again if its search is long. Call it before the command has any effect.
   *
   * @param runs about how often the search runs each scenario
   */
  public static void make(CommandSpec command, Scenarios scenarios, double runs) {
    if (System.getProperty(LAUNCHER) != null && isLong(scenarios, runs)) {
      restart(command.root().commandLine().getParseResult().originalArgs());
    }
  }

  /** Estimates the events from one run of each scenario, and stops at the limit. */
  private static boolean isLong(Scenarios scenarios, double runs) {
    double events = 0;
    try {
      for (ScenarioSpec scenario : scenarios.read()) {
        ScenarioRun run =
            ScenarioRun.open(
                scenario, RunOptions.DEFAULT.withWire(scenario.network().wireOfManyRuns()));
        while (events <= MAX_SHORT_EVENTS && run.step()) {
          events += runs;
        }
        if (events > MAX_SHORT_EVENTS) {
          return true;
        }
      }
      return false;
    } catch (ScenarioException | RuntimeException reportedByTheSearch) {
      return true;
    }
  }

  /**
   * Replaces this process with the launcher, so that its id, streams and signals stay the same.
   * Returns only if that is impossible.
   */
  @SuppressWarnings("restricted") // The jar's manifest enables native access.
  private static void restart(List<String> arguments) {
    var command =
        new ArrayList<>(
            List.of("/bin/sh", "-c", "SWARMSIM_LONG_SEARCH=1 exec /bin/sh \"$@\"", "sh"));
    command.add(System.getProperty(LAUNCHER));
    command.addAll(arguments);

    Linker linker = Linker.nativeLinker();
    MethodHandle execv =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("execv"),
            FunctionDescriptor.ofVoid(ValueLayout.ADDRESS, ValueLayout.ADDRESS));
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment words = arena.allocate(ValueLayout.ADDRESS, command.size() + 1L);
      for (int i = 0; i < command.size(); i++) {
        words.setAtIndex(ValueLayout.ADDRESS, i, arena.allocateFrom(command.get(i)));
      }
      execv.invokeExact(arena.allocateFrom(command.getFirst()), words);
    } catch (Throwable unlinkable) {
      throw new IllegalStateException("cannot call execv", unlinkable);
    }
  }
}
