package dev.swarmsim.simulator.kube.kubectl;

import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.KubectlEndpoint;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The kubectl command of one user.
 *
 * @deprecated use {@link KubectlCli}, to which it delegates
 */
@Deprecated
public final class KubectlClient implements CommandClient {
  private final KubectlCli cli;

  public KubectlClient(
      Infrastructure infrastructure,
      List<String> controlPlanes,
      Function<String, Optional<ApiServerProcess>> servers,
      ScenarioFiles files,
      BiConsumer<String, String> onRead) {
    this.cli =
        new KubectlCli(
            infrastructure,
            controlPlanes,
            node -> servers.apply(node).map(KubectlEndpoint::new),
            files,
            onRead);
  }

  /** See {@link KubectlCli.Command}. */
  public record Command(CompletableFuture<Result> result, Runnable interrupt) {}

  /** See {@link KubectlCli#validate}. */
  public static Optional<String> validate(String line) {
    return KubectlCli.validate(line);
  }

  /** See {@link KubectlCli#filesOf}. */
  public static SortedMap<String, String> filesOf(List<String> args, Path directory) {
    return KubectlCli.filesOf(args, directory);
  }

  @Override
  public String name() {
    return cli.name();
  }

  @Override
  public CompletableFuture<Result> run(String machine, String line) {
    return cli.run(machine, line);
  }

  /** See {@link KubectlCli#start}. */
  public Command start(String machine, List<String> args) {
    KubectlCli.Command started = cli.start(machine, args);
    return new Command(started.result(), started.interrupt());
  }
}
