package dev.swarmsim.cli.operate.kube;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.operate.remote.ProgramPath;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.kube.imported.KubectlOutput;
import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the user's kubectl, which has their login. It offers only {@code version}, {@code get} and
 * {@code kustomize}.
 */
final class Kubectl implements AutoCloseable {
  private static final long POLL_MILLIS = 50;
  private static final int MAX_ERROR_BYTES = 64 << 10;

  /**
   * The result of a command.
   *
   * @param error its standard error
   */
  record Ended<T>(String command, int exitCode, T output, String error) {
    T requireOutput() {
      if (exitCode != 0) {
        throw new ImportException(
            command + " failed: " + (error.isEmpty() ? "exit code " + exitCode : error));
      }
      return output;
    }
  }

  /** Reads the standard output of a command while it runs. */
  private interface OutputReader<T> {
    T read(InputStream output) throws IOException;
  }

  /** A command that runs. */
  final class Call<T> {
    private final String command;
    private final Process process;
    private final long deadlineNanos = System.nanoTime() + timeoutNanos;
    private final FutureTask<T> output;
    private final FutureTask<byte[]> errors;

    private Call(String command, Process process, OutputReader<T> reader) {
      this.command = command;
      this.process = process;
      this.output = reading(() -> reader.read(process.getInputStream()));
      this.errors = reading(() -> process.getErrorStream().readNBytes(MAX_ERROR_BYTES));
    }

    Ended<T> await() {
      T read = await(output);
      String error =
          new String(await(errors), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank())
              .collect(Collectors.joining("\n  "));
      return new Ended<>(command, await(process.onExit()).exitValue(), read, error);
    }

    private <V> V await(Future<V> result) {
      while (!context.interrupted().getAsBoolean()) {
        try {
          return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException notYet) {
          if (System.nanoTime() - deadlineNanos > 0) {
            throw new ImportException(
                "%s did not end within %s; log in with kubectl first, or raise --timeout"
                    .formatted(command, Durations.format(timeoutNanos)));
          }
        } catch (ExecutionException failed) {
          throw new ImportException(
              "cannot read the output of " + command + ": " + failed.getCause().getMessage());
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          break;
        }
      }
      throw new CancellationException();
    }
  }

  private final List<String> flags;
  private final CliContext context;
  private final long timeoutNanos;
  private final List<Process> started = new ArrayList<>();
  private boolean hidesManagedFields = true;

  Kubectl(List<String> flags, CliContext context, long timeoutNanos) {
    this.flags = flags;
    this.context = context;
    this.timeoutNanos = timeoutNanos;
  }

  Call<List<Tree>> version() {
    return start(
        List.of("version"), List.of("--output=json"), output -> documents(output, () -> {}));
  }

  /** Notes the output of {@link #version}. Before 1.21, kubectl always prints managed fields. */
  void setVersion(List<Tree> printed) {
    hidesManagedFields =
        printed.stream()
            .noneMatch(one -> one.text("clientVersion.gitVersion").matches("v1\\.(1?\\d|20)\\..*"));
  }

  private List<String> listFlags(boolean managedFields) {
    var all = new ArrayList<>(List.of("--all-namespaces", "--output=json"));
    if (managedFields && hidesManagedFields) {
      all.add("--show-managed-fields");
    }
    return all;
  }

  Call<List<Tree>> get(String resource, boolean managedFields, Runnable eachItem) {
    return start(
        List.of("get", resource), listFlags(managedFields), output -> documents(output, eachItem));
  }

  /** Lists several kinds with their managed fields, and keeps a reduced form of each object. */
  Call<List<Tree>> getReduced(
      List<String> resources, UnaryOperator<Tree> reduce, Runnable eachItem) {
    return start(
        List.of("get", String.join(",", resources)),
        listFlags(true),
        output ->
            KubectlOutput.readReduced(
                new InputStreamReader(output, StandardCharsets.UTF_8), reduce, eachItem));
  }

  private static List<Tree> documents(InputStream output, Runnable eachItem) {
    return KubectlOutput.read(new InputStreamReader(output, StandardCharsets.UTF_8), eachItem);
  }

  /** Renders a kustomization, which asks no cluster. */
  Call<String> kustomize(Path directory) {
    return start(
        List.of("kustomize", directory.toAbsolutePath().toString()),
        List.of(),
        output -> new String(FileLimit.DOCKER_OUTPUT.readAll(output), StandardCharsets.UTF_8));
  }

  private <T> Call<T> start(List<String> words, List<String> own, OutputReader<T> reader) {
    String program =
        ProgramPath.find("kubectl", context.environment())
            .orElseThrow(() -> new ImportException("there is no kubectl on the PATH"));
    var builder =
        new ProcessBuilder(
            Stream.of(List.of(program), words, own, flags).flatMap(List::stream).toList());
    builder.environment().clear();
    builder.environment().putAll(context.environment());
    try {
      Process process = builder.start();
      started.add(process);
      process.getOutputStream().close();
      return new Call<>("kubectl " + String.join(" ", words), process, reader);
    } catch (IOException failed) {
      throw new ImportException("cannot run " + program + ": " + failed.getMessage());
    }
  }

  private static <T> FutureTask<T> reading(Callable<T> reader) {
    var task = new FutureTask<>(reader);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** Kills the commands that still run, with their login helpers. */
  @Override
  public void close() {
    for (Process process : started.stream().filter(Process::isAlive).toList()) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }
}
