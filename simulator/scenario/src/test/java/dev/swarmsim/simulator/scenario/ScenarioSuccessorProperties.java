package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** The released records and their successors hold the same scenario. */
final class ScenarioSuccessorProperties {
  @Property(tries = 100, seed = "20260102")
  void scenarioConvertsToItsSpecAndBack(@ForAll long seed, @ForAll Orchestrator orchestrator) {
    ScenarioSpec spec = withPlatforms(seed, orchestrator);
    Scenario released = Scenario.of(spec);

    // The record cannot tell a time from the id of a step that waits from then on.
    assertEquals(spec, released.toSpec().but().provisos(Provisos.NONE).build());
    assertEquals(released, Scenario.of(released.toSpec()));
    assertEquals(orchestrator, released.orchestrator());
    assertEquals(orchestrator.toProfile(), released.toSpec().cluster().orchestrator());
    assertEquals(spec.containers().platforms(), released.toSpec().containers().platforms());
  }

  @Property(tries = 100, seed = "20260102")
  void specHasNoFalseLabelAndNoKeyForAPlatform(@ForAll long seed) {
    ScenarioSpec original = new RandomScenarios(seed).scenario();
    var managers = original.cluster().managers();
    var images = new TreeMap<>(original.containers().images());
    images.put("app", Behaviour.standard());
    var encoded = new TreeMap<>(images);
    encoded.put("app for linux/arm64", Behaviour.standard());
    var cluster =
        new ClusterPlan(
            managers.withEngineLabel("dev.swarmsim.orchestrator", Optional.of("kubernetes")),
            original.cluster().workers(),
            original.cluster().spares());
    var containers = new Behaviours(encoded, original.containers().services());

    ScenarioSpec spec = Scenario.on(cluster, "released").containers(containers).build().toSpec();

    assertEquals(OrchestratorProfile.KUBERNETES, spec.cluster().orchestrator());
    assertEquals(managers.engineLabels(), spec.cluster().managers().engineLabels());
    assertEquals(images, spec.containers().images());
    assertEquals(Map.of("app", List.of(CpuPlatform.ARM64)), spec.containers().platforms());
    assertEquals(cluster, Scenario.of(spec).cluster());
    assertEquals(containers, Scenario.of(spec).containers());
  }

  /** Returns a random scenario in which every image, and at least one, names its platforms. */
  private static ScenarioSpec withPlatforms(long seed, Orchestrator orchestrator) {
    ScenarioSpec spec = new RandomScenarios(seed).scenario();
    var random = new SplittableRandom(seed);
    var images = new TreeMap<>(spec.containers().images());
    images.put("app:1", Behaviour.standard());
    List<CpuPlatform> all = List.of(CpuPlatform.values());
    var platforms = new TreeMap<String, List<CpuPlatform>>();
    for (String image : images.keySet()) {
      int first = random.nextInt(all.size());
      platforms.put(image, all.subList(first, random.nextInt(first, all.size()) + 1));
    }
    return spec.but()
        .cluster(spec.cluster().runBy(orchestrator.toProfile()))
        .containers(spec.containers().but().images(images).platforms(platforms).build())
        .build();
  }
}
