package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.stack.Namespace;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the tasks of a stack. */
@Command(
    name = "docker stack ps",
    customSynopsis = "docker stack ps [OPTIONS] STACK",
    description = "List the tasks in the stack")
final class StackPsCommand extends TasksCommand {
  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  void print(Session session, Swarm swarm) {
    String stack = arguments().getFirst();
    var table = table(swarm).withShortIds();
    List<Task> found =
        matching(session, swarm)
            .filter(task -> Namespace.of(task.getServiceAnnotations()).equals(stack))
            .toList();
    if (found.isEmpty()) {
      throw DockerException.refusal("nothing found in stack: " + stack);
    }
    table.print(session, found);
  }
}
