package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import java.util.ArrayList;
import java.util.List;

/** Builds the remedies that change a service. */
final class DockerRemedies {
  private DockerRemedies() {}

  static Remedy update(Service service, String... options) {
    return update(service, List.of(options));
  }

  static Remedy update(Service service, List<String> options) {
    var words = new ArrayList<>(List.of("service", "update"));
    words.addAll(options);
    words.add(ServiceTraits.name(service));
    return new Remedy(List.of(words), "", "");
  }

  static Remedy scale(Service service, int replicas) {
    return Remedy.of("service", "scale", ServiceTraits.name(service) + "=" + replicas)
        .inSource(ofStack(service, "set deploy.replicas: " + replicas));
  }

  /** Returns a change of the stack file; empty if the service comes from none. */
  static String ofStack(Service service, String change) {
    return Namespace.of(service.getSpec().getAnnotations()).isEmpty() ? "" : change;
  }
}
