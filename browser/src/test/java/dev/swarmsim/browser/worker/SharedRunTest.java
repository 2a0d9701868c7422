package dev.swarmsim.browser.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedRunTest {
  private PageStandIn sender;

  @BeforeEach
  void open() throws ScenarioException {
    sender = new PageStandIn();
  }

  private static void assertLeavesNothingOut(Map<?, ?> link) {
    for (Object note : (List<?>) link.get("notes")) {
      assertTrue(note.toString().startsWith("kept: typed commands"), note.toString());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, docker, service create --name web --replicas 4 nginx",
    "kubernetes, kubectl, create deployment web --image nginx --replicas 4"
  })
  void theReceiverHasTheSendersCluster(String orchestrator, String client, String create)
      throws ScenarioException {
    sender.open("POST swarms?managers=3&workers=2&orchestrator=" + orchestrator, "");
    sender.passMillis(1_234);
    type(client, create);
    for (String fault :
        List.of("crash leader", "crash w1", "restart all", "{isolate: one-follower, for: 5s}")) {
      type("step", fault);
    }
    sender.send("POST skip?until=200s");

    Map<?, ?> link = sender.send("GET link?at=200s").json();
    PageStandIn receiver = receive(link, "200s");

    assertLeavesNothingOut(link);
    assertEquals(sender.send("GET nodes"), receiver.send("GET nodes"));
    assertEquals(
        sender.send("GET state").json().get("tasks"),
        receiver.send("GET state").json().get("tasks"));
    assertEquals(
        true, receiver.send("POST verdict", (String) link.get("scenario")).json().get("held"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"quorum-loss", "k8s-quorum-loss"})
  void anUntouchedScenarioIsSharedAsItWasWritten(String name) throws Exception {
    String text = "# A comment\n" + Files.readString(Path.of("../scenarios", name + ".yaml"));
    sender.open("POST scenario?paused=true", text);
    sender.send("POST skip?until=2m");
    sender.open("POST branches?at=100s", "");

    Map<?, ?> link = sender.send("GET link?at=100s").json();

    assertEquals(text, link.get("scenario"));
    assertEquals(sender.state("hash"), receive(link, "100s").state("hash"));
  }

  @Test
  void theReceiverCanGoOnAndShareAgain() throws ScenarioException {
    type("docker", "service create --name web nginx");
    type("step", "crash m1");
    sender = receive(sender.send("GET link?at=40s").json(), "40s");
    sender.send("POST resume");
    type("step", "crash m2");

    Map<?, ?> link = sender.send("GET link?at=55s").json();

    assertLeavesNothingOut(link);
    assertEquals(false, receive(link, "55s").send("GET state").json().get("writable"));
  }

  @Test
  void aLessonIsSharedAsItsCommandsAndFaults() throws ScenarioException {
    sender.open("POST lessons?name=quorum-loss&moves=", "");
    type("step", "crash m2");
    String at = sender.state("end") + "us";
    Map<?, ?> link = sender.send("GET link?at=" + at).json();
    assertLeavesNothingOut(link);
    assertEquals(sender.send("GET nodes"), receive(link, at).send("GET nodes"));
  }

  @Test
  void aPasswordIsInTheLinkOnlyOnRequest() {
    type("docker", "service create --name db -e DB_PASSWORD=hunter2 nginx");
    assertFalse(sender.send("GET link?at=20s").json().toString().contains("hunter2"));
    assertTrue(sender.send("GET link?at=20s&secrets=true").json().toString().contains("hunter2"));
  }

  @Test
  void aLinkWhoseRunDiffersSaysSo() {
    // The session interrupts this command after two minutes, and a scenario lets it go on.
    type("docker?on=m2", "service create --name web --constraint node.labels.none==1 nginx");
    sender.send("POST skip?until=200s");
    assertFalse(sender.send("GET link?at=100s").text().contains("not all messages"));
    assertTrue(sender.send("GET link?at=200s").text().contains("not all messages"));
  }

  /** Links store this text, so it changes only if this very run is corrected. */
  @Test
  void anOutcomeKeepsItsFormAndIgnoresTimes() {
    Map<?, ?> early = linkOf("5s", "nginx");
    Map<?, ?> late = linkOf("6s", "nginx");

    assertNotEquals(early.get("hash"), late.get("hash"));
    assertEquals(early.get("outcome"), late.get("outcome"));
    assertEquals(digest("{web=[1, 1]}", "{web=[m1]}", "[0]"), early.get("outcome"));
    assertEquals(digest("{}", "{}", "[1]"), linkOf("5s", "--network absent nginx").get("outcome"));
  }

  private static String digest(String replicas, String places, String exitCodes) {
    return Stream.of("1 1 true", "m1", "{m1=true READY MANAGER}", replicas, places, exitCodes, "[]")
        .map(part -> Integer.toHexString(part.hashCode()))
        .collect(Collectors.joining("."));
  }

  private Map<?, ?> linkOf(String at, String image) {
    sender.open(
        "POST scenario?paused=true",
        "{scenario: 1, name: one, cluster: {managers: 1}, steps: [{at: %s, docker: service create --name web %s}]}"
            .formatted(at, image));
    return sender.send("GET link?at=30s").json();
  }

  private void type(String route, String line) {
    var _ = sender.start("POST " + route, line);
    sender.passMillis(21_007);
  }

  private static PageStandIn receive(Map<?, ?> link, String at) throws ScenarioException {
    var receiver = new PageStandIn();
    receiver.open("POST scenario?paused=true", (String) link.get("scenario"));
    receiver.send("POST skip?until=" + at);
    assertEquals(link.get("hash"), receiver.state("hash"));
    return receiver;
  }
}
