package dev.swarmsim.simulator.swarm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The built-in Compose in the terminal. {@code scripts/compose-differential} records the real one.
 */
class ComposeTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Path PROJECTS = Path.of("src/test/resources/compose-projects");

  @TempDir Path directory;
  private WorldStage stage;

  @BeforeEach
  void formSwarm() throws IOException, ScenarioException {
    Path file =
        Files.writeString(
            directory.resolve("s.yaml"),
            "{scenario: 1, name: s, cluster: {managers: 1, workers: 0}}");
    stage = SwarmRun.open(SwarmRun.READER.read(file), RunOptions.DEFAULT);
  }

  private TerminalLine start(String text) {
    return stage.commands().type("m1", text, TerminalLine.Listener.NONE);
  }

  private Result end(TerminalLine line) {
    assertTrue(stage.await(line.result(), 600 * SECOND));
    return line.result().join();
  }

  private String out(String text) {
    Result result = end(start("set -e\n" + text));
    assertEquals(0, result.exitCode(), result.output());
    return result.stdout();
  }

  private void write(String path, String text) {
    String parent = path.substring(0, path.lastIndexOf('/'));
    out("mkdir -p %s; cat > %s <<'END'\n%s\nEND\n".formatted(parent, path, text.stripTrailing()));
  }

  private void project(String yaml) {
    write("/root/shop/docker-compose.yml", yaml);
    out("cd /root/shop");
  }

  private static SortedSet<String> normalized(String output) throws IOException {
    String text = output;
    for (String rule : Files.readAllLines(PROJECTS.resolve("masks.txt"))) {
      if (!rule.startsWith("#")) {
        String[] parts = rule.split(" =>", 2);
        text =
            Pattern.compile(parts[0], Pattern.MULTILINE)
                .matcher(text)
                .replaceAll(parts[1].replace("\\n", "\n"));
      }
    }
    return new TreeSet<>(text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"errors", "jobs", "options", "shop"})
  void outputAndObjectsAreThoseOfTheRealCompose(String name) throws IOException {
    Path project = PROJECTS.resolve(name);
    try (Stream<Path> files = Files.walk(project)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (!file.endsWith("recorded.txt")) {
          write("/root/" + PROJECTS.relativize(file), Files.readString(file));
        }
      }
    }
    List<String> lines = new ArrayList<>();
    SortedSet<String> before = new TreeSet<>();

    for (String step : Files.readAllLines(project.resolve("steps.txt"))) {
      Result result = end(start("cd /root/%s; docker compose %s".formatted(name, step)));
      out("sleep 2");
      SortedSet<String> state =
          normalized(end(start(Files.readString(PROJECTS.resolve("state.sh")))).output());
      lines.addAll(List.of("$ " + step, "exit " + result.exitCode()));
      lines.addAll(normalized(result.output()));
      before.stream().filter(fact -> !state.contains(fact)).forEach(fact -> lines.add("- " + fact));
      state.stream().filter(fact -> !before.contains(fact)).forEach(fact -> lines.add("+ " + fact));
      before.clear();
      before.addAll(state);
    }

    assertEquals(
        Files.readString(project.resolve("recorded.txt")), String.join("\n", lines) + "\n");
  }

  @Test
  void servicesFindEachOtherByName() {
    project("services: {cache: {image: redis}, web: {image: nginx}}");

    out("mkdir src; cd src; sudo docker-compose up -d");

    assertTrue(out("docker exec shop-web-1 ping -c 1 cache").contains("1 packets received"));
  }

  @Test
  void projectMayLieBesideTheScenario() throws IOException {
    Files.writeString(directory.resolve("compose.yaml"), "services: {beside: {build: .}}");
    Files.writeString(directory.resolve("Dockerfile"), "FROM nginx");

    out("docker compose up -d");

    assertEquals("root-beside-1 root-beside\n", out("docker ps --format '{{.Names}} {{.Image}}'"));
  }

  @Test
  void serviceStartsAfterItsDependencyIsHealthy() {
    project(
        """
        services:
          app: {image: nginx, depends_on: {db: {condition: service_healthy}}}
          db: {image: redis, healthcheck: {test: 'true', interval: 20s}}
        """);

    assertEquals(
        """
         Container shop-db-1 Starting\s
         Container shop-db-1 Started\s
         Container shop-db-1 Waiting\s
         Container shop-db-1 Healthy\s
         Container shop-app-1 Starting\s
         Container shop-app-1 Started\s
        """,
        out("docker compose up -d 2>&1 | tail -n 6"));
  }

  @Test
  void recreatedContainerKeepsItsAnonymousVolume() {
    project("services: {db: {image: nginx, volumes: [/data], environment: [V]}}");
    out("V=1 docker-compose up -d; docker exec shop-db-1 sh -c 'echo kept > /data/a'");

    out("V=2 docker-compose up -d");

    assertEquals("2\nkept\n", out("docker exec shop-db-1 sh -c 'echo $V; cat /data/a'"));
  }

  @ParameterizedTest
  @CsvSource({"docker-compose up, 0", "docker compose up -d; docker compose logs -f, 1"})
  void ctrlCStopsContainersOnlyInAttachedUp(String text, int running) {
    project("services: {clock: {image: alpine, command: sh -c 'sleep 5; echo tick; sleep 999'}}");
    TerminalLine line = start(text);
    out("sleep 60");

    line.interrupt();

    Result result = end(line);
    assertEquals(130, result.exitCode());
    assertTrue(result.stdout().contains("clock-1  | tick\n"), result.output());
    assertEquals(running + "\n", out("sleep 15; docker compose ps -q | wc -l"));
  }

  @Test
  void downKeepsANetworkThatAnotherContainerUses() {
    project("services: {web: {image: nginx}}");
    out("docker compose up -d; docker run -d --network shop_default nginx");

    assertTrue(out("docker compose down 2>&1").contains("shop_default Resource is still in use"));
  }

  @Test
  void variablesThatDoubleInEachLineAreRejected() {
    project("services: {web: {image: nginx}}");
    var text = new StringBuilder("V0=x\n");
    for (int i = 0; i < 40; i++) {
      text.append("V%d=${V%d}${V%d}\n".formatted(i + 1, i, i));
    }
    write("/root/shop/.env", text.toString());

    assertTrue(end(start("docker compose ps")).stderr().contains("more than 128 KiB"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          exec web ls      | restart: always           | 125 | does not simulate docker compose exec
          up --wait        | restart: always           | 125 | does not simulate --wait
          --profile a up   | restart: always           | 125 | does not simulate --profile
          -p a logs -t     | restart: always           | 125 | does not simulate -t
          down web         | restart: always           | 125 | does not simulate docker compose down
          up -d            | links: [db]               | 125 | the key services.web.links
          up -d            | deploy: {mode: global}    | 125 | the key services.web.deploy.mode
          up -d            | ports: !reset []          | 125 | the tag !reset
          up -d            | build: https://a.test/b   | 125 | the build context https://a.test/b
          up -d            | platform: linux/arm64     | 125 | the platform linux/arm64
          up -d            | scale: 1001               | 125 | more than 1000 replicas
          launch           | restart: always           | 1   | unknown docker command: "compose launch"
          up -d            | user: "${A"               | 1   | invalid interpolation format
          up -d            | scale: many               | 1   | services.web.scale must be a integer
          """)
  void whatCannotRunIsRejectedByName(String command, String key, int code, String error) {
    project("services: {web: {image: nginx, %s}}".formatted(key));

    Result result = end(start("docker compose " + command));

    assertEquals(code, result.exitCode(), result.output());
    assertTrue(result.stderr().contains(error), result.output());
    assertEquals("", out("docker ps -aq"));
  }
}
