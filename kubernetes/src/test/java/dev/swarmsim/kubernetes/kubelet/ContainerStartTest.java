package dev.swarmsim.kubernetes.kubelet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Pods;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pulls, starts and the hook after a start. */
class ContainerStartTest {
  private final TestNode node = new TestNode();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          image: 'x:1' | 0 start app | `` | Normal Pulled: Container image "x:1" already present on machine; Normal Created: Created container: app; Normal Started: Started container app
          image: 'x:1', imagePullPolicy: Always | 0 pull x:1, 2 start app | `` | Normal Pulling: Pulling image "x:1"; Normal Pulled: Successfully pulled image "x:1" in 2s (2s including waiting). Image size: 7 bytes.; Normal Created: Created container: app; Normal Started: Started container app
          image: 'missing:1' | 0 pull missing:1 | ErrImagePull | Normal Pulling: Pulling image "missing:1"; Warning Failed: Failed to pull image "missing:1": not found; Warning Failed: Error: ErrImagePull
          image: 'remote:1', imagePullPolicy: Never | `` | ErrImageNeverPull | Warning ErrImageNeverPull: Container image "remote:1" is not present with pull policy of Never; Warning Failed: Error: ErrImageNeverPull
          image: Invalid | `` | InvalidImageName | Warning InspectFailed: Failed to apply default image tag "Invalid": couldn't parse image name "Invalid": must be lowercase; Warning Failed: Error: InvalidImageName
          image: 'uncreatable:1' | 0 start app | CreateContainerError | Normal Pulled: Container image "uncreatable:1" already present on machine; Warning Failed: Error: no space
          """)
  void attemptEndsWithItsReasonAndEvents(
      String container, String log, String waiting, String events) {
    node.runContainer(container).pass(5);
    assertEquals(log, node.log());
    assertEquals(waiting, node.container().text("state.waiting.reason"));
    assertEquals(events, String.join("; ", node.events(".*")));
  }

  @Test
  void startThatFailsIsARunThatHasEnded() {
    node.run(
            "restartPolicy: Never, containers: [{name: app, image: 'broken:1', lifecycle:"
                + " {postStart: {exec: {command: [y]}}}}]")
        .pass(1);
    assertEquals(List.of("Warning Failed: Error: no such file"), node.events("Failed|Started"));
    assertEquals("no such file", node.container().text("state.terminated.message"));
    assertEquals(List.of(), node.runtime.probes);
  }

  @Test
  void failedPullsAlternateWithAGrowingBackOff() {
    node.runContainer("image: 'missing:1'").pass(18);
    assertEquals(
        "Back-off pulling image \"missing:1\": ErrImagePull: not found",
        node.container().text("state.waiting.message"));
    assertEquals(
        List.of("Normal BackOff: Back-off pulling image \"missing:1\""), node.events("BackOff"));
    List<Long> pulls =
        node.pass(1000).runtime.log.stream()
            .map(line -> Long.valueOf(line.replaceAll(" .*", "")))
            .toList();
    List<Integer> backoffs = List.of(10, 20, 40, 80, 160, 300);
    for (int i = 0; i < backoffs.size(); i++) {
      // The pull takes 2 s, the margin is 5 s, and the next retry comes within 15 s.
      long late = pulls.get(i + 1) - pulls.get(i) - backoffs.get(i) - 7;
      assertTrue(late >= 0 && late <= 15, pulls.toString());
    }
  }

  @Test
  void pullUsesTheSecretsThatExist() {
    node.create(
        "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {.dockerconfigjson:"
            + " '{}'}}");
    node.run(
            "imagePullSecrets: [{name: login}, {name: a}, {name: b}], containers: [{name: app,"
                + " image: 'remote:1'}]")
        .pass(5);
    assertEquals(List.of("{}"), node.runtime.logins);
    assertEquals(
        List.of(
            "Warning FailedToRetrieveImagePullSecret: Unable to retrieve some image pull secrets"
                + " (a, b); attempting to pull the image may not succeed."),
        node.events("Failed.*"));
  }

  @Test
  void podThatIsDeletedDuringAPullStartsNothing() {
    node.runContainer("image: 'remote:1'").pass(1).delete(30).pass(5);
    assertEquals("0 pull remote:1", node.log());
    assertEquals(
        "0 ContainerCreating, 1 Terminating, 3 ContainerStatusUnknown, 3 gone", node.shown());
  }

  @Test
  void postStartDelaysTheStatusAndTheNextContainer() {
    node.run(
            "containers: [{name: a, image: 'x:1', lifecycle: {postStart: {sleep: {seconds: 5}}}},"
                + " {name: b, image: 'x:1'}]")
        .pass(3);
    assertEquals("ContainerCreating", node.container().text("state.waiting.reason"));
    assertEquals("0 start a, 5 start b", node.pass(5).log());
    assertEquals("0 ContainerCreating, 5 Running+", node.shown());
  }

  @Test
  void deletionDoesNotWaitForPostStart() {
    node.runContainer("image: 'x:1', lifecycle: {postStart: {sleep: {seconds: 25}}}").pass(1);
    assertEquals(0, node.delete(30).pass(2).pod().size());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          exec: {command: [n, x]} | Exec lifecycle hook ([n x])
          httpGet: {port: 80, path: /up} | HTTP lifecycle hook (/up)
          """)
  void failedPostStartKillsTheContainer(String hook, String subject) {
    node.runContainer("image: 'x:1', lifecycle: {postStart: {" + hook + "}}").pass(5);
    assertEquals("0 start app, 0 stop app in 30", node.log());
    assertEquals(
        List.of(
            "Warning FailedPostStartHook: PostStartHook failed",
            "Normal Killing: FailedPostStartHook"),
        node.events("Failed.*|Killing"));
    assertEquals("PostStartHookError", node.container().text("state.waiting.reason"));
    assertTrue(
        node.container()
            .text("state.waiting.message")
            .startsWith(subject + " for Container \"app\" in Pod \"p_default("));
    assertEquals(2, node.pass(11).runtime.launches.size());
  }

  @Test
  void assumptionsAreReportedOnce() {
    node.runContainer(
            "image: 'x:1', command: [run], lifecycle: {postStart: {exec: {command: [a]}}}")
        .pass(15);
    node.runtime.assumptions.put("c0", "it runs");
    assertEquals(
        List.of("Normal NotSimulated: Hook is assumed to succeed: within 60m0s"),
        node.events("NotSimulated"));
    assertEquals("Normal NotSimulated: it runs", node.pass(6).events("NotSimulated").getLast());
    assertEquals(2, node.delete(30).pass(30).events("NotSimulated").size());
    assertEquals(PodRuntime.Role.SERVER, node.runtime.launches.getFirst().role());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          user-1000 | runAsUser: 0 | container's runAsUser breaks non-root policy
          user- | `` | container has runAsNonRoot and image will run as root
          user-0:5 | `` | container has runAsNonRoot and image will run as root
          user-nobody | `` | container has runAsNonRoot and image has non-numeric user (nobody), cannot verify user is non-root
          user- | runAsUser: 1000 | ``
          user- | runAsNonRoot: false | ``
          user-1000:0 | `` | ``
          unknown | `` | ``
          """)
  void runAsNonRootRejectsAUserThatMayBeRoot(String image, String context, String error) {
    node.run(
            "securityContext: {runAsNonRoot: true}, containers: [{name: app, image: '%s', securityContext: {%s}}]"
                .formatted(image, context))
        .pass(5);

    assertEquals(
        error, node.container().text("state.waiting.message").replaceFirst(" \\(pod: .*", ""));
    assertEquals(error.isEmpty(), Pods.isReady(node.pod()));
    assertEquals(image.equals("unknown"), !node.events("NotSimulated").isEmpty());
  }
}
