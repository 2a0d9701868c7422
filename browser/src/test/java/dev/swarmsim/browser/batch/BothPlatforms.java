package dev.swarmsim.browser.batch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes each request on the JVM and in the compiled module, and collects the differences. */
final class BothPlatforms implements AutoCloseable {
  static final Path RESOURCES =
      Path.of("src/test/resources/dev/swarmsim/browser/batch").toAbsolutePath();

  private static final Path MODULE = Path.of("target/js/simulator.js").toAbsolutePath();
  private static final int MAX_REPORTED = 5;
  private static final int CONTEXT_LENGTH = 120;

  private final BatchRunner jvm = new BatchRunner();
  private final Process node;
  private final List<String> differences = new ArrayList<>();

  BothPlatforms() throws IOException {
    node =
        new ProcessBuilder("node", RESOURCES.resolve("batch.mjs").toString(), MODULE.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
  }

  /** Returns the JVM's result. */
  String execute(String... words) {
    String request = Json.compact(List.of(words));
    String expected = jvm.execute(request);
    String actual = executeInNode(request);
    if (!expected.equals(actual)) {
      differences.add(excerpt(request, 0) + "\n" + firstDifference(expected, actual));
    }
    return expected;
  }

  /** Runs a command that can read some files, and returns the JVM's result. */
  CommandClient.Result type(
      String program, String machine, List<String> arguments, Map<String, String> files) {
    String line = arguments.stream().map(DockerCommandLine::quote).collect(Collectors.joining(" "));
    var words = new ArrayList<>(List.of("type", program, machine, line));
    files.forEach((path, content) -> words.addAll(List.of(path, content)));
    var result = (Map<?, ?>) Json.parse(execute(words.toArray(String[]::new)));
    return new CommandClient.Result(
        ((Number) result.get("exit")).intValue(),
        (String) result.get("out"),
        (String) result.get("err"));
  }

  void open(String scenario) {
    String result = execute("open", scenario);
    assertTrue(result.startsWith("trace="), result);
  }

  void step(String yaml) {
    String result = execute("step", yaml);
    assertFalse(result.startsWith("invalid"), result);
  }

  void pass(double seconds) {
    execute("pass", Long.toString(Math.round(seconds * 1000)));
  }

  /** Fails if a result has differed since the last call. */
  void assertNoDifference() {
    int count = differences.size();
    String first = String.join("\n", differences.subList(0, Math.min(count, MAX_REPORTED)));
    differences.clear();
    assertEquals(0, count, "results differ:\n" + first + "\n");
  }

  /** Returns the texts below a directory by their relative paths. */
  static Map<String, String> files(Path directory) throws IOException {
    var files = new TreeMap<String, String>();
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path file : tree.filter(Files::isRegularFile).toList()) {
        files.put(
            directory.relativize(file).toString(),
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
      }
    }
    return files;
  }

  private String executeInNode(String request) {
    try {
      node.outputWriter(StandardCharsets.UTF_8).append(request).append('\n').flush();
      String response = node.inputReader(StandardCharsets.UTF_8).readLine();
      return response == null ? fail("Node.js has exited") : (String) Json.parseWhole(response);
    } catch (IOException exited) {
      throw new UncheckedIOException(exited);
    }
  }

  private static String firstDifference(String expected, String actual) {
    int at = Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
    long line = 1 + expected.substring(0, at).chars().filter(next -> next == '\n').count();
    return "line %d\n  JVM:        %s\n  JavaScript: %s"
        .formatted(
            line,
            excerpt(expected, at),
            actual.startsWith("throws ") ? actual : excerpt(actual, at));
  }

  /** Returns the part of a line around a position. */
  private static String excerpt(String text, int at) {
    int start = Math.max(text.lastIndexOf('\n', at - 1) + 1, at - CONTEXT_LENGTH);
    return text.substring(start, Math.min(text.length(), at + CONTEXT_LENGTH))
        .lines()
        .findFirst()
        .orElse("");
  }

  @Override
  public void close() {
    node.destroy();
  }
}
