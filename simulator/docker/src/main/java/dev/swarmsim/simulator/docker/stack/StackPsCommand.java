package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.docker.task.TasksCommand;
import java.util.List;
import picocli.CommandLine.Command;

/** Lists the tasks of a stack. */
@Command(
    name = "docker stack ps",
    customSynopsis = "docker stack ps [OPTIONS] STACK",
    description = "List the tasks in the stack")
final class StackPsCommand extends TasksCommand {

  @Override
  protected void print(CommandContext context, Swarm swarm) {
    String stack = arguments().getFirst();
    var table = table(swarm).withShortIds();
    List<Task> found =
        matching(context, swarm)
            .filter(task -> Namespace.of(task.getServiceAnnotations()).equals(stack))
            .toList();
    if (found.isEmpty()) {
      throw DockerException.refusal("nothing found in stack: " + stack);
    }
    table.print(context, found);
  }
}
