package dev.swarmsim.simulator.docker.stackfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

@SuppressWarnings("StringConcatToTextBlock") // Line by line, as the command prints them.
final class ComposeLoaderTest {
  @Test
  void unknownKeyGetsDockersMessageAndAPosition() {
    ComposeException error =
        assertThrows(
            ComposeException.class,
            () ->
                Files.load(
                    """
                    services:
                      a:
                        image: busybox
                        nosuchkey: 1
                    """));

    assertEquals("services.a Additional property nosuchkey is not allowed", error.getMessage());
    assertEquals("stack.yml:4:16", error.place().toString());
  }

  @Test
  void valuesOfTheWrongKindAreRejected() {
    assertRejected("services: {a: {image: 5}}", "services.a.image must be a string");
    assertRejected("services: {a: {image: i, ports: 80}}", "services.a.ports must be a list");
    for (String port : new String[] {"8080:80:90", "80:", "x", "80/foo", "8080-8082:80-81"}) {
      assertRejected(
          "services: {a: {image: i, ports: ['%s']}}".formatted(port),
          "services.a.ports.0 Does not match format 'ports'");
    }
    assertRejected(
        "services: {a: {image: i, environment: 5}}", "services.a.environment must be a mapping");
    assertRejected(
        "services: {a: {image: i, deploy: {replicas: many}}}",
        "services.a.deploy.replicas must be a integer");
    assertRejected(
        "services: {a: {image: i, stop_grace_period: soon}}",
        "services.a.stop_grace_period Does not match format 'duration'");
    assertRejected("version: '2.4'\nservices: {}", "unsupported Compose file version: 2.4");
    assertRejected("sevices: {}", "(root) Additional property sevices is not allowed");
    assertRejected("- a", "top-level object must be a mapping");
  }

  @Test
  void invalidYamlIsRejectedWithItsPosition() {
    ComposeException error =
        assertThrows(ComposeException.class, () -> Files.load("services:\n  a: [b\n"));

    assertTrue(error.getMessage().startsWith("yaml: line 3: "), error.getMessage());
    assertEquals(3, error.place().line());
  }

  @Test
  void optionsOfOldFilesAreForbidden() {
    assertRejected(
        "services: {a: {image: i, mem_limit: 1g, cpuset: '0'}}",
        "Compose file contains unsupported options:\n\n"
            + "cpuset: Set resource limits using deploy.resources\n\n"
            + "mem_limit: Set resource limits using deploy.resources\n");
  }

  @Test
  void ignoredOptionsAreReported() throws ComposeException {
    Compose compose =
        new ComposeLoader(Files::recorded, _ -> Optional.empty(), _ -> {})
            .load(List.of("compose/bad3.yml"));

    assertEquals(
        List.of(
            "Ignoring unsupported options: build, links, restart\n\n",
            "Ignoring deprecated options:\n\n"
                + "container_name: Setting the container name is not supported.\n\n"),
        compose.warnings());
    ComposeException error =
        assertThrows(ComposeException.class, () -> ComposeLoader.checkImages(compose));
    assertEquals("invalid image reference for service a: no image specified", error.getMessage());
  }

  @Test
  void variablesAreInterpolated() throws ComposeException {
    var environment = new TreeMap<>(Map.of("TAG", "2", "N", "3"));
    String text =
        "services: {a: {image: 'app:${TAG}${NONE}', command: 'echo $$HOME ${X:-y} ${TAG:-z}',"
            + " deploy: {replicas: '${N}'}}}";

    Compose compose =
        new ComposeLoader(
                Files.of(Map.of("stack.yml", text)),
                name -> Optional.ofNullable(environment.get(name)),
                _ -> {})
            .load(List.of("stack.yml"));

    assertEquals("app:2", compose.section("services").get("a").text("image"));
    assertEquals(
        List.of("echo", "$HOME", "y", "2"), compose.section("services").get("a").texts("command"));
    assertEquals(3, compose.section("services").get("a").mapping("deploy").number("replicas"));
  }

  @Test
  void missingRequiredVariableIsAnError() {
    assertRejected(
        "services: {a: {image: '${TAG:?say which}'}}",
        "invalid interpolation format for services.a.image: \"required variable TAG is missing a"
            + " value: say which\"; you may need to escape any $ with another $");
    assertRejected(
        "services: {a: {image: 'a${'}}",
        "invalid interpolation format for services.a.image: \"a${\"; you may need to escape any $"
            + " with another $");
  }

  @Test
  void anchorsAndMergeKeysAreFollowed() throws ComposeException {
    Compose compose =
        Files.load(
            """
            x-common: &common
              image: app
              stop_grace_period: 3s
            services:
              a:
                <<: *common
                image: other
              b: *common
            """);

    assertEquals("other", compose.section("services").get("a").text("image"));
    assertEquals("3s", compose.section("services").get("a").text("stop_grace_period"));
    assertEquals("app", compose.section("services").get("b").text("image"));
  }

  @Test
  void missingFileIsAnError() {
    ComposeException error =
        assertThrows(
            ComposeException.class,
            () ->
                new ComposeLoader(Files.of(Map.of()), _ -> Optional.empty(), _ -> {})
                    .load(List.of("/no/such/file.yml")));

    assertEquals("open /no/such/file.yml: no such file or directory", error.getMessage());
  }

  private static void assertRejected(String text, String message) {
    ComposeException error = assertThrows(ComposeException.class, () -> Files.load(text));

    assertEquals(message, error.getMessage());
  }
}
