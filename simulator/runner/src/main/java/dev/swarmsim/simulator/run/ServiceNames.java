package dev.swarmsim.simulator.run;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Collects the names of all services that existed, or that a command tried to create. A condition
 * counts 0 tasks for any other name, so with a misspelt one it holds without examining anything.
 */
public final class ServiceNames implements Observer {
  private static final Pattern NAMED = Pattern.compile("--name[= ]['\"]?([\\w.-]+)");

  private final Set<String> existed = new TreeSet<>();

  /** The words of failed deployments, which include the names of their stacks. */
  private final Set<String> failedStacks = new TreeSet<>();

  /** Starts with the services of an imported swarm, which no commit creates. */
  public ServiceNames(ClusterLayout cluster) {
    cluster.imported().ifPresent(swarm -> existed.addAll(swarm.serviceNames()));
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.SERVICE) {
        event.as(ObjectKind.SERVICE).after().map(ObjectKind.SERVICE::name).ifPresent(existed::add);
      }
    }
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.COMMAND && line.text().contains("service create")) {
      NAMED.matcher(line.text()).results().forEach(name -> existed.add(name.group(1)));
    }
  }

  @Override
  public void dockerEnded(DockerEnd end) {
    if (end.exitCode() != 0 && end.line().contains("stack deploy")) {
      failedStacks.addAll(List.of(end.line().split(" ", -1)));
    }
  }

  /** Adds a name that no commit of a swarm reports, such as that of a deployment. */
  public void add(String name) {
    existed.add(name);
  }

  /** Describes the first service of a condition that never existed, if any. */
  public Optional<String> missingIn(Condition condition) {
    return condition.services().stream()
        .filter(name -> !existed.contains(name))
        .filter(name -> failedStacks.stream().noneMatch(stack -> name.startsWith(stack + "_")))
        .findFirst()
        .map(name -> "%s: there never was a service \"%s\"".formatted(condition.text(), name));
  }
}
