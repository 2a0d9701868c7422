package dev.swarmsim.simulator.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class FaultCatalogueTest {
  private static final ClusterLayout CLUSTER =
      ClusterLayout.of(NodeGroup.of(5), NodeGroup.of(2), NodeGroup.of(0));

  static List<FaultKind<?>> kinds() {
    return FaultCatalogue.kinds();
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void exampleIsWrittenBackUnchanged(FaultKind<?> kind) throws ScenarioException {
    Step step = step(kind.example());

    assertEquals(kind, FaultCatalogue.kindOf((Fault) step.action()));
    assertEquals(kind.example(), ScenarioWriter.untimed(step).replace("id: it, ", ""));
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void variantsOfTheExampleReadBack(FaultKind<?> kind) throws ScenarioException {
    Step step = step(kind.example());
    var variants = new ArrayList<Action>(kind.simplifications((Fault) step.action()));
    var manager = new Target.Node(kind.name().startsWith("etcd") ? "cp5" : "m5");
    variants.add(ActionTargets.mapped(step.action(), _ -> manager));
    if (kind.has(Trait.IN_TESTKIT)) {
      assertTrue(
          variants.addAll(kind.samples(Target.Group.LEADER)), "a required key needs samples");
    }

    for (Action variant : variants) {
      assertEquals(variant, step(ScenarioWriter.untimed(step.doing(variant))).action());
    }
  }

  @Test
  void everyRecordHasARowThatDrawsOrShowsIt() throws ScenarioException {
    var seen = new TreeSet<String>();
    for (FaultKind<?> kind : kinds()) {
      seen.add(step(kind.example()).action().getClass().getName());
      if (kind.randomForm().isPresent()) {
        String text = ScenarioTexts.withLines("swarm: {from: [" + kind + "], during: 1s..9s}\n");
        Template form = ScenarioTexts.read(text).swarm().orElseThrow().from().getFirst().template();
        var random = new RandomStreams(1).stream("test");
        for (int i = 0; i < 10; i++) {
          var drawn = (Fault) step(form.draw(random)).action();
          assertEquals(kind, FaultCatalogue.kindOf(drawn));
          seen.add(drawn.getClass().getName());
        }
      }
    }

    for (String kind : List.of("kill", "pause", "restart", "resume")) {
      String text =
          ScenarioTexts.withSteps("{at: 1s, " + kind + ": m1, process: etcd}")
              .replace("spare: 1", "orchestrator: kubernetes");
      seen.add(ScenarioTexts.read(text).steps().getFirst().action().getClass().getName());
    }

    seen.add(step("{slow-disk: m1, sync: 2s}").action().getClass().getName());

    assertEquals(
        records(Fault.class).map(Class::getName).distinct().sorted().toList(), List.copyOf(seen));
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(FaultCatalogueTest::records)
        : Stream.of(type);
  }

  @Test
  void noOptionHasTheNameOfAnAction() {
    assertEquals(
        List.of(),
        ScenarioCatalogue.actionNames().stream().filter(ScenarioCatalogue::isOption).toList());
  }

  @Test
  void simplifyingDropsOneOptionButKeepsTheRules() throws ScenarioException {
    assertEquals(
        List.of(fault("{shrink: w1, cpu: 1}"), fault("{shrink: w1, memory: 2g}")),
        simplifications("{shrink: w1, memory: 2g, cpu: 1}"));
    assertEquals(List.of(), simplifications("{shrink: w1, cpu: 1}"));
  }

  @Test
  void faultIsDroppedOnlyIfItNeedsARemovedTarget() throws ScenarioException {
    assertEquals(
        Optional.of(fault("{partition: [m1, m3]}")), withoutM2("{partition: [m1, m2, m3]}"));
    assertEquals(Optional.empty(), withoutM2("{partition: [m1, m2]}"));
    assertEquals(Optional.empty(), withoutM2("{reset: m1, to: m2}"));
  }

  @Test
  void emptyListOfServicesIsAnError() {
    var error = assertThrows(ScenarioException.class, () -> step("{die: []}"));

    assertEquals("die needs at least one service or slot", error.problems().getFirst().message());
  }

  private static Optional<Action> withoutM2(String text) throws ScenarioException {
    return ActionTargets.retargeted(
        fault(text),
        target -> Optional.of(target).filter(kept -> !kept.equals(new Target.Node("m2"))));
  }

  private static List<Fault> simplifications(String text) throws ScenarioException {
    return FaultCatalogue.kindOf(fault(text)).simplifications(fault(text));
  }

  private static Fault fault(String text) throws ScenarioException {
    return (Fault) step(text).action();
  }

  private static Step step(String text) throws ScenarioException {
    ClusterLayout cluster =
        text.contains("etcd") ? CLUSTER.runBy(OrchestratorProfile.KUBERNETES) : CLUSTER;
    return ScenarioTexts.reader().step(cluster, text, "it", 0);
  }
}
