package dev.swarmsim.kubernetes.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conditions of a pod, the statuses of its containers, and how they are written. */
class PodStatusTest {
  private final TestNode node = new TestNode();

  private static Tree withoutTimes(Tree tree) {
    return tree.mapValues((key, value) ->
        key.endsWith("At") ? null : value instanceof Tree part ? withoutTimes(part) : value);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          PodReadyToStartContainers | containers: [{name: a, image: 'x:1'}] | True
          PodReadyToStartContainers | containers: [{name: a, image: 'x:1'}], volumes: [{name: v, secret: {secretName: s}}] | False
          Initialized | containers: [{name: a, image: 'missing:1'}], initContainers: [{name: i, image: 'exit0:1'}] | True
          Initialized | containers: [{name: a, image: 'x:1'}], initContainers: [{name: s, image: 'x:1', restartPolicy: Always}, {name: i, image: 'x:1'}, {name: j, image: 'x:1'}] | False ContainersNotInitialized containers with incomplete status: [i j]
          Initialized | containers: [{name: a, image: 'exit0:1'}], restartPolicy: Never | True PodCompleted
          ContainersReady | containers: [{name: a, image: 'x:1'}], initContainers: [{name: i, image: 'exit0:1'}] | True
          ContainersReady | containers: [{name: a, image: 'x:1'}], initContainers: [{name: s, image: 'missing:1', restartPolicy: Always}, {name: i, image: 'x:1'}] | False ContainersNotReady containers with unready status: [s a]
          Ready | containers: [{name: a, image: 'exit0:1'}], restartPolicy: Never, readinessGates: [{conditionType: g}] | False PodCompleted
          Ready | containers: [{name: a, image: 'exit1:1'}], restartPolicy: Never | False PodFailed
          Ready | containers: [{name: a, image: 'x:1'}], readinessGates: [{conditionType: g}] | False ReadinessGatesNotReady corresponding condition of pod readiness gate "g" does not exist.
          """)
  void conditionSaysWhatIsMissing(String type, String spec, String expected) {
    assertEquals(expected, TestNode.condition(node.run(spec).pass(5).pod(), type));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          True    | True
          Unknown | False ReadinessGatesNotReady the status of pod readiness gate "g" is not "True", but Unknown
          """)
  void readinessFollowsAGateThatOthersWrite(String status, String expected) {
    node.run("containers: [{name: a, image: 'x:1'}], readinessGates: [{conditionType: g}]").pass(1);
    node.patchPod("{status: {conditions: [{type: g, status: '" + status + "'}]}}").pass(1);
    assertEquals(expected, TestNode.condition(node.pod(), "Ready"));
    assertEquals(6, node.pod().trees("status.conditions").size());
  }

  @Test
  void restartedContainerShowsBothRuns() {
    node.run(
            """
            automountServiceAccountToken: false, volumes: [{name: v, emptyDir: {}}], containers: [
              {name: z, image: 'x:1'},
              {name: app, image: 'exit3:4', resources: {requests: {cpu: 100m}},
               volumeMounts: [{name: v, mountPath: /a}, {name: v, mountPath: /b, readOnly: true}]}]
            """)
        .pass(5);
    assertEquals(
        Yaml.tree(
            """
            {name: app, ready: true, started: true, restartCount: 1, containerID: 'docker://c2',
             image: 'docker.io/library/exit3:4', imageID: 'sha256:1', state: {running: {}},
             lastState: {terminated: {exitCode: 3, reason: Error, containerID: 'docker://c1'}},
             resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 100m}, volumeMounts: [
               {name: v, mountPath: /a}, {name: v, mountPath: /b, readOnly: true, recursiveReadOnly: Disabled}]}
            """),
        withoutTimes(node.container()));
    assertEquals(
        Tree.EMPTY, node.pod().trees("status.containerStatuses").getLast().tree("lastState"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          nginx             | docker.io/library/nginx:latest
          team/app:1        | docker.io/team/app:1
          quay.io/app       | quay.io/app:latest
          registry:5000/app | registry:5000/app:latest
          localhost/app:1   | localhost/app:1
          """)
  void imageHasItsFullName(String image, String full) {
    assertEquals(
        full, node.runContainer("image: '" + image + "'").pass(3).container().text("image"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          false | 10.244.1.2
          true  | 192.168.0.1
          """)
  void podHasItsOwnAddressOrThatOfTheNode(boolean hostNetwork, String address) {
    node.run("hostNetwork: " + hostNetwork + ", containers: [{name: a, image: 'x:1'}]").pass(1);
    assertEquals(address, node.pod().text("status.podIP"));
    assertEquals("192.168.0.1", node.pod().text("status.hostIP"));
  }

  @Test
  void onlyAContainerWhoseTurnHadComeEndsWithItsPod() {
    node.run(
            """
            activeDeadlineSeconds: 5, containers: [{name: a, image: 'x:1'}],
            initContainers: [{name: i, image: 'missing:1'}, {name: j, image: 'x:1'}]
            """)
        .pass(10);
    List<Tree> init = node.pod().trees("status.initContainerStatuses");
    assertEquals("ContainerStatusUnknown", init.getFirst().text("state.terminated.reason"));
    assertEquals("PodInitializing", init.getLast().text("state.waiting.reason"));
    assertEquals("PodInitializing", node.container().text("state.waiting.reason"));
  }

  @Test
  void statusIsRepairedAndOtherwiseLeftAlone() {
    node.runContainer("image: 'x:1'").pass(10);
    node.patchPod("{status: {conditions: [{type: Ready, status: 'False'}]}}").pass(100);
    assertTrue(Pods.isReady(node.pod()));
    assertEquals(List.of(0L, 0L, 10L), node.requestTimes(ApiKind.POD));
  }

  @Test
  void containersRestartWithoutAServerAndTheStatusFollowsLater() {
    node.runContainer("image: 'exit1:10'").pass(5).offline = true;
    node.pass(10).offline = false;
    assertEquals("0 start app, 10 start app", node.log());
    assertEquals(1, node.pass(2).container().number("restartCount"));
    assertEquals(List.of(0L, 0L, 10L, 12L, 14L, 16L), node.requestTimes(ApiKind.POD));
  }
}
