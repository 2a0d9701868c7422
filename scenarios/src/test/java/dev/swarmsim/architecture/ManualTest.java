package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's links resolve, and its examples do what it says. */
class ManualTest {
  private static final Pattern LINK = Pattern.compile("]\\(([\\w./-]*)(?:#([\\w-]+))?\\)");
  private static final Pattern FILE =
      Pattern.compile(
          "(?<![\\w/])(?:(?:scripts|\\.ci)/[\\w-]+(?:\\.\\w+)?|(?:scenarios|docs)/[\\w/-]+\\.(?:yaml|md))");

  @Test
  void linksAndPathsResolve() throws IOException {
    var broken = new ArrayList<String>();

    for (Path page : SourceTree.pages()) {
      String text = Files.readString(page);
      for (Matcher link = LINK.matcher(text); link.find(); ) {
        Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
        if (!Files.exists(target)
            || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
          broken.add(page.getFileName() + ": " + link.group());
        }
      }
      for (Matcher file = FILE.matcher(text); file.find(); ) {
        if (!Files.exists(SourceTree.root().resolve(file.group()))) {
          broken.add(page.getFileName() + ": " + file.group());
        }
      }
    }

    assertEquals(List.of(), broken);
  }

  @Test
  void failingExampleFails() throws IOException, ScenarioException {
    assertFalse(run("docs/examples/slow-failover.yaml").held());
  }

  @Test
  void readmeShowsTheCurrentRun() throws IOException, ScenarioException {
    String hash = run("scenarios/quorum-loss.yaml").traceHash();

    assertTrue(Files.readString(SourceTree.root().resolve("README.md")).contains(hash), hash);
  }

  @Test
  void everyPageIsAtMostTwoLinksFromTheIndex() throws IOException {
    Path docs = SourceTree.root().resolve("docs");
    var reached = new TreeSet<>(List.of(docs.resolve("README.md")));
    for (int step = 0; step < 2; step++) {
      for (Path page : List.copyOf(reached)) {
        LINK.matcher(Files.readString(page))
            .results()
            .filter(link -> link.group(1).endsWith(".md"))
            .forEach(link -> reached.add(page.resolveSibling(link.group(1)).normalize()));
      }
    }

    assertEquals(
        List.of(),
        SourceTree.pages().stream()
            .filter(page -> page.startsWith(docs) && !reached.contains(page))
            .toList());
  }

  @Test
  void figuresOfTheReadmeAreThoseOfTheBenchmarks() throws IOException {
    String readme = read("README.md");
    String measured =
        readme.substring(readme.indexOf("[Measured]"), readme.indexOf("## Documentation"));

    assertAllIn("docs/internals/benchmarks.md", matches("(\\d[\\d,.]*\\d)", measured));
  }

  @Test
  void examplesNameThisVersion() throws IOException {
    String version = matches("<version>(.*)</version>", read("pom.xml")).getFirst();
    var named = new TreeSet<String>();
    for (String page :
        List.of(
            "start/install.md",
            "guides/ci.md",
            "guides/junit.md",
            "guides/raft-library.md",
            "examples/cluster/kubernetes-job.yaml")) {
      named.addAll(
          matches(
              "(?:swarmsim(?:-raft)?[-_:]|testkit</artifactId>\\s*<version>)(\\d+\\.\\d+\\.\\d+)",
              read("docs/" + page)));
    }

    assertEquals(Set.of(version), named);
    assertAllIn("CHANGELOG.md", List.of("## " + version));
  }

  /** The differential test accepts a difference only if it finds these words on the page. */
  @Test
  void differencesThatTheDifferentialTestQuotesAreListed() throws IOException {
    var quotes = new ArrayList<String>();
    try (Stream<Path> scripts = Files.list(SourceTree.root().resolve("scripts/difftest/kinds"))) {
      for (Path script : scripts.filter(Files::isRegularFile).toList()) {
        quotes.addAll(matches("Listed\\(\\s*\"([^\"]+)\"", Files.readString(script)));
      }
    }

    assertAllIn("docs/reference/differences.md", quotes);
  }

  @Test
  void everyCommandHasAnExampleWhoseOptionsExist() throws IOException {
    String reference = read("docs/generated/commands.md");
    var withoutExample = new TreeSet<>(matches("(?m)^## (\\S+)", reference));
    var unknown = new ArrayList<String>();

    for (Path page : SourceTree.pages()) {
      // What follows "--", "docker" or "kubectl" belongs to that client, and "fault" has each
      // fault's
      // keys.
      for (String line :
          matches(
              "(?:\\./|`)swarmsim ([a-z][^`#|\\n]*)",
              page.getParent().endsWith("generated") ? "" : Files.readString(page))) {
        String command = line.split(" ", -1)[0];
        withoutExample.remove(command);
        int start = reference.indexOf("\n## " + command + "\n");
        if (start >= 0 && !Set.of("docker", "kubectl", "fault").contains(command)) {
          String section = reference.substring(start + 1).split("\n## ", -1)[0];
          matches(" (--[a-z][a-z-]*)", line.split(" -- ", -1)[0]).stream()
              .filter(option -> !section.contains(option))
              .forEach(option -> unknown.add(page.getFileName() + ": " + command + " " + option));
        }
      }
    }

    assertEquals(Set.of(), withoutExample);
    assertEquals(List.of(), unknown);
  }

  private static void assertAllIn(String page, List<String> texts) throws IOException {
    String whole = read(page).replaceAll("\\s+", " ");
    assertFalse(texts.isEmpty());
    assertEquals(
        List.of(),
        texts.stream().filter(text -> !whole.contains(text)).toList(),
        "missing in " + page);
  }

  private static List<String> matches(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }

  private static String read(String path) throws IOException {
    return Files.readString(SourceTree.root().resolve(path));
  }

  private static RunResult run(String file) throws IOException, ScenarioException {
    return ScenarioRunner.run(
        ScenarioRunner.reader().read(SourceTree.root().resolve(file)), RunOptions.DEFAULT);
  }

  private static List<String> anchors(Path page) throws IOException {
    return Files.readAllLines(page).stream()
        .filter(line -> line.startsWith("#"))
        .map(line ->
            line.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
        .toList();
  }
}
