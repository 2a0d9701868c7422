package dev.swarmsim.simulator.container.local;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ImageDefaults;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.BindSpec;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.engine.json.LegacyLink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The settings of a standalone container that name other containers: links, {@code VolumesFrom},
 * and namespaces in the mode {@code container:NAME}.
 */
final class ContainerPeers {
  private static final String BRIDGE = "bridge";

  private final EngineHost host;

  ContainerPeers(EngineHost host) {
    this.host = host;
  }

  private Container find(String reference) {
    return host.containers().find(reference).container();
  }

  /** Finds a container; an error gets a status and a prefix. */
  private Container find(String reference, int status, String prefix) {
    try {
      if (reference.isEmpty()) {
        throw new EngineException(status, "invalid name or ID supplied: \"\"");
      }
      return find(reference);
    } catch (EngineException missing) {
      throw new EngineException(status, prefix + missing.getMessage());
    }
  }

  // ---- Create

  /**
   * Replaces the names of namespaces' owners by their ids.
   *
   * @throws EngineException if the owner of an IPC or PID namespace does not exist
   */
  ContainerPlan withNamespaces(ContainerPlan given) {
    ContainerPlan plan = given;
    for (String mode : List.of("IpcMode", "PidMode", "NetworkMode")) {
      String owner = ContainerSettings.of(given).sharedWith(mode).orElse("");
      try {
        plan = owner.isEmpty() ? plan : plan.withHost(mode, "container:" + find(owner).id());
      } catch (EngineException missing) {
        if (!mode.equals("NetworkMode")) {
          throw new EngineException(400, missing.getMessage());
        }
      }
    }
    return plan;
  }

  /** Adds the mounts of {@code VolumesFrom}, except where the container has its own. */
  ContainerPlan withVolumesFrom(ContainerPlan plan) {
    ContainerSettings settings = ContainerSettings.of(plan);
    var inherited = new LinkedHashMap<String, Mount>();
    for (String entry : settings.host().texts("VolumesFrom")) {
      String[] parts = entry.split(":", 2);
      String mode = parts.length > 1 ? parts[1] : "";
      if (entry.isEmpty()) {
        throw new EngineException(400, "volumes-from specification cannot be an empty string");
      } else if (!BindSpec.isValidMode(mode) || mode.matches(".*(private|slave|shared|nocopy).*")) {
        throw new EngineException(400, "invalid mode: " + mode);
      }
      boolean readOnly = List.of(mode.split(",", -1)).contains("ro");
      for (Mount mount : find(parts[0], 400, "").task().getSpec().getContainer().getMountsList()) {
        inherited.put(
            target(mount), mount.toBuilder().setReadOnly(readOnly || mount.getReadOnly()).build());
      }
    }
    Task.Builder task = plan.task().toBuilder();
    ContainerSpec.Builder spec = task.getSpecBuilder().getContainerBuilder().clearMounts();
    List<Mount> own = plan.task().getSpec().getContainer().getMountsList();
    // The anonymous volumes of Config.Volumes come last, and do not replace a mount.
    int explicit = settings.host().texts("Binds").size() + settings.host().objects("Mounts").size();
    for (int i = 0; i < own.size(); i++) {
      if (i < explicit || !inherited.containsKey(target(own.get(i)))) {
        inherited.remove(target(own.get(i)));
        spec.addMounts(own.get(i));
      }
    }
    spec.addAllMounts(inherited.values());
    return plan.with(task.build());
  }

  private static String target(Mount mount) {
    return FileTrees.resolve("/", mount.getTarget());
  }

  /** Checks the links, and refers to their containers by name. */
  ContainerPlan withLinks(ContainerPlan plan) {
    if (LegacyLink.of(plan).isEmpty()) {
      return plan;
    }
    var links = new ArrayList<LegacyLink>();
    for (String text : ContainerSettings.of(plan).host().texts("Links")) {
      if (text.isEmpty() || text.split(":", -1).length > 2) {
        throw new EngineException(
            500,
            text.isEmpty() ? "empty string specified for links" : "bad format for links: " + text);
      }
      LegacyLink link = LegacyLink.of(text);
      Container child =
          find(link.child(), 400, "could not get container for " + link.child() + ": ");
      Optional<String> owner = ContainerSettings.of(child).sharedWith("NetworkMode");
      if (owner.isPresent()) {
        child = find(owner.get(), 400, "Could not get container for " + owner.get() + ": ");
      }
      if (ContainerSettings.of(child).host().text("NetworkMode").equals("host")) {
        throw new EngineException(
            400,
            "conflicting options: host type networking can't be used with links. This would result"
                + " in undefined behavior");
      }
      if (links.stream().noneMatch(earlier -> earlier.alias().equals(link.alias()))) {
        links.add(new LegacyLink(child.name(), link.alias()));
      }
    }
    return plan.withHost("Links", links.stream().map(LegacyLink::text).toList());
  }

  // ---- Start

