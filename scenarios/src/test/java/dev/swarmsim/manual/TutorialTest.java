package dev.swarmsim.manual;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.cli.Main;
import dev.swarmsim.simulator.report.WebFiles;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows a page as its reader would, with a new process for each command: runs the {@code console}
 * blocks and compares their output, saves the {@code yaml} block, and applies the {@code diff}
 * block. The only changes are that searches get time for a busy machine, and that the live cluster
 * gets free ports.
 */
@Tag("slow")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TutorialTest {
  private static final Pattern BLOCK = Pattern.compile("(?s)```(console|yaml|diff)\n(.*?)```");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
  private static final Pattern PAGE = Pattern.compile("http://(127\\.0\\.0\\.1:\\d+)/");
  private static final Path EXAMPLES = Path.of("../docs/examples");
  private static final String GAP = "...";

  @TempDir private Path directory;
  private final List<Process> processes = new ArrayList<>();
  private String controlPort = "";
  private boolean startsWebsite;

  @AfterEach
  void stopProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Tag("every-sample")
  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/start/tutorial.md"})
  void firstPagesPrintWhatTheyShow(String page) throws IOException {
    commandsPrintWhatThePageShows(page);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/guides/debugging.md",
        "docs/guides/compare.md",
        "docs/guides/replay.md",
        "docs/guides/recover.md",
        "docs/guides/charts.md",
        "docs/guides/your-cluster.md"
      })
  void commandsPrintWhatThePageShows(String page) throws IOException {
    Path examples = Files.createDirectories(directory.resolve("docs/examples"));
    for (String file :
        List.of(
            "slow-failover.yaml",
            "shop.swarm",
            "shop.cluster",
            "shop-manifests.yaml",
            "shop-stack.yml",
            "shop-events.txt")) {
      Files.copy(EXAMPLES.resolve(file), examples.resolve(file));
    }
    Path edited = directory.resolve("outage.yaml");

    for (MatchResult block :
        BLOCK.matcher(Files.readString(Path.of("..", page))).results().toList()) {
      List<String> lines = block.group(2).lines().toList();
      switch (block.group(1)) {
        case "yaml" -> edited = Files.write(directory.resolve("first.yaml"), lines);
        case "diff" -> {
          String old = lines.getFirst().substring(1);
          Path file =
              Files.readString(edited).contains(old) ? edited : examples.resolve("shop-stack.yml");
          String added =
              String.join("\n", lines.subList(1, lines.size())).replaceAll("(?m)^\\+", "");
          Files.writeString(file, Files.readString(file).replace(old, added));
        }
        default -> {
          for (String transcript : block.group(2).split("(?m)^(?=\\$ )", -1)) {
            String command = transcript.lines().findFirst().orElseThrow();
            String output = run(command);
            if (Boolean.getBoolean("golden.rewrite")) {
              transcript = rewrite(Path.of("..", page), transcript, output);
            }
            compare(transcript.lines().toList(), output);
          }
        }
      }
    }
    assertFalse(processes.isEmpty(), page + " has no command");
  }

  @Test
  void sweepFindsTheBugOfItsGuide() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v kubectl").start().waitFor() == 0,
        "kubectl is not installed");
    Path copy = Files.createDirectories(directory.resolve("docs/examples/sweep"));
    for (String file : List.of("shop.yaml", "install.sh")) {
      Files.copy(EXAMPLES.resolve("sweep").resolve(file), copy.resolve(file));
    }
    assertTrue(
        Files.readString(Path.of("../docs/guides/sweep.md"))
            .contains(Files.readString(copy.resolve("install.sh"))));
    commandsPrintWhatThePageShows("docs/guides/sweep.md");
  }

  @Test
  void tutorialWorksAfterThePagesMainButton() throws IOException {
    assumeFalse(Boolean.getBoolean("golden.rewrite"), "another test rewrites this page");
    startsWebsite = true;
    commandsPrintWhatThePageShows("docs/start/tutorial.md");
  }

  /** Runs the commands of the button "Start a website". */
  private void startWebsite(boolean kubernetes) throws IOException {
    String module =
        WebFiles.text(kubernetes ? "orchestrators/kubernetes.js" : "orchestrators/swarm.js");
    String create =
        Pattern.compile("CREATE = \"(.*)\"")
            .matcher(module)
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    if (kubernetes) {
      check(List.of("$ ./swarmsim kubectl " + create, "... created"));
      check(
          List.of(
              "$ ./swarmsim kubectl expose deployment site --port 80 --type NodePort",
              "... exposed"));
    } else {
      check(List.of("$ ./swarmsim docker " + create, GAP, "... converged"));
    }
  }

  /** Runs the command in the first line, whose output must match the other lines. */
  private void check(List<String> transcript) throws IOException {
    compare(transcript, run(transcript.getFirst()));
  }

  /**
   * Gives each outdated line of a transcript the hashes, times and counts of the next line of the
   * output that differs only in those. Any other difference needs a reader, so it still fails.
   */
  private static String rewrite(Path page, String transcript, String output) throws IOException {
    var lines = new ArrayList<>(transcript.lines().toList());
    List<String> rest = output.lines().toList();
    for (int i = 1; i < lines.size(); i++) {
      int found = rest.indexOf(lines.get(i));
      if (found < 0) {
        found = rest.stream().map(TutorialTest::form).toList().indexOf(form(lines.get(i)));
      }
      if (found >= 0) {
        lines.set(i, rest.get(found));
        rest = rest.subList(found + 1, rest.size());
      }
    }
    String rewritten = String.join("\n", lines) + "\n";
    Files.writeString(page, Files.readString(page).replace(transcript, rewritten));
    return rewritten;
  }

  private static String form(String line) {
    return line.replaceAll("[0-9a-f]{16}|[\\d,]+ events|\\d+:\\d\\d\\.\\d+|[\\d.]+ m?s\\b", "#")
        .replaceAll(" +", " ");
  }

  private String run(String command) throws IOException {
    List<String> words =
        WORD.matcher(command.substring("$ ./swarmsim ".length()))
            .results()
            .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
            .toList();
    boolean serves = words.getFirst().equals("serve");
    BufferedReader reader = start(words).inputReader(StandardCharsets.UTF_8);
    var output = new StringBuilder();
    for (String line = reader.readLine(); line != null; line = reader.readLine()) {
      // Such warnings come from the tests' class path, not from the program.
      if (!line.startsWith("SLF4J")) {
        output.append(line.stripTrailing()).append('\n');
      }
      if (serves && line.contains("Ctrl-C")) {
        break;
      }
    }
    Matcher page = PAGE.matcher(output);
    if (serves && page.find()) {
      controlPort = page.group(1);
      if (startsWebsite) {
        startWebsite(words.contains("kubernetes"));
      }
    }

    return output.toString();
  }

  private static void compare(List<String> transcript, String output) {
    assertTrue(
        pattern(transcript.subList(1, transcript.size())).matcher(output).matches(),
        () ->
            "the page shows\n%s\nbut the output is\n%s"
                .formatted(String.join("\n", transcript), output));
  }

  /** A gap stands for any lines if it is alone in its line, and otherwise for any text. */
  private static Pattern pattern(List<String> lines) {
    var regex = new StringBuilder();
    for (String line : lines) {
      regex.append(
          line.equals(GAP)
              ? "(?s:.*\n)?"
              : Stream.of(line.split(Pattern.quote(GAP), -1))
                  .map(Pattern::quote)
                  .collect(Collectors.joining(".*", "", "\n")));
    }
    return Pattern.compile(regex.toString());
  }

  private Process start(List<String> words) throws IOException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> Path.of(entry).toAbsolutePath().toString())
            .collect(Collectors.joining(File.pathSeparator));
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + directory,
                "-Dswarmsim.command=./swarmsim",
                "-cp",
                classPath,
                Main.class.getName(),
                words.getFirst()));
    switch (words.getFirst()) {
      case "serve" -> {
        command.addAll(List.of("--port", "0", "--control-port", "0"));
        if (words.contains("kubernetes") || words.contains("first.yaml")) {
          command.addAll(List.of("--api-port", "0"));
        }
      }
      case "docker", "kubectl", "fault", "live" ->
          command.addAll(List.of("--control", controlPort));
      case "shrink", "cause" -> command.addAll(List.of("--wall", "10m"));
      default -> {}
    }
    command.addAll(words.subList(1, words.size()));
    var builder =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
    builder.environment().clear();
    Process process = builder.start();
    processes.add(process);
    process.getOutputStream().close();
    return process;
  }
}
