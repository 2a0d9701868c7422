package dev.swarmsim.simulator.docker.node;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.task.NodeReference;
import dev.swarmsim.simulator.docker.task.TasksCommand;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;

/**
 * Lists the tasks on nodes, on this one if none is named.
 *
 * <p>Docker repeats every task once for each node named; here each is listed once.
 */
@Command(
    name = "docker node ps",
    customSynopsis = "docker node ps [OPTIONS] [NODE...]",
    description = "List tasks running on one or more nodes, defaults to current node")
final class NodePsCommand extends TasksCommand {

  @Override
  protected void print(CommandContext context, Swarm swarm) {
    List<String> references = arguments().isEmpty() ? List.of("self") : arguments();
    List<String> missing = new ArrayList<>();
    SortedSet<String> found = new TreeSet<>();
    for (String reference : references) {
      try {
        found.add(
            Lookup.NODES.find(swarm.nodes(), NodeReference.resolve(context, reference)).getId());
      } catch (EngineException error) {
        missing.add(Futures.refusal(error));
      }
    }
    if (!found.isEmpty()) {
      List<Task> requested =
          matching(context, swarm).filter(task -> found.contains(task.getNodeId())).toList();
      table(swarm).print(context, requested);
    }
    if (!missing.isEmpty()) {
      throw DockerException.refusal(String.join("\n", missing));
    }
  }
}