  /**
   * Gives a container the host name of its network's owner, and the variables and hosts of links.
   *
   * @throws EngineException if a container that it needs is not running
   */
  void join(StandaloneContainer own) {
    Container container = own.container();
    ContainerPlan plan = container.own().orElseThrow();
    ContainerSettings settings = ContainerSettings.of(plan);
    ContainerSpec requested = plan.task().getSpec().getContainer();
    Task.Builder task = container.task().toBuilder();
    ContainerSpec.Builder spec =
        task.getSpecBuilder().getContainerBuilder().clearEnv().clearHosts();
    settings
        .sharedWith("NetworkMode")
        .ifPresent(id -> {
          Container owner = find(id);
          if (!owner.state().alive()) {
            throw new EngineException(409, "cannot join network of a non running container: " + id);
          }
          ContainerSpec shared = owner.task().getSpec().getContainer();
          spec.setHostname(hostname(owner))
              .addAllHosts(shared.getHostsList())
              .setDns(shared.getDns());
        });
    spec.addAllHosts(requested.getHostsList());
    if (plan.networks().containsKey(BRIDGE)) {
      LegacyLink.of(plan).forEach(link -> link(container, link, spec));
    }
    spec.addAllEnv(requested.getEnvList());
    settings.sharedWith("IpcMode").ifPresent(this::requireIpc);
    settings
        .sharedWith("PidMode")
        .ifPresent(id ->
            requireRunning(
                find(id, 500, "cannot join PID of a non running container: " + id + ": "), ""));
    own.edit(known -> known.with(task.build()));
  }

  private static String hostname(Container container) {
    String name = container.task().getSpec().getContainer().getHostname();
    return name.isEmpty() ? Image.shortId(container.id()) : name;
  }

  private void requireIpc(String id) {
    String error = "can't join IPC of container " + id + ": ";
    Container owner = find(id, 500, error);
    requireRunning(owner, error);
    if (!ContainerSettings.of(owner)
        .host()
        .text("IpcMode")
        .matches("shareable|host|container:.*")) {
      throw new EngineException(
          500, error + "non-shareable IPC (hint: use IpcMode:shareable for the donor container)");
    }
  }

  private static void requireRunning(Container owner, String prefix) {
    if (!owner.state().alive()) {
      throw new EngineException(500, prefix + "container " + owner.id() + " is not running");
    }
  }

  /** Adds a link's host and variables (moby, {@code daemon/links}). */
  private void link(Container parent, LegacyLink link, ContainerSpec.Builder spec) {
    if (host.containers().named(link.child()).isEmpty()) {
      // The agent has removed the container of a task.
      return;
    }
    HostContainer found = host.containers().find(link.child());
    Image image = found.lifecycle().program().image();
    Container child = ImageDefaults.apply(found.container(), image);
    if (!child.state().alive()) {
      throw new EngineException(
          500,
          "Cannot link to a non running container: /%s AS %s"
              .formatted(child.name(), link.path(parent)));
    }
    String address = Dns.address(child.task(), host.networks().defaultBridge().getId());
    if (address.isEmpty()) {
      throw new EngineException(
          500, "container %s not attached to default bridge network".formatted(child.id()));
    }
    String name = link.alias().equals(child.name()) ? "" : " " + child.name();
    spec.addHosts(address + " " + link.alias() + " " + hostname(child) + name);
    String prefix = link.alias().toUpperCase(Locale.ROOT).replace('-', '_');
    List<PortConfig> ports = ContainerJson.exposedPorts(child, image);
    for (PortConfig port : ports) {
      String protocol = port.getProtocol().name().toLowerCase(Locale.ROOT);
      String url = protocol + "://" + address + ":" + port.getTargetPort();
      String variable = prefix + "_PORT_" + port.getTargetPort() + "_" + port.getProtocol();
      if (port.equals(ports.getFirst())) {
        spec.addEnv(prefix + "_PORT=" + url);
      }
      spec.addEnv(variable + "=" + url)
          .addEnv(variable + "_ADDR=" + address)
          .addEnv(variable + "_PORT=" + port.getTargetPort())
          .addEnv(variable + "_PROTO=" + protocol);
    }
    spec.addEnv(prefix + "_NAME=" + link.path(parent));
    child.task().getSpec().getContainer().getEnvList().stream()
        .filter(variable -> variable.contains("=") && !variable.matches("(?s)(HOME|PATH)=.*"))
        .forEach(variable -> spec.addEnv(prefix + "_ENV_" + variable));
  }

  // ---- Rename and remove

  /** Makes the links to a container follow its new name; without one, removes them. */
  void relink(String before, Optional<String> after) {
    if (!host.containers().standalone().linksUsed()) {
      return;
    }
    for (StandaloneContainer parent : host.containers().standalone().all()) {
      editLinks(
          parent,
          link ->
              link.child().equals(before)
                  ? after.map(name -> new LegacyLink(name, link.alias()))
                  : Optional.of(link));
    }
  }

  /** Removes the link with a name such as {@code /web/db}. */
  void unlink(String name) {
    String path = FileTrees.resolve("/", name);
    if (FileTrees.parent(path).equals("/")) {
      var _ = find(name);
      throw new EngineException(
          500, "Conflict, cannot remove the default link name of the container");
    }
    Optional<StandaloneContainer> parent =
        host.containers()
            .named(FileTrees.parent(path).substring(1))
            .flatMap(container -> host.containers().standalone().of(container.id()));
    if (parent.isEmpty()
        || !editLinks(
            parent.get(),
            link -> Optional.of(link).filter(kept -> !kept.alias().equals(FileTrees.name(path))))) {
      throw EngineErrors.noSuchContainer(name);
    }
  }

  /** Returns whether a link has changed. */
  private static boolean editLinks(
      StandaloneContainer parent, Function<LegacyLink, Optional<LegacyLink>> change) {
    ContainerPlan plan = parent.container().own().orElseThrow();
    List<LegacyLink> before = LegacyLink.of(plan);
    List<LegacyLink> after = before.stream().flatMap(link -> change.apply(link).stream()).toList();
    if (!after.equals(before)) {
      parent.edit(known ->
          known.with(plan.withHost("Links", after.stream().map(LegacyLink::text).toList())));
    }
    return !after.equals(before);
  }
}
