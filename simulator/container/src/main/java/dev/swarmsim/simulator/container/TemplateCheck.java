package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.base.template.TemplateException;
import java.util.Optional;

/**
 * Validates the templates in a service's container spec. Managers expand them with placeholder
 * values before they accept a service (SwarmKit, {@code controlapi/service.go}).
 */
public final class TemplateCheck {
  private final Templates templates;

  private TemplateCheck(TaskSpec spec) {
    this.templates =
        Templates.of(
            Task.newBuilder()
                .setSpec(spec)
                .setServiceId("serviceid")
                .setSlot(1)
                .setNodeId("nodeid")
                .build(),
            "");
  }

  /** Returns SwarmKit's error message for the first invalid template, if any. */
  public static Optional<String> validate(TaskSpec spec) {
    return new TemplateCheck(spec).validate(spec.getContainer());
  }

  private Optional<String> validate(ContainerSpec container) {
    for (String entry : container.getEnvList()) {
      String value = entry.substring(entry.indexOf('=') + 1);
      Optional<String> error = validate("env failed: expanding env \"" + entry + "\"", value);
      if (error.isPresent()) {
        return error;
      }
    }
    for (Mount mount : container.getMountsList()) {
      Optional<String> error =
          ofMount("source", mount.getSource()).or(() -> ofMount("target", mount.getTarget()));
      if (error.isPresent()) {
        return error;
      }
    }
    return validate("hostname failed", container.getHostname());
  }

  private Optional<String> ofMount(String part, String text) {
    return validate("mounts failed: expanding mount %s \"%s\"".formatted(part, text), text);
  }

  private Optional<String> validate(String what, String text) {
    try {
      var _ = templates.expanded(text);
      return Optional.empty();
    } catch (TemplateException unknown) {
      return Optional.of("expanding %s: %s".formatted(what, unknown.messageAbout("expansion")));
    }
  }
}
