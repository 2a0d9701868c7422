package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.ConfigReference;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.data.MountedPaths;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.HostReference;
import dev.swarmsim.simulator.engine.imported.PublicParts;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service that runs, as its clients see it.
 *
 * @param task its newest running task
 */
record ServiceView(SwarmState state, Service service, Task task) {
  /** Returns the views of all services that run, by name. */
  static SortedMap<String, ServiceView> allOf(SwarmState state) {
    var views = new TreeMap<String, ServiceView>();
    for (Service service : state.services()) {
      Optional<Task> newest =
          state.running(service).stream()
              .max(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()));
      if (newest.isPresent() && state.isSteady(service)) {
        views.put(ObjectKind.SERVICE.name(service), new ServiceView(state, service, newest.get()));
      }
    }
    return views;
  }

  String name() {
    return ObjectKind.SERVICE.name(service);
  }

  String stack() {
    return Namespace.of(service.getSpec().getAnnotations());
  }

  Harm.Subject subject() {
    return SwarmState.subject(service);
  }

  ContainerSpec container() {
    return task.getSpec().getContainer();
  }

  MountedPaths.Program program() {
    return new SwarmData(state).program(container());
  }

  /** Returns its name and its aliases. */
  SortedSet<String> hostNames() {
    return HostReference.namesOf(service.getSpec().toBuilder().setTask(task.getSpec()).build());
  }

  /** Returns whether Docker's DNS leads it from a name to a server. */
  boolean resolves(String host, ServiceView server) {
    return !Dns.resolve(List.of(server.task), task, host).isEmpty();
  }

  /** Returns whether its /etc/hosts has a name, which then needs no DNS. */
  boolean hasHostsEntry(String host) {
    return container().getHostsList().stream()
        .flatMap(line -> Stream.of(line.split("\\s+", -1)))
        .anyMatch(host::equalsIgnoreCase);
  }

  /** Returns the names of its networks, without the ingress network. */
  SortedSet<String> networks() {
    var names = new TreeSet<String>();
    for (NetworkAttachment attachment : task.getNetworksList()) {
      if (!Networks.isIngress(attachment.getNetwork())) {
        names.add(ObjectKind.NETWORK.name(attachment.getNetwork()));
      }
    }
    return names;
  }

  /** Returns the labels whose keys match, with as much of their values as is known. */
  SortedMap<String, String> labels(Pattern key) {
    var labels = new TreeMap<String, String>();
    service
        .getSpec()
        .getAnnotations()
        .getLabelsMap()
        .forEach((name, value) -> {
          if (key.matcher(name).matches()) {
            labels.put(name, state.unknowns().readable(value));
          }
        });
    return labels;
  }

  /**
   * Returns the known parts of its variables, command and configs, by a name for each that a report
   * can show.
   */
  SortedMap<String, String> settings() {
    var texts = new TreeMap<String, String>();
    for (String variable : container().getEnvList()) {
      if (HiddenValues.isNamedVariable(variable)) {
        texts.put("variable " + variable.split("=", 2)[0], variable);
      }
    }
    texts.put(
        "command",
        String.join(" ", container().getCommandList())
            + " "
            + String.join(" ", container().getArgsList()));
    for (ConfigReference reference : container().getConfigsList()) {
      state
          .store()
          .get(ObjectKind.CONFIG, reference.getConfigId())
          .ifPresent(config ->
              texts.put(
                  "config " + reference.getFile().getName(),
                  config.getSpec().getData().toStringUtf8()));
    }
    texts.replaceAll((_, text) -> state.unknowns().readable(text));
    return texts;
  }

  /** Returns the ports that a variable such as PORT names, or else those of a well-known image. */
  Set<Integer> declaredPorts() {
    for (String variable : container().getEnvList()) {
      Matcher port = PublicParts.PORT_VARIABLE.matcher(state.unknowns().readable(variable));
      if (port.matches()) {
        return port(port.group(1)) == 0 ? Set.of() : Set.of(port(port.group(1)));
      }
    }
    List<String> exposed = new PublicImage(ImageName.of(container().getImage())).config().ports();
    return exposed.stream().map(text -> port(text.split("/", 2)[0])).collect(Collectors.toSet());
  }

  /** Returns whether it has another's image, command, variables and configs. */
  boolean isConfiguredAs(ServiceView other) {
    return program().equals(other.program())
        && container().getConfigsList().equals(other.container().getConfigsList());
  }

  /** Returns 0 for a text that is no port. */
  static int port(String text) {
    return text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
  }
}
