package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.CommandStreams;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.StackDefinition;
import dev.swarmsim.simulator.docker.command.UserEnvironment;
import dev.swarmsim.simulator.docker.command.UserFiles;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.StackConverter;
import dev.swarmsim.simulator.docker.stackfile.UnsetVariable;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineLostException;
import dev.swarmsim.simulator.engine.RegistryLogin;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * The docker command of one node.
 *
 * <p>Single-threaded, like the simulation: {@link #run} returns immediately, and the result
 * completes on virtual time. Differences from docker: variables come from the command line, there
 * is no terminal (progress is printed as into a pipe), and the images of services are not pinned to
 * digests.
 */
public final class DockerCli {
  private final Engine engine;
  private final VirtualClock clock;
  private final Workspace files;
  private final TieBreak tieBreak;

  /** Creates a client for one Engine, without user files. */
  public DockerCli(Engine engine, VirtualClock clock) {
    this(engine, clock, Workspace.EMPTY);
  }

  /** Creates a client that can read the user's files. */
  public DockerCli(Engine engine, VirtualClock clock, Workspace files) {
    this(engine, clock, files, TieBreak.BY_ID);
  }

  /** Creates a client that sends the services of a stack in the given order. */
  public DockerCli(Engine engine, VirtualClock clock, Workspace files, TieBreak tieBreak) {
    this.tieBreak = tieBreak;
    this.engine = engine;
    this.clock = clock;
    this.files = files;
  }

  /**
   * Runs a command line.
   *
   * <p>As in docker, waiting for convergence has no timeout; cancel the future to stop it. Changes
   * that were already sent remain.
   *
   * @param args the words after {@code docker}; the first may be {@code NAME=VALUE}, and the last
   *     two {@code <<<} and a text for standard input
   * @return the result, also for a command that fails. The future itself fails only on a bug
   */
  public CompletableFuture<DockerResult> run(List<String> args) {
    Running running = start(args);
    Futures.whenEnded(
        running.result(),
        (_, _) -> {
          if (running.result().isCancelled()) {
            running.interrupt();
          }
        });
    return running.result();
  }

  /** As {@link #run}, with a way to interrupt the command that keeps what it printed by then. */
  public Running start(List<String> args) {
    var line = Invocation.of(args);
    var kept =
        new KeptOutput(line.stdin(), new StringBuilder(), new StringBuilder(), new ArrayList<>());
    return start(line.words(), line.variables(), files, kept, kept::result);
  }

  /**
   * Starts a command of a shell, which has its variables, files and streams.
   *
   * @return the command, whose result has no output
   */
  public Running start(
      List<String> words, Map<String, String> variables, UserFiles own, CommandStreams streams) {
    return start(words, variables, own, streams, exitCode -> new DockerResult(exitCode, "", ""));
  }

  private Running start(
      List<String> words,
      Map<String, String> variables,
      UserFiles own,
      CommandStreams streams,
      IntFunction<DockerResult> results) {
    var context =
        new CommandContext(
            engine, clock, own, new UserEnvironment(new TreeMap<>(variables)), streams, tieBreak);
    var running = new Running(context, results);
    Futures.whenEnded(
        Futures.done().thenCompose(_ -> run(words, context)),
        (_, failure) -> running.finish(failure));
    return running;
  }

  /** Returns the logins of its user. */
  public Map<String, RegistryLogin> logins() {
    return files.logins();
  }

  /** The streams of a command whose result has its output. */
  private record KeptOutput(
      Optional<String> input, StringBuilder out, StringBuilder err, List<Gap> gaps)
      implements CommandStreams {
    @Override
    public void lacks(Gap gap) {
      gaps.add(gap);
    }

    @Override
    public void write(String text, boolean error) {
      (error ? err : out).append(text);
    }

    DockerResult result(int exitCode) {
      return new DockerResult(exitCode, out.toString(), err.toString());
    }
  }

  private static CompletableFuture<Void> run(List<String> words, CommandContext context) {
    Commands.Parsed parsed = Commands.parse(words);
    CompletableFuture<Void> ended = parsed.command().run(context);
    Futures.whenEnded(
        ended,
        (_, _) -> {
          // An interrupted command may still be under way.
          if (!context.interrupted()) {
            parsed.release();
          }
        });
    return ended;
  }

  /**
   * Returns the networks that the files of a {@code stack deploy} define; none for another command
   * or one that is rejected.
   */
  public static List<NetworkSpec> stackNetworks(List<String> args, Workspace files) {
    return stack(args, files, UnsetVariable.Handler.NONE)
        .map(StackConverter::networks)
        .orElse(List.of());
  }

  /**
   * Returns the services that the files of a {@code stack deploy} define; empty for another
   * command, or if the files are rejected.
   *
   * @param unset receives each use of a variable that is not set, also before a rejection
   */
  public static Optional<List<ServiceSpec>> stackServices(
      List<String> args, Workspace files, UnsetVariable.Handler unset) {
    Optional<StackConverter> stack = stack(args, files, unset);
    try {
      return stack.isEmpty() ? Optional.empty() : Optional.of(stack.get().services());
    } catch (ComposeException rejected) {
      return Optional.empty();
    }
  }

  private static Optional<StackConverter> stack(
      List<String> args, Workspace files, UnsetVariable.Handler unset) {
    var line = Invocation.of(args);
    try {
      Commands.Parsed parsed = Commands.parse(line.words());
      Optional<StackConverter> converter =
          parsed.command() instanceof StackDefinition stack
              ? Optional.of(
                  stack.converter(
                      files, new UserEnvironment(line.variables()), line.stdin(), unset))
              : Optional.empty();
      parsed.release();
      return converter;
    } catch (DockerException | UncheckedIOException rejected) {
      return Optional.empty();
    }
  }

  /** A running command. */
  public static final class Running {
    private static final int INTERRUPTED = 130;

    private final CommandContext context;
    private final IntFunction<DockerResult> results;
    private final CompletableFuture<DockerResult> result = new CompletableFuture<>();
    private boolean rejected;

    private Running(CommandContext context, IntFunction<DockerResult> results) {
      this.context = context;
      this.results = results;
    }

    /** Completes when the command ends. */
    public CompletableFuture<DockerResult> result() {
      return result;
    }

    /**
     * Returns whether the command has failed only with errors that had no effect. Earlier requests
     * of it may have had one.
     */
    public boolean wasRejected() {
      return rejected;
    }

    /** Returns what a command without a shell has lacked. */
    public Optional<Gap> gap() {
      return context.streams() instanceof KeptOutput kept
          ? kept.gaps().stream().max(Comparator.comparing(Gap::effect))
          : Optional.empty();
    }

    /** Interrupts the command like Ctrl-C. Changes that were already sent remain. */
    public void interrupt() {
      context.interrupt();
      if (!result.isDone()) {
        boolean waits = context.waitsForConvergence();
        if (waits) {
          context.print("Operation continuing in background.");
          context.print("Use `docker service ps " + context.watched() + "` to check progress.");
        }
        result.complete(results.apply(waits ? 0 : INTERRUPTED));
      }
    }

    private void finish(Throwable failure) {
      if (failure == null) {
        result.complete(results.apply(0));
        return;
      }
      DockerException summary = DockerException.refusal("").because(List.of(failure));
      summary.gap().ifPresent(context.streams()::lacks);
      summary.causes().forEach(one -> one.missingContainer().ifPresent(context.streams()::missed));
      rejected =
          !summary.causes().isEmpty()
              && summary.causes().stream().allMatch(EngineException::isRejection);
      switch (Futures.cause(failure)) {
        case DockerException error -> {
          context.printError(error.getMessage());
          result.complete(results.apply(error.exitCode()));
        }
        case UncheckedIOException unreadable -> {
          context.printError(unreadable.getMessage());
          result.complete(results.apply(1));
        }
        case EngineException error -> {
          context.printError(DockerException.DAEMON + error.getMessage());
          result.complete(results.apply(1));
        }
        case ArchiveException malformed -> {
          context.printError(malformed.getMessage());
          result.complete(results.apply(1));
        }
        case EngineLostException lost -> {
          context.printError(lost.getMessage());
          result.complete(results.apply(1));
        }
        case Throwable fault -> result.completeExceptionally(fault);
      }
    }
  }

  /**
   * Validates a command line without running it: the command name, flags, values and argument
   * count. Does not check that the named objects exist.
   *
   * @param args the words after {@code docker}
   * @return what is wrong, in one line, with the nearest correct word if there is one; empty if
   *     nothing is wrong
   */
  public static Optional<String> validate(List<String> args) {
    try {
      Commands.parse(Invocation.of(args).words()).release();
      return Optional.empty();
    } catch (DockerException rejected) {
      String text = rejected.getMessage().lines().findFirst().orElse("");
      return Optional.of(
          RefusalAdvice.suggest(Invocation.of(args).words(), text)
              .map(word -> text + "; did you mean " + word + "?")
              .orElse(text));
    }
  }
}
