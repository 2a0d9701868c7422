package dev.swarmsim.simulator.advice.advisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.advisor.KubeAdvisor;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.maintenance.NodeSafety;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.survive.LossRun;
import dev.swarmsim.simulator.advice.survive.LossStudy;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.swarm.advisor.SwarmAdvisor;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For one event, all commands that cover it report the same harms. */
class CommandsAgreeTest {
  @ParameterizedTest
  @MethodSource("dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms#seeds")
  @Tag("slow")
  void commandsAgreeOnARandomSwarm(long seed) {
    var random = new SplittableRandom(seed);
    String[] services =
        IntStream.range(0, 4)
            .mapToObj(i ->
                "service create -d --name app%s %s --reserve-memory %s %s app"
                    .formatted(
                        i,
                        TestSwarms.pick(
                            random,
                            "--replicas 1",
                            "--replicas 2",
                            "--replicas 4 --replicas-max-per-node 1",
                            "--mode global"),
                        TestSwarms.pick(random, "64m", "1g", "3g"),
                        TestSwarms.pick(
                            random,
                            "",
                            "--constraint node.labels.zone==b",
                            "--restart-condition none",
                            "--mount src=data,dst=/d")))
            .toArray(String[]::new);
    assertAgreement(
        new SwarmAdvisor(),
        TestSwarms.after("managers: 1, workers: {count: 3, zones: [a, b]}", services),
        node -> "node update --availability drain " + node);
  }

  @ParameterizedTest
  @MethodSource("dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms#seeds")
  @Tag("slow")
  void commandsAgreeOnRandomKubernetes(long seed) {
    var random = new SplittableRandom(seed);
    var manifests =
        new StringBuilder("---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: gone}}\n");
    for (int i = 0; i < 4; i++) {
      String name = "app" + i;
      manifests.append(
          TestClusters.deployment(
                  name,
                  random.nextInt(1, 4),
                  TestSwarms.pick(random, "100m", "400m", "900m"),
                  TestSwarms.pick(
                      random,
                      "",
                      "",
                      ", nodeSelector: {topology.kubernetes.io/zone: b}",
                      ", volumes: [{name: c, configMap: {name: gone}}]",
                      ", affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
                          + " [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels:"
                          + " {app: app0}}}]}}"))
              .replace(
                  "Deployment",
                  TestSwarms.pick(random, "Deployment", "Deployment", "StatefulSet")));
      manifests.append(TestSwarms.pick(random, "", "", TestClusters.budget(name, 1)));
    }
    assertAgreement(
        new KubeAdvisor(),
        TestClusters.open(
            TestClusters.imported(
                    manifests.toString(), objects -> objects.put(ApiKind.CONFIG_MAP, List.of()))
                .spec("copy")),
        node -> "drain --ignore-daemonsets " + node);
  }

  private static <R extends SteppedRun<R>, N> void assertAgreement(
      Advisor<R, N> advisor, R opened, UnaryOperator<String> drain) {
    Advice check =
        new Auditor(new Auditor.Request(List.of(), List.of(), true), Runnable::run)
            .check(advisor.audit(opened, List.of("zone")))
            .advice("", _ -> "");
    LossStudy<N> study = advisor.losses(opened);
    int compared = 0;
    for (Map<?, ?> event : items(check.data(), "events")) {
      String target = (String) event.get("target");
      if (event.get("event").equals("drain")) {
        Advice plan =
            PlanAdvice.of(
                "",
                Forecast.of(
                    List.of(
                        advisor.plan(
                            opened.fresh(),
                            PlanRequest.of(
                                List.of(drain.apply(target).split(" ", -1)), Map.of(), false)))));
        Advice safe =
            NodeSafety.of(
                advisor.upkeep(),
                opened.fresh(),
                target,
                List.of(NodeSafety.Operation.DRAIN),
                TestSwarms.MINUTE_NANOS,
                OptionalInt.of(1));
        assertEquals(harms(event), harms(plan.data()), "plan " + target);
        assertEquals(
            harms(event), harms(items(safe.data(), "operations").getFirst()), "safe " + target);
        compared++;
      } else if (event.get("event").toString().endsWith("-loss")) {
        LossRun run = study.run(Losses.named(study.state(), List.of(target)));
        assertEquals(
            harms(event),
            run.outcome().harms().stream().map(Harm::key).toList(),
            "survive " + target);
        // Where replicas compete for room or follow each other, the scheduler's ties decide which
        // of them is harmed. A replica also joins its twin's volume if a tie has filled the other
        // node.
        if (Stream.concat(run.outcome().harms().stream(), run.expected().harms().stream())
            .noneMatch(harm ->
                harm.lacksRoom()
                    || harm.text().contains("pod affinity")
                    || (harm.kind() == Harm.Kind.DATA_SHARED && isCrowded(run)))) {
          assertEquals(
              harms(event),
              run.expected().harms().stream().map(Harm::key).toList(),
              "computed " + target);
        }
        compared++;
      }
    }
    assertTrue(compared > 4);
  }

  /** Returns whether a node of 8 GB has no room for a replica of 3 GB. */
  private static boolean isCrowded(LossRun run) {
    return run.outcome().fullest().orElseThrow().percent() > 100 * 5 / 8;
  }

  private static List<String> harms(Map<?, ?> holder) {
    return items(holder, "harms").stream()
        .map(harm -> harm.get("kind") + " " + harm.get("subjectKind") + " " + harm.get("subject"))
        .toList();
  }

  private static List<Map<?, ?>> items(Map<?, ?> holder, String field) {
    return ((List<?>) holder.get(field)).stream().<Map<?, ?>>map(one -> (Map<?, ?>) one).toList();
  }
}
