package dev.swarmsim.server.observed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.server.EndpointName;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.swarm.EngineCommands;
import dev.swarmsim.server.swarm.ServedStore;
import dev.swarmsim.server.swarm.SwarmApiObserver;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineCommandsTest {
  private static final String WEB =
      "{Name: web, EndpointSpec: {Mode: vip}, TaskTemplate: {ContainerSpec: {Image: nginx, Init:"
          + " false}}}";
  private static final String FULL =
      """
      Name: web
      Labels: {a: "it's $HOME", empty: ""}
      Mode: {Replicated: {Replicas: 0}}
      UpdateConfig: {Parallelism: 0, Delay: 1500000000, Order: start-first, MaxFailureRatio: 0.1}
      EndpointSpec:
        Ports:
        - {TargetPort: 53, PublishedPort: 53, Protocol: udp, PublishMode: host}
        - {TargetPort: 80, PublishedPort: 8080}
      TaskTemplate:
        Networks: [{Target: back, Aliases: [www]}]
        Resources: {Limits: {NanoCPUs: 250000000, MemoryBytes: 67108864}}
        RestartPolicy: {Condition: on-failure, Delay: 0, MaxAttempts: 3}
        Placement:
          Constraints: [node.role == manager]
          Preferences: [{Spread: {SpreadDescriptor: node.labels.zone}}]
        ContainerSpec:
          Image: nginx:2
          Init: true
          Command: [sh, -c, 'echo "#a"']
          Args: [--help, "", "<<<", "two\\nlines"]
          Env: [-A=1, B=x y]
          Hosts: [10.0.0.1 db]
          CapabilityAdd: [CAP_NET_ADMIN]
          Ulimits: [{Name: nofile, Soft: 1, Hard: 2}]
          Healthcheck: {Test: [CMD-SHELL, exit 0], Retries: 2}
          Mounts:
          - Type: volume
            Source: data
            Target: /data
            ReadOnly: true
            VolumeOptions: {DriverConfig: {Name: local, Options: {o: "addr=a,rw"}}}
      """;

  private final TranslatedWorlds worlds;

  EngineCommandsTest() throws ScenarioException {
    worlds =
        new TranslatedWorlds(
            "{managers: 3}",
            EndpointName::engine,
            stage -> new EngineCommands(stage, Optional.empty()));
    worlds.send("POST /networks/create", "{Name: back, Driver: overlay, Attachable: true}");
  }

  private ClientCommand update(String spec) {
    var service =
        ServedStore.of(worlds.served).orElseThrow().all(ObjectKind.SERVICE).iterator().next();
    return worlds.send(
        "POST /services/" + service.getId() + "/update?version=" + service.getMeta().getVersion(),
        spec);
  }

  private void assertComplete(ClientCommand command) {
    assertEquals(List.of(), command.omissions());
    worlds.assertEqualObjects(SwarmApiObserver::new);
  }

  @Test
  void createdServiceHasTheSameSpec() {
    ClientCommand command = worlds.send("POST /services/create", FULL);
    assertComplete(command);
    assertFalse(command.line().contains("$HOME"), "a step would expand it");
  }

  @Test
  void updatesAddChangeAndRemoveFields() {
    worlds.send("POST /services/create", WEB);
    assertComplete(update(FULL));
    assertComplete(
        update(
            FULL.replace("www", "w3")
                .replace("8080", "81")
                .replace("x y", "z")
                .replace("CapabilityAdd", "CapabilityDrop")));
    assertComplete(update(WEB));
  }

  @Test
  void linesHaveNoDefaultsAndNoIds() {
    assertEquals(
        "service create --detach --name web nginx",
        worlds.send("POST /services/create", WEB).line());
    String forced = WEB.replace("{ContainerSpec", "{ForceUpdate: 1, ContainerSpec");
    assertEquals("service update --detach --force web", update(forced).line());
    assertEquals(
        "service scale --detach web=2",
        update(forced.replace("web,", "web, Mode: {Replicated: {Replicas: 2}},")).line());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Global: {}",
        "GlobalJob: {}",
        "ReplicatedJob: {MaxConcurrent: 2, TotalCompletions: 3}"
      })
  void serviceKeepsItsMode(String mode) {
    assertComplete(
        worlds.send("POST /services/create", WEB.replace("web,", "web, Mode: {" + mode + "},")));
  }

  @Test
  void newDigestOfOneTagForcesAnUpdate() {
    worlds.send("POST /services/create", WEB.replace("nginx", "nginx:1@sha256:" + "a".repeat(64)));
    ClientCommand command = update(WEB.replace("nginx", "nginx:1@sha256:" + "b".repeat(64)));
    assertEquals("service update --detach --force web", command.line());
    assertEquals(1, command.omissions().size());
  }

  @Test
  void fieldsAndRoutesWithoutACommandAreNamed() {
    assertEquals(
        List.of("the field TaskTemplate.ContainerSpec.OpenStdin of the service web"),
        worlds
            .send("POST /services/create", WEB.replace("Init: false", "OpenStdin: true"))
            .omissions());
    assertEquals(
        ClientCommand.omitting("the operation \"volume prune\""),
        worlds.send("POST /volumes/prune", "{}"));
    assertEquals(
        List.of("the binary content (written as base64) of the config c"),
        worlds.send("POST /configs/create", "{Name: c, Data: /w==}").omissions());
  }

  @Test
  void conflictIsAnOmission() {
    worlds.send("POST /services/create", WEB);
    assertEquals(
        ClientCommand.omitting("a rejected update of the service web"),
        worlds.send("POST /services/web/update?version=1", WEB));
  }

  @Test
  void writeWithoutAQuorumStaysACommand() {
    worlds.served.crash(List.of("m2", "m3"));
    worlds.scripted.crash(List.of("m2", "m3"));
    assertEquals(
        "secret create s - <<< a",
        worlds.send("POST /secrets/create", "{Name: s, Data: YQ==}").line());
  }

  @Test
  void containerHasTheSameLifecycle() {
    worlds.send("POST /services/create", WEB.replace("web,", "web, Mode: {Global: {}},"));
    assertComplete(worlds.send("POST /containers/create", "{Image: nginx}"));
    assertComplete(
        worlds.send("POST /containers/create?name=c1", "{Image: nginx, Labels: {a: b}}"));
    for (String action : List.of("start", "pause", "unpause", "restart", "stop?t=0")) {
      assertComplete(worlds.send("POST /containers/c1/" + action, "{}"));
    }
    assertComplete(worlds.send("DELETE /containers/c1?force=1", "{}"));
  }

  @Test
  void engineOfAKubernetesNodeNeedsNoSwarm() throws ScenarioException {
    var kube =
        new TranslatedWorlds(
            "{orchestrator: kubernetes, control-planes: 1}",
            EndpointName::engine,
            stage -> new EngineCommands(stage, Optional.empty()));
    String id = kube.served.engine("cp1").orElseThrow().networks().local().getFirst().id();
    var request = new HttpRequest("DELETE", "/networks/" + id, Map.of(), Map.of(), "");
    String line =
        new EngineCommands(kube.served, Optional.empty())
            .translate("cp1", request)
            .apply(Optional.empty())
            .line();
    assertTrue(line.matches("network rm (bridge|host|none)"), line);
  }
}
