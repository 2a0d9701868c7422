package dev.swarmsim.scenarios;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.server.EngineServer;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RestoreResult;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Replays a recorded session and prints the swarm's final state: the specs of all objects, and how
 * many tasks of each service run where. Ids are replaced by names. The first line identifies the
 * run by its trace hash and object versions; the second lists the responses that have another
 * status.
 */
public final class SessionSummary implements Function<String, List<String>> {
  private final Map<String, String> names = new TreeMap<>();

  @Override
  public List<String> apply(String journal) {
    try {
      SessionFile past = JournalReader.read(Path.of(journal));
      var reader =
          ScenarioReader.of(
              new Dialect(Checks.names(), _ -> Optional.empty()),
              OrchestratorProfile.SWARM,
              OrchestratorProfile.KUBERNETES);
      ScenarioSpec scenario = reader.read("session", past.header().scenario());
      SessionWorld world =
          SessionWorld.open(
              past.header(),
              scenario,
              RunOptions.DEFAULT,
              EngineServer.handlers(scenario.cluster(), reader),
              Journal.NONE,
              true,
              new ThreadedHost());
      RestoreResult relived = world.restore(past, past.endNanos(), () -> false);
      var lines = new ArrayList<String>();
      lines.add(fingerprint(world.cluster()));
      lines.add("other status " + relived.differingResponses());
      lines.addAll(objects(world.cluster()));
      return lines;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static String fingerprint(WorldStage stage) {
    StoreView objects = SwarmCluster.of(stage.cluster()).store().orElseThrow();
    return stage.traceHash()
        + objects.all(ObjectKind.NODE).stream().map(node -> node.getMeta().getVersion()).toList();
  }

  private List<String> objects(WorldStage stage) {
    StoreView objects = SwarmCluster.of(stage.cluster()).store().orElseThrow();
    objects
        .all(ObjectKind.NODE)
        .forEach(node -> names.put(node.getId(), node.getDescription().getHostname()));
    for (ObjectKind<?> kind :
        List.of(ObjectKind.SERVICE, ObjectKind.SECRET, ObjectKind.CONFIG, ObjectKind.NETWORK)) {
      name(objects, kind);
    }
    var lines = new ArrayList<String>();
    for (Node node : objects.all(ObjectKind.NODE)) {
      lines.add(line("node " + names.get(node.getId()), node.getSpec()));
    }
    objects
        .all(ObjectKind.SERVICE)
        .forEach(service -> {
          String name = service.getSpec().getAnnotations().getName();
          lines.add(line("service " + name, service.getSpec()));
          lines.add(
              "running " + name + " " + stage.facts().running(Optional.of(name), Optional.empty()));
        });
    objects.all(ObjectKind.SECRET).forEach(secret -> lines.add(line("secret", secret.getSpec())));
    objects.all(ObjectKind.CONFIG).forEach(config -> lines.add(line("config", config.getSpec())));
    objects
        .all(ObjectKind.NETWORK)
        .forEach(network -> lines.add(line("network", network.getSpec())));
    lines.add(line("cluster", objects.cluster().orElseThrow().getSpec()));
    lines.sort(String::compareTo);
    return lines;
  }

  private <T> void name(StoreView objects, ObjectKind<T> kind) {
    objects.all(kind).forEach(object -> names.put(kind.id(object), kind.name(object)));
  }

  private String line(String title, Object spec) {
    String text = title + " " + spec.toString().replaceAll("\\s+", " ");
    for (var name : names.entrySet()) {
      text = text.replace(name.getKey(), name.getValue());
    }
    return text;
  }
}
