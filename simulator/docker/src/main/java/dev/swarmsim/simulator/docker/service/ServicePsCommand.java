package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.task.TasksCommand;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import picocli.CommandLine.Command;

/** Lists the tasks of services. */
@Command(
    name = "docker service ps",
    customSynopsis = "docker service ps [OPTIONS] SERVICE [SERVICE...]",
    description = "List the tasks of one or more services")
final class ServicePsCommand extends TasksCommand {

  @Override
  protected List<String> namedServices() {
    return arguments();
  }

  @Override
  protected void print(CommandContext context, Swarm swarm) {
    List<String> missing = new ArrayList<>();
    SortedSet<String> found = new TreeSet<>();
    for (String reference : arguments()) {
      Optional<Service> service = Lookup.SERVICES.search(swarm.services(), reference);
      service.ifPresentOrElse(
          present -> found.add(present.getId()),
          () -> missing.add("no such service: " + reference));
    }
    if (!found.isEmpty()) {
      List<Task> requested =
          matching(context, swarm).filter(task -> found.contains(task.getServiceId())).toList();
      table(swarm).print(context, requested);
    }
    if (!missing.isEmpty()) {
      throw DockerException.refusal(String.join("\n", missing));
    }
  }
}
