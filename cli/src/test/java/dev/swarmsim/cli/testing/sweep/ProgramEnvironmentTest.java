package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.sweep.Program;
import dev.swarmsim.sweep.SweepException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramEnvironmentTest {
  @TempDir private Path directory;
  private final Map<String, String> user = new TreeMap<>();

  @BeforeEach
  void setHome() {
    user.put("HOME", directory.toString());
  }

  private Map<String, String> start(ProgramEnvironment environment) throws IOException {
    return environment.prepare(
        new Program.Address(Optional.empty(), Optional.empty(), directory),
        directory,
        value -> value);
  }

  private ProgramEnvironment keeping(String... names) {
    return new ProgramEnvironment(user, List.of(names));
  }

  @Test
  void noVariableLeadsToARealCluster() throws IOException {
    user.put("TAG", "2");
    List.of(
            "KUBECONFIG",
            "KUBE_CONFIG_PATH",
            "KUBERNETES_SERVICE_HOST",
            "HELM_KUBEAPISERVER",
            "DOCKER_HOST",
            "DOCKER_CONTEXT",
            "DOCKER_CONFIG",
            "DOCKER_TLS_VERIFY")
        .forEach(name -> user.put(name, "production"));

    Map<String, String> given = start(keeping());

    assertFalse(given.containsValue("production"), given.toString());
    assertTrue(given.keySet().containsAll(List.of("TAG", "KUBECONFIG", "DOCKER_HOST")));
    assertEquals(given.get("KUBECONFIG"), given.get("KUBE_CONFIG_PATH"));
  }

  @Test
  void noteNamesNeitherKeptNorReplacedVariables() throws IOException {
    user.putAll(
        Map.of("KUBE_TOKEN", "secret", "KUBE_NAMESPACE", "review", "KUBE_CONFIG_PATH", "a"));
    ProgramEnvironment environment = keeping("KUBE_NAMESPACE");

    assertEquals("review", start(environment).get("KUBE_NAMESPACE"));
    assertTrue(environment.notes().getFirst().endsWith(": KUBE_TOKEN"));
  }

  @Test
  void replacedOrMissingVariableCannotBeKept() {
    user.put("KUBECONFIG", "production");
    assertThrows(SweepException.class, () -> keeping("KUBECONFIG"));
    assertThrows(SweepException.class, () -> keeping("KUBE_NAMESPACE"));
  }

  @Test
  void restartKeepsItsPorts() throws IOException {
    ProgramEnvironment environment = keeping();
    int port = Integer.parseInt(start(environment).get("SWARMSIM_PORT_4"));
    assertEquals(port, Integer.parseInt(start(environment).get("SWARMSIM_PORT_4")));
  }

  @Test
  void reservedPortIsNotAllocatedAgain() throws IOException {
    var ports = new FreePorts();
    var allocated = new HashSet<Integer>();
    for (int i = 0; i < 1_000; i++) {
      assertTrue(allocated.add(ports.allocate(directory)));
    }
  }

  @Test
  void onlyReferencesToTheSweepsVariablesAreExpanded() {
    var variables = Map.of("SWARMSIM_PORT", "10000", "TAG", "2");
    String code = "${SWARMSIM_PORT} $((SWARMSIM_PORT)) {port} $(TAG) $(date)";

    assertEquals(":10000", ProgramEnvironment.expand(":$(SWARMSIM_PORT)", variables));
    assertEquals(code, ProgramEnvironment.expand(code, variables));
    assertThrows(
        SweepException.class, () -> ProgramEnvironment.expand("$(SWARMSIM_PORT_9)", variables));
  }

  @Test
  void dockerGetsThePluginsButNoCredentials() throws IOException {
    Path original = Files.createDirectory(directory.resolve(".docker"));
    Files.writeString(
        original.resolve("config.json"),
        """
        {"auths": {"a": {}}, "currentContext": "b", "cliPluginsExtraDirs": ["/extra"]}
        """);

    Path file = Path.of(start(keeping()).get("DOCKER_CONFIG"), "config.json");

    assertEquals(
        Map.of(
            "cliPluginsExtraDirs",
            List.of("/extra", original + "/cli-plugins"),
            "currentContext",
            "swarmsim"),
        Json.parse(Files.readString(file)));
  }
}
