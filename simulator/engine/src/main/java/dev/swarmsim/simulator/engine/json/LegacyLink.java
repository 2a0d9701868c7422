package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import java.util.List;

/**
 * An element of {@code HostConfig.Links}: {@code CHILD[:ALIAS]}, or {@code /CHILD:/PARENT/ALIAS} as
 * inspect shows it.
 */
public record LegacyLink(String child, String alias) {
  public static LegacyLink of(String text) {
    String[] parts = text.split(":", 2);
    if (parts.length == 1) {
      return new LegacyLink(text, text);
    }
    return parts[0].startsWith("/")
        ? new LegacyLink(parts[0].substring(1), FileTrees.name(parts[1]))
        : new LegacyLink(parts[0], parts[1]);
  }

  /** Returns the links of a container. On a user-defined network, only its endpoint has links. */
  public static List<LegacyLink> of(ContainerPlan plan) {
    ContainerSettings settings = ContainerSettings.of(plan);
    return settings.host().text("NetworkMode").matches("|default|bridge|none")
        ? settings.host().texts("Links").stream().map(LegacyLink::of).toList()
        : List.of();
  }

  /** Returns the name that the link gives to the child. */
  public String path(Container parent) {
    return "/" + parent.name() + "/" + alias;
  }

  /** Returns the form that {@link #of(String)} reads. */
  public String text() {
    return child + ":" + alias;
  }
}
