package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints nodes as the API shows them; {@code self} is the one that is asked. */
@Command(
    name = "docker node inspect",
    customSynopsis = "docker node inspect [OPTIONS] self|NODE [NODE...]",
    description = "Display detailed information on one or more nodes")
final class NodeInspectCommand extends InspectingCommand {
  @Option(names = "--pretty", description = "Prints it for people.")
  private boolean pretty;

  @Override
  CompletableFuture<Void> run(Session session) {
    return orEmpty(session, pretty, session.daemon().nodes().list())
        .thenAccept(nodes -> print(session, nodes));
  }

  private void print(Session session, List<Node> nodes) {

    if (pretty) {
      for (String reference : arguments()) {
        Node node = Lookup.NODES.find(nodes, NodeReference.resolve(session, reference));
        session.print(NodePretty.of(node, session.daemon().certificates().of(node)));
      }
      return;
    }
    printNamed(
        session,
        reference ->
            Lookup.NODES
                .search(nodes, NodeReference.resolve(session, reference))
                .map(session.daemon().certificates()::json),
        reference -> Futures.refusal(Lookup.NODES.notFound().apply(reference)));
  }
}
