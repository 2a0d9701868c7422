package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.assertSays;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.copy;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.harms;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan follows each service during the change, and to all its endpoints. */
class RouteAdviceTest {
  private static final String API = pods("api", "api:1", "v1", "{containerPort: 8080}");
  private static final String SHOP = API + service("{app: shop}", 8080);

  private static String pods(String name, String image, String version, String ports) {
    return """
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: %1$s}
    spec:
      replicas: 2
      selector: {matchLabels: {part: %1$s}}
      template:
        metadata: {labels: {app: shop, part: %1$s, version: %3$s}}
        spec:
          containers:
            - name: main
              image: example/%2$s
              ports: [%4$s]
              readinessProbe: {exec: {command: ["true"]}, initialDelaySeconds: 40}
    """
        .formatted(name, image, version, ports);
  }

  private static String service(String selector, int target) {
    return """
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: front}
    spec: {selector: %s, ports: [{port: 80, targetPort: %s}]}
    """
        .formatted(selector, target);
  }

  private static long seconds(Advice advice) {
    return (Long) ((Map<?, ?>) ((List<?>) advice.data().get("harms")).getFirst()).get("seconds");
  }

  @Test
  void selectorThatMovesBeforeThePodsIsAGap() {
    String before = API + service("{app: shop, version: v1}", 8080);

    Advice advice = plan(copy(before), before.replace("version: v1", "version: v2"));

    assertEquals(List.of("gap service default/front"), harms(advice));
    assertTrue(seconds(advice) >= 40 && seconds(advice) < 60, advice.verdict());
    assertSays("it has no ready endpoint", advice);
    assertEquals(Tone.WARNING, advice.tone());
  }

  @Test
  void portThatMovesBeforeThePodsIsAGap() {
    Advice advice = plan(copy(SHOP), SHOP.replace("8080", "9090"));

    assertEquals(List.of("gap service default/front"), harms(advice));
    assertTrue(seconds(advice) >= 80, "both old pods get requests until they are replaced");
  }

  @Test
  void namedPortMovesWithItsPods() {
    String before =
        SHOP.replace("{containerPort", "{name: http, containerPort")
            .replace("targetPort: 8080", "targetPort: http");

    assertEquals(List.of(), harms(plan(copy(before), before.replace("8080", "9090"))));
  }

  @Test
  void gapOfAWorkloadIsNotRepeatedForItsService() {
    String before = SHOP.replace("replicas: 2", "replicas: 2\n  strategy: {type: Recreate}");

    Advice advice = plan(copy(before), before.replace("api:1", "api:2"));

    assertEquals(List.of("gap deployment default/api"), harms(advice));
  }

  @Test
  void summaryShortensTheDigestOfANewImage() {
    String digest = "@sha256:" + "0123456789abcdef".repeat(4);

    String verdict = plan(copy(SHOP), SHOP.replace("api:1", "api" + digest)).verdict();

    assertTrue(verdict.contains("start: example/api@sha256:0123456789ab..."), verdict);
  }

  @Test
  void rollingUpdateLeavesNoGap() {
    assertEquals(List.of(), harms(plan(copy(SHOP), SHOP.replace("api:1", "api:2"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          board:1 | {containerPort: 3000} | route service default/front
          api:1   | {containerPort: 3000} | route service default/front
          api:1   | ''                    | route service default/front?
          board:1 | {containerPort: 8080} | route service default/front?
          api:2   | {containerPort: 8080} | ''
          """)
  void workloadThatJoinsAServiceMustResembleTheOthers(String image, String ports, String harm) {
    Advice advice = plan(copy(SHOP), pods("other", image, "v1", ports));

    assertEquals(harm, String.join(", ", harms(advice)));
  }

  @Test
  void widerSelectorIsHarmIfItTakesInForeignPods() {
    String board = pods("board", "board:1", "v1", "{containerPort: 3000}");

    Advice advice = plan(copy(API + board + service("{part: api}", 8080)), SHOP);

    assertEquals(List.of("route service default/front"), harms(advice));
    assertSays("some requests to the service default/front fail", advice);
  }

  @Test
  void foreignPodsFromBeforeAreNotBlamedOnAnUpdate() {
    String before = SHOP + pods("board", "board:1", "v1", "{containerPort: 3000}");

    assertEquals(List.of(), harms(plan(copy(before), before.replace(":1\n", ":2\n"))));
  }

  @Test
  void serviceMayMoveToAnotherProgram() {
    String before = API + pods("next", "next:1", "v1", "{containerPort: 8080}");

    Advice advice =
        plan(copy(before + service("{part: api}", 8080)), service("{part: next}", 8080));

    assertEquals(List.of(), harms(advice));
  }

  @Test
  void podsThatStopDeclaringThePortAreInDoubt() {
    KubeRehearsal copy = copy(SHOP);

    Advice advice = plan(copy, SHOP.replace("containerPort: 8080", "containerPort: 9090"));

    assertEquals(List.of("route service default/front?"), harms(advice));
    assertEquals(
        Optional.of(
            "Requests to the service default/front fail. Change its targetPort 8080; the new pods"
                + " declare 9090/TCP."),
        copy.assumptions().likelyHarm(advice.undecided()));
  }

  @Test
  void serviceMayAskForIpv6IfTheClusterHasIt() {
    String dual =
        SHOP.replace(
            "spec: {sel", "spec: {ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv6, IPv4], sel");
    var withIpv6 =
        Questions.each(
            ApiKind.SERVICE,
            service ->
                service
                    .with("spec.ipFamilyPolicy", "RequireDualStack")
                    .with("spec.ipFamilies", List.of("IPv6", "IPv4"))
                    .with("spec.clusterIPs", List.of("fd00::1", service.text("spec.clusterIP"))));

    assertEquals("No changes.", plan(copy(SHOP, withIpv6), dual).verdict());
    assertEquals(Tone.GOOD, plan(copy(SHOP, withIpv6), dual.replace("front", "second")).tone());
    assertSays("not configured for dual-stack", plan(copy(SHOP), dual.replace("front", "second")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Job     | TEMPLATE                                               | shop  | gap service default/front
          CronJob | schedule: 0 3 29 2 *, jobTemplate: {spec: {TEMPLATE}} | shop  | route service default/front?
          CronJob | schedule: 0 3 29 2 *, jobTemplate: {spec: {TEMPLATE}} | other | ''
          """)
  void jobThatAServiceSelectsGetsRequestsWhileItRuns(
      String kind, String spec, String app, String harm) {
    String template =
        "template: {metadata: {labels: {app: "
            + app
            + "}}, spec: {restartPolicy: Never, containers: [{name: a, image: example/api:1}]}}";
    String job =
        "{apiVersion: batch/v1, kind: %s, metadata: {name: chore}, spec: {%s}}"
            .formatted(kind, spec.replace("TEMPLATE", template));

    assertEquals(harm, String.join(", ", harms(plan(copy(SHOP), job))));
  }

  @Test
  void unchangedServiceWithOnePortForTwoProtocolsIsNoChange() {
    String dns =
        SHOP.replace(
            "{port: 80, targetPort: 8080}",
            "{name: udp, port: 53, protocol: UDP}, {name: tcp, port: 53, protocol: TCP}");

    assertEquals("No changes.", plan(copy(dns), dns).verdict());
  }

  @Test
  void podsThatNeverDeclaredThePortAreNot() {
    String before = API + service("{app: shop}", 80);

    assertEquals(List.of(), harms(plan(copy(before), before.replace("8080", "9090"))));
  }
}
