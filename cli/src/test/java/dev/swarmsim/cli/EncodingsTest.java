package dev.swarmsim.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All commands decode a user's text in the same way, and leave other files as they are. */
class EncodingsTest {
  private static final String STACK =
      "services: {web: {image: nginx, env_file: web.env}} # Größe\n";
  private static final String MANIFEST =
      "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: menu}\ndata: {dish: Soße}\n";
  private static final String SWARM = "{managers: 1, workers: 0}";
  private static final String KUBERNETES = "{orchestrator: kubernetes, managers: 1, workers: 1}";
  private static final String ADVICE = "it is not UTF-8 text; save it as UTF-8";

  /** In Base64, {@code /9gA6Q==}. */
  private static final byte[] BINARY = {(byte) 0xff, (byte) 0xd8, 0, (byte) 0xe9};

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  @TempDir private Path directory;

  private static byte[] saved(String text, Charset charset) {
    return (charset.equals(ISO_8859_1) ? text : "\ufeff" + text).getBytes(charset);
  }

  private void save(String name, String text, Charset charset) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.write(directory.resolve(name), saved(text, charset));
  }

  private void scenario(String cluster, String... steps) throws IOException {
    var text = new StringBuilder("scenario: 1\nname: files\ncluster: " + cluster + "\nsteps:\n");
    for (int i = 0; i < steps.length; i++) {
      text.append("  - {at: %ds, %s}\n".formatted(10 * (i + 1), steps[i]));
    }
    save("s.yaml", text.toString(), UTF_8);
  }

  private TestTerminal.CommandResult type(String line) {
    return shell.type(
        Stream.of(line.split(" ", -1))
            .map(word -> word.replace("~", directory.toString()))
            .toArray(String[]::new));
  }

  /** Runs the scenario, and then its lock file, which has the files that it has read. */
  private void assertPassesAndReplays() {
    for (String line : List.of("run ~/s.yaml -v --record ~/recorded", "replay ~/recorded")) {
      var result = type(line);
      assertEquals(ExitCode.SUCCESS, result.exitCode(), result.out() + result.err());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void dockerReadsFilesWithAByteOrderMark(Charset charset) throws IOException {
    save("stack.yml", STACK, charset);
    save("web.env", "DISH=Soße\r\n", charset);
    scenario(
        SWARM,
        "docker: stack deploy -d -c stack.yml a",
        "on: m1, shell: docker stack deploy -d -c stack.yml b",
        "docker: service inspect a_web, shows: '\"DISH=Soße\"'",
        "docker: service inspect b_web, shows: '\"DISH=Soße\"'");

    assertPassesAndReplays();
  }

  @Test
  void kubectlReadsUtf16AndKeepsTheBytesOfOtherFiles() throws IOException {
    save("menu.yaml", MANIFEST, UTF_16LE);
    Files.write(directory.resolve("key"), BINARY);
    scenario(
        KUBERNETES,
        "kubectl: apply -f menu.yaml",
        "kubectl: create secret generic key --from-file key",
        "kubectl: create configmap key --from-file key",
        "kubectl: get configmap menu -o yaml, shows: Soße",
        "kubectl: get secret key -o yaml, shows: 'key: /9gA6Q=='",
        "kubectl: \"get configmap key -o jsonpath={.binaryData.key}\", shows: /9gA6Q==");

    assertPassesAndReplays();
  }

  @Test
  void configKeepsItsBytes() throws IOException {
    Files.write(directory.resolve("key"), BINARY);
    save("stack.yml", "{services: {a: {image: nginx}}, configs: {key: {file: key}}}", UTF_8);
    scenario(
        SWARM,
        "docker: config create key key",
        "docker: stack deploy -d -c stack.yml s",
        "docker: config inspect key, shows: /9gA6Q==",
        "docker: config inspect s_key, shows: /9gA6Q==");

    assertPassesAndReplays();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docker: stack deploy -d -c old.yml s",
        "on: m1, shell: docker compose -f old.yml up -d",
        "docker: service create -d --env-file old.yml nginx",
        "kubectl: apply -f old.yml"
      })
  void stepNamesAFileInAnotherEncoding(String step) throws IOException {
    save("old.yml", STACK, ISO_8859_1);
    scenario(
        step.startsWith("kubectl") ? KUBERNETES : SWARM,
        step + ", may-fail: true, shows: 'old.yml: " + ADVICE + "'");

    assertPassesAndReplays();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run ~/in/old.yaml",
        "run repair-lost-managers --answers ~/in/old.txt",
        "plan -c ~/in/old.yaml shop --on ~/s.yaml",
        "plan -f ~/in/old.yaml --on ../docs/examples/shop.cluster",
        "check -f ~/in",
        "import ~/in -o ~/new.swarm",
        "import --events ~/in/old.txt ../docs/examples/shop.swarm -o ~/outage.yaml",
        "import --events ~/in ../docs/examples/shop.swarm -o ~/outage.yaml"
      })
  void commandNamesAFileInAnotherEncoding(String line) throws IOException {
    save("in/old.yaml", STACK, ISO_8859_1);
    save("in/old.txt", "Zoë", ISO_8859_1);
    scenario(SWARM, "docker: node ls");

    var result = type(line);

    String output = (result.out() + result.err()).replaceAll("\\s+", " ");
    assertNotEquals(ExitCode.SUCCESS, result.exitCode(), output);
    assertTrue(output.contains("old.") && output.matches(".*save (it )?as UTF-8.*"), output);
  }

  @Test
  void standardInputIsDecodedLikeAFile() throws IOException {
    scenario(SWARM, "docker: node ls");
    String stack = "services: {web: {image: nginx}} # Größe";

    shell.piping(saved(stack, UTF_16LE));
    assertTrue(type("plan -c - shop --on ~/s.yaml").out().contains("+ service shop_web"));
    shell.piping(saved(stack, ISO_8859_1));
    assertTrue(type("plan -c - shop --on ~/s.yaml").err().contains("standard input: " + ADVICE));
  }
}
