package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.base.gap.Gap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The command-line client of the software on the machines, on virtual time. */
public interface CommandClient {
  /** Exit code and output of a command. */
  record Result(int exitCode, String stdout, String stderr) {
    /** Returns both streams. */
    public String output() {
      return stdout + stderr;
    }
  }

  /** Returns the name of the program, such as {@code docker}. It is part of the trace. */
  String name();

  /**
   * Starts a command against one machine.
   *
   * @param line the command without the name of the program
   */
  CompletableFuture<Result> run(String machine, String line);

  /**
   * Like {@link #run}, for a shell.
   *
   * @param clients receives the result of each client, such as docker, that the line starts
   */
  default CompletableFuture<Result> runWatching(
      String machine, String line, Consumer<Result> clients) {
    return run(machine, line);
  }

  /** Receives what the result of a command does not tell. */
  interface Findings {
    Findings NONE = new Findings() {};

    /** Called if no request that has failed can have had an effect. */
    default void rejected() {}

    /** Called if the command needs something that is not simulated. */
    default void lacked(Gap gap) {}
  }

  /** Like {@link #runWatching}, with findings before the result. */
  default CompletableFuture<Result> runJudging(
      String machine, String line, Consumer<Result> clients, Findings findings) {
    return runWatching(machine, line, clients);
  }

  /**
   * A started command.
   *
   * @param interrupt sends Ctrl-C
   */
  record Running(CompletableFuture<Result> result, Runnable interrupt) {}

  /** Like {@link #run}, and lets the caller interrupt it. By default that has no effect. */
  default Running start(String machine, String line) {
    return new Running(run(machine, line), () -> {});
  }
}
