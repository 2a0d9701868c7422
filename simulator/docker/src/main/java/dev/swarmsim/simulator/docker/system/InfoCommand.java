package dev.swarmsim.simulator.docker.system;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.InspectOptions;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.json.InfoJson;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Prints the Engine's swarm state, container counts and name. Docker's lines about storage,
 * plugins, security and the like are omitted.
 */
@Command(
    name = "docker info",
    customSynopsis = "docker info [OPTIONS]",
    description = "Display system-wide information")
final class InfoCommand extends Subcommand {

  @Mixin private InspectOptions options;

  @Override
  public void check() {
    options.check();
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    EngineInfo info = context.engine().info();
    if (options.formatted()) {
      context.print(options.formatter().apply(context.daemon().system().info()));
      return Futures.done();
    }
    context.printText(
        """
        Client:
         Version:    28.2.2
         Context:    default
         Debug Mode: false

        Server:
        """);
    context.print(" Containers: " + (info.containersRunning() + info.containersStopped()));
    context.print("  Running: " + info.containersRunning());
    context.print("  Paused: 0");
    context.print("  Stopped: " + info.containersStopped());
    context.print(" Server Version: " + info.serverVersion());
    context.print(" Storage Driver: " + InfoJson.STORAGE_DRIVER);
    context.print(" Logging Driver: " + InfoJson.LOGGING_DRIVER);
    context.print(" Cgroup Driver: " + InfoJson.CGROUP_DRIVER);
    context.print(" Swarm: " + info.state());
    if (!info.state().equals("inactive") && !info.state().equals("locked")) {
      printSwarm(context, info);
    }
    printMachine(context, info.description());
    info.warnings().forEach(context::printError);
    return Futures.done();
  }

  private static void printMachine(CommandContext context, NodeDescription description) {
    context.print(" OSType: " + description.getPlatform().getOs());
    context.print(" Architecture: " + description.getPlatform().getArchitecture());
    context.print(" CPUs: " + description.getResources().getNanoCpus() / SECOND_NANOS);
    context.print(
        " Total Memory: " + HumanSize.binary(description.getResources().getMemoryBytes()));
    context.print(" Name: " + context.engine().hostname());
    if (description.getEngineLabelsCount() > 0) {
      context.print(" Labels:");
      new TreeMap<>(description.getEngineLabelsMap())
          .forEach((label, value) -> context.print("  " + label + "=" + value));
    }
  }

  private static void printSwarm(CommandContext context, EngineInfo info) {
    context.print("  NodeID: " + info.nodeId());
    info.error().ifPresent(error -> context.print("  Error: " + error));
    context.print("  Is Manager: " + info.manager());
    if (info.manager() && info.error().isEmpty() && info.clusterId().isPresent()) {
      context.print("  ClusterID: " + info.clusterId().get());
      context.print("  Managers: " + info.managers());
      context.print("  Nodes: " + info.nodes());
      info.cluster().ifPresent(cluster -> ClusterLines.print(context, cluster));
    }
    context.print("  Node Address: " + info.nodeAddress());
    if (!info.remoteManagers().isEmpty()) {
      context.print("  Manager Addresses:");
      info.remoteManagers().stream()
          .sorted(NaturalOrder.INSTANCE)
          .forEach(manager -> context.print("   " + manager));
    }
  }
}
