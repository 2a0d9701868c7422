package dev.swarmsim.server.swarm;

import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.server.observed.EffectLog;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the effects in a swarm. Those in its store come from the commits. Volumes and standalone
 * containers belong to the Engines, and are polled.
 */
final class SwarmEffects implements SwarmObserver {
  private static final List<ObjectKind<?>> KINDS =
      List.of(ObjectKind.SERVICE, ObjectKind.NETWORK, ObjectKind.SECRET, ObjectKind.CONFIG);

  private final EffectLog log;
  private Map<String, ObjectName> volumes = Map.of();

  /** The standalone containers that each node had when its Engine last ran, by id. */
  private final Map<String, Map<String, Container>> containers = new HashMap<>();

  SwarmEffects(EffectLog log) {
    this.log = log;
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (KINDS.contains(event.kind())) {
        changed(event);
      }
    }
  }

  private <T> void changed(StoreEvent<T> event) {
    String id = event.kind().id(event.object());
    var name = new ObjectName(event.kind().noun(), event.kind().name(event.object()));
    if (event.after().isEmpty()) {
      log.deleted(name, id);
      return;
    }
    if (event.before().isEmpty()) {
      log.appeared(id);
    }
    if (event.object() instanceof Secret secret) {
      log.secretWritten(name, Map.of(ObservedObject.CONTENT, secret.getSpec().getData()));
    } else if (event.object() instanceof Service service) {
      serviceWritten(name, event.as(ObjectKind.SERVICE).before(), service);
    }
  }

  private void serviceWritten(ObjectName name, Optional<Service> before, Service after) {
    // The docker command sends the defaults with an update.
    ServiceSpec spec = ServiceJson.withDefaults(after.getSpec());
    for (var secret : spec.getTask().getContainer().getSecretsList()) {
      log.secretUsed(new ObjectName("secret", secret.getSecretName()));
    }
    if (after.hasJobStatus()) {
      if (before.isEmpty()
          || before.get().getJobStatus().getIteration() != after.getJobStatus().getIteration()) {
        log.ran(name);
      }
    } else if (before.isEmpty()) {
      log.created(name);
    } else {
      ServiceSpec former = ServiceJson.withDefaults(before.get().getSpec());
      if (!former.getTask().equals(spec.getTask())) {
        log.restarted(name, after.getId());
      }
      if (spec.getReplicated().getReplicas() < former.getReplicated().getReplicas()) {
        log.scaledDown(name);
      }
    }
  }

  /** Compares the volumes of all nodes, by id, with those of the last call. */
  void pollVolumes(Map<String, ObjectName> present) {
    for (var old : volumes.entrySet()) {
      if (!present.containsKey(old.getKey())) {
        log.deleted(old.getValue(), old.getKey());
      }
    }
    present.keySet().stream().filter(id -> !volumes.containsKey(id)).forEach(log::appeared);
    volumes = present;
  }

  /** Compares the standalone containers of an Engine with those of the last call. */
  void pollContainers(Engine engine) {
    var former = new TreeMap<>(containers.getOrDefault(engine.hostname(), Map.of()));
    var present = new HashMap<String, Container>();
    for (Container container : engine.containers()) {
      if (!container.isOwn()) {
        continue;
      }
      present.put(container.id(), container);
      Container before = former.remove(container.id());
      if (before == null) {
        log.appeared(container.id());
        log.ran(name(container));
      } else if (wasRestartedByClient(before, container)) {
        log.restarted(name(container), container.id());
      }
    }
    former.forEach((id, gone) -> log.deleted(name(gone), id));
    containers.put(engine.hostname(), present);
  }

  /** The Engine counts the restarts of its own restart policy. */
  private static boolean wasRestartedByClient(Container before, Container after) {
    return before.startedAtNanos() > 0
        && after.startedAtNanos() > before.startedAtNanos()
        && after.restarts() <= before.restarts()
        && before.state() != Container.State.RESTARTING;
  }

  private static ObjectName name(Container container) {
    return new ObjectName("container", container.name());
  }
}
