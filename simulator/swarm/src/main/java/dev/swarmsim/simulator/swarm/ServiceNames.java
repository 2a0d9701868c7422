package dev.swarmsim.simulator.swarm;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.evaluator.ConditionSubjects;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.yaml.input.YamlTree;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Collects the names of all services that existed, or that a command tried to create. */
final class ServiceNames implements SwarmObserver, Observer {
  private static final Pattern NAMED = Pattern.compile("--name[= ]['\"]?([\\w.-]+)");

  private final Set<String> existed = new TreeSet<>();

  private final Set<String> attempted = new TreeSet<>();

  /** The services in the files that commands have read. */
  private final Set<String> defined = new TreeSet<>();

  /** The words of failed deployments, which include the names of their stacks. */
  private final Set<String> failedStacks = new TreeSet<>();

  /** Starts with the services of an imported swarm, which no commit creates. */
  ServiceNames(ClusterLayout cluster) {
    cluster.imported().ifPresent(swarm -> existed.addAll(swarm.serviceNames()));
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() == ObjectKind.SERVICE) {
        event.as(ObjectKind.SERVICE).after().ifPresent(this::add);
      }
    }
  }

  private void add(Service service) {
    existed.add(ObjectKind.SERVICE.name(service));
    for (PortConfig port : service.getEndpoint().getPortsList()) {
      if (port.getProtocol() == PortConfig.Protocol.TCP) {
        existed.add(ConditionSubjects.portName(port.getPublishedPort()));
      }
    }
  }

  @Override
  public void logged(RunLogLine line) {
    if (line.kind() == RunLogLine.Kind.COMMAND && line.text().contains("service create")) {
      NAMED.matcher(line.text()).results().forEach(name -> attempted.add(name.group(1)));
    }
  }

  @Override
  public void commandEnded(CommandEnd end) {
    if (end.exitCode() != 0 && end.arguments().contains("stack deploy")) {
      failedStacks.addAll(List.of(end.arguments().split(" ", -1)));
    }
  }

  @Override
  public void fileRead(String path, String text) {
    if (text.contains("services")) {
      defined.addAll(YamlTree.keysIn(text, "services"));
    }
  }

  boolean existed(String name) {
    return name.startsWith(ConditionSubjects.ATTEMPT)
        ? wasAttempted(name.substring(ConditionSubjects.ATTEMPT.length()))
        : existed.contains(name);
  }

  private boolean wasAttempted(String name) {
    return attempted.contains(name)
        || failedStacks.stream()
            .map(stack -> stack + "_")
            .anyMatch(prefix ->
                name.startsWith(prefix) && defined.contains(name.substring(prefix.length())));
  }
}
