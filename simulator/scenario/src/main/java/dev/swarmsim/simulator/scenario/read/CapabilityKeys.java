package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reports the keys of a scenario that need a capability which its orchestrator lacks. */
record CapabilityKeys(OrchestratorProfile orchestrator, Problems problems) {
  void report(Section top) {
    check(top, "workload", Capability.SIMULATED_CLIENTS);
    check(top, "images", Capability.CONTAINERS);
    check(top, "services", Capability.CONTAINERS);
    part(top, "images").stream()
        .flatMap(images -> images.keys().stream().flatMap(name -> part(images, name).stream()))
        .forEach(image -> check(image, "platforms", Capability.PLATFORMS));
    part(top, "expect").ifPresent(expect -> check(expect, "history", Capability.SIMULATED_CLIENTS));
    models(top);
    part(top, "random")
        .or(() -> part(top, "swarm"))
        .flatMap(random -> part(random, "vary"))
        .ifPresent(this::models);
  }

  private void models(Section section) {
    choices(section, "settings")
        .forEach(settings -> settings.keys().forEach(key -> checkSetting(settings, key)));
    choices(section, "network")
        .filter(network ->
            network
                .get("model")
                .filter(model ->
                    !(model instanceof ScalarNode word && word.getValue().equals("stream")))
                .isPresent())
        .forEach(network -> check(network, "model", Capability.DATAGRAMS));
  }

  private void checkSetting(Section settings, String key) {
    boolean ofEtcd = key.equals("pre-vote") && orchestrator.has(Capability.ETCD_TOOLS);
    if (SettingsReader.ETCD_KEYS.contains(key)) {
      check(settings, key, Capability.ETCD_TOOLS);
    } else if (!ofEtcd && !key.equals("snapshot-every")) {
      check(settings, key, Capability.TIMING_SETTINGS);
    }
  }

  private void check(Section section, String key, Capability needed) {
    if (section.has(key)) {
      orchestrator
          .refusal(needed, "\"" + key + "\"")
          .ifPresent(refusal -> problems.add(section.keyNode(key), refusal));
    }
  }

  /** Returns a part, or each of its variants under {@code any}. */
  private static Stream<Section> choices(Section section, String key) {
    return part(section, key).stream()
        .flatMap(part ->
            part.get("any").orElse(null) instanceof SequenceNode variants
                ? variants.getValue().stream()
                    .flatMap(node -> Section.open(node, key, new Problems("", "")).stream())
                : Stream.of(part));
  }

  /** The readers of the parts report their syntax errors. */
  private static Optional<Section> part(Section section, String key) {
    return section.get(key).flatMap(node -> Section.open(node, key, new Problems("", "")));
  }
}
