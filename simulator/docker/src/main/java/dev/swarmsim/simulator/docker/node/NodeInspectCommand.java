package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.docker.task.NodeReference;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints nodes as JSON; {@code self} means this node. */
@Command(
    name = "docker node inspect",
    customSynopsis = "docker node inspect [OPTIONS] self|NODE [NODE...]",
    description = "Display detailed information on one or more nodes")
final class NodeInspectCommand extends InspectingCommand {
  @Option(names = "--pretty", description = "Prints a readable summary.")
  private boolean pretty;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    List<String> references =
        arguments().stream().map(given -> NodeReference.resolve(context, given)).toList();
    return orEmpty(context, pretty, context.daemon().nodes().candidates(references))
        .thenAccept(nodes -> print(context, nodes));
  }

  private void print(CommandContext context, List<Node> nodes) {

    if (pretty) {
      for (String reference : arguments()) {
        Node node = Lookup.NODES.find(nodes, NodeReference.resolve(context, reference));
        context.print(NodePretty.of(node, context.daemon().certificates().of(node)));
      }
      return;
    }
    printNamed(
        context,
        reference ->
            Lookup.NODES
                .search(nodes, NodeReference.resolve(context, reference))
                .map(context.daemon().certificates()::json),
        reference -> Futures.refusal(Lookup.NODES.notFound().apply(reference)));
  }
}
