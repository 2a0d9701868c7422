package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.Swarm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags and variables of the in-process docker command, with the results of docker 28.2. */
class ClientRulesTest {
  private final Swarm swarm = Swarm.of("managers: 1");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --limit-cpu 2e-1                 | "NanoCPUs":200000000
          --limit-memory .25g              | "MemoryBytes":268435456
          --host db=10.0.0.9               | "Hosts":["10.0.0.9 db"]
          --rollback-max-failure-ratio 3   | "MaxFailureRatio":3
          -e A=1 -e TAG -e A=2             | "Env":["TAG=7","A=2"]
          --cap-add all --cap-add chown    | "CapabilityAdd":["ALL"]
          --mount type=bind,src=/tmp,dst=/a,bind-recursive=disabled | "NonRecursive":true
          """)
  void flagsReachTheSpec(String flags, String expected) {
    docker("TAG=7 service create -d --name app " + flags + " redis");
    assertPrints("service inspect -f '{{json .Spec}}' app", expected);
  }

  @Test
  void invalidValuesAreRejected() {
    assertUsageError("service create --limit-memory 1Gi redis", "invalid suffix: 'gi'");
    assertUsageError("service create --host a:300.0.0.1 redis", "invalid IP address");
    assertUsageError(
        "run --mount type=bind,dst=/a,bind-recursive=writable redis", "requires 'readonly'");
    assertUsageError("run redis:", "docker: invalid reference format");
    swarm.rejects(
        "m1", "stack deploy -c - s <<< 'services: {a: {image: REDIS}}'", "must be lowercase");
  }

  @Test
  void variablesApplyToOneCommand() {
    String deploy =
        "stack deploy --with-registry-auth -c - s <<< 'services: {a: {image: \"redis:${TAG?}\"}}'";
    docker("TAG=7 " + deploy);
    assertEquals("redis:7", docker("service ls --format {{.Image}}"));
    swarm.rejects("m1", deploy, "required variable TAG is missing");
  }

  @Test
  void portIsRemovedInAnyNotation() {
    docker("service create -d --name app -p 81:80 -p 91:90 -p 71:70 redis");
    docker("service update -d --publish-rm 81:80 --publish-rm target=70 app");
    assertEquals(
        "90",
        docker(
            "service inspect -f '{{range .Spec.EndpointSpec.Ports}}{{.TargetPort}}{{end}}' app"));
  }

  @Test
  void rollbackWithUnvalidatedSettingsCompletes() {
    docker(
        "service create --name app --replicas 2 --rollback-delay -1s --rollback-monitor -1s"
            + " --rollback-failure-action rollback redis:6");
    docker("service update --image redis:7 app");
    docker("service rollback app");
    assertEquals("redis:6", docker("service ls --format {{.Image}}"));
  }

  @Test
  void runAcceptsMounts() {
    docker("run -d --name box --mount src=data,dst=/data,ro redis");
    assertEquals(
        "data false", docker("inspect -f '{{range .Mounts}}{{.Name}} {{.RW}}{{end}}' box"));
  }

  private void assertPrints(String line, String expected) {
    String output = docker(line);
    assertTrue(output.contains(expected), output);
  }

  private String docker(String line) {
    return swarm.docker("m1", line).strip().replace('\n', ' ');
  }

  private void assertUsageError(String line, String expected) {
    var printed = swarm.stage().docker("m1", line, 1_000_000_000L);
    assertEquals(125, printed.exitCode());
    assertTrue(printed.stderr().contains(expected), printed.stderr());
  }
}
