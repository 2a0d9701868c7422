package dev.swarmsim.cli.ci;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the file from which helm has rendered an object. helm's comment, such as {@code
 * shop/charts/cache/templates/pod.yaml}, has the names of charts and not their directories, so this
 * reads each {@code Chart.yaml} of the repository. If several charts fit, none is chosen.
 */
public final class HelmCharts {
  static final String DESCRIPTOR = "Chart.yaml";

  /** A search that ends early cannot know that a chart is the only one of its name. */
  private static final int MAX_DIRECTORIES = 200_000;

  private static final Set<String> SKIPPED = Set.of(".git", "node_modules");

  /** helm's convention cuts the label {@code helm.sh/chart} to this length. */
  private static final int MAX_LABEL_LENGTH = 63;

  private record Chart(Path directory, String text, Tree fields) {
    static Optional<Chart> read(Path directory) {
      try {
        String text = FileLimit.COMMAND_INPUT.readText(directory.resolve(DESCRIPTOR));
        return ManifestYaml.read(text) instanceof Tree fields
            ? Optional.of(new Chart(directory.normalize(), text, fields))
            : Optional.empty();
      } catch (IOException | IllegalArgumentException unreadable) {
        // helm cannot have rendered this chart.
        return Optional.empty();
      }
    }

    String name() {
      return fields.text("name");
    }

    /** Returns whether an object's label names another version of this chart. */
    boolean isContradictedBy(String label) {
      String version = fields.text("version");
      String own = (name() + "-" + version).replace('+', '_');
      return !version.isEmpty()
          && label.matches(Pattern.quote(name()) + "-v?\\d+\\..*")
          && own.length() <= MAX_LABEL_LENGTH
          && !label.equals(own);
    }
  }

  private final Path root;
  private final Map<List<String>, Optional<FileLine>> templates = new HashMap<>();

  /** Null until the first search. */
  private List<Chart> charts;

  public HelmCharts(Checkout checkout) {
    this.root = checkout.searchRoot();
  }

  /**
   * Returns the file of a template. For a dependency that is packed, that is its entry in the
   * {@code Chart.yaml} that requires it.
   *
   * @param template the path in helm's comment
   * @param label the object's label {@code helm.sh/chart}, or an empty string
   */
  public Optional<FileLine> template(String template, String label) {
    return templates.computeIfAbsent(List.of(template, label), _ -> search(template, label));
  }

  /** Returns the {@code Chart.yaml} of the only chart that has a template. */
  public Optional<FileLine> descriptor(String template) {
    List<String> parts = List.of(template.split("/", -1));
    List<Chart> fitting =
        named(parts.getFirst()).stream()
            .filter(chart -> below(chart, parts.subList(1, parts.size()), "").isPresent())
            .toList();
    return fitting.size() == 1
        ? Optional.of(new FileLine(fitting.getFirst().directory().resolve(DESCRIPTOR), 0))
        : Optional.empty();
  }

  private Optional<FileLine> search(String template, String label) {
    List<String> parts = List.of(template.split("/", -1));
    var found = new LinkedHashSet<FileLine>();
    for (Chart chart : named(parts.getFirst())) {
      below(chart, parts.subList(1, parts.size()), label).ifPresent(found::add);
    }
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  private Optional<FileLine> below(Chart chart, List<String> parts, String label) {
    if (parts.contains("..")) {
      return Optional.empty();
    }
    if (parts.size() < 3 || !parts.getFirst().equals("charts")) {
      return chart.isContradictedBy(label)
          ? Optional.empty()
          : FileLine.of(chart.directory() + "/" + String.join("/", parts), 1);
    }
    String alias = parts.get(1);
    Optional<Tree> dependency =
        chart.fields().trees("dependencies").stream()
            .filter(one -> one.text("alias", one.text("name")).equals(alias))
            .findFirst();
    Optional<FileLine> unpacked =
        subchart(chart, dependency.orElse(Tree.of("name", alias)))
            .flatMap(sub -> below(sub, parts.subList(2, parts.size()), label));
    return unpacked.isPresent() || dependency.isEmpty()
        ? unpacked
        : Optional.of(new FileLine(chart.directory().resolve(DESCRIPTOR), lineOf(chart, alias)));
  }

  private Optional<Chart> subchart(Chart parent, Tree dependency) {
    String repository = dependency.text("repository");
    if (repository.startsWith("file://")) {
      var named = new File(repository.substring("file://".length()));
      Path directory = parent.directory().resolve(named.toPath()).normalize();
      return named(dependency.text("name")).stream()
          .filter(one -> one.directory().equals(directory))
          .findFirst();
    }
    return named(dependency.text("name")).stream()
        .filter(one -> parent.directory().resolve("charts").equals(one.directory().getParent()))
        .findFirst();
  }

  private static long lineOf(Chart chart, String dependency) {
    var entry =
        Pattern.compile(
            "[ -].*\\b(name|alias): *[\"']?" + Pattern.quote(dependency) + "(?![\\w-])");
    List<String> lines = chart.text().lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (entry.matcher(lines.get(i)).lookingAt()) {
        return i + 1L;
      }
    }
    return 1;
  }

  private List<Chart> named(String name) {
    if (charts == null) {
      charts = readAll();
    }
    return charts.stream().filter(chart -> chart.name().equals(name)).toList();
  }

  private List<Chart> readAll() {
    var all = new ArrayList<Chart>();
    var waiting = new ArrayDeque<>(List.of(root));
    for (int visited = 0; !waiting.isEmpty(); visited++) {
      if (visited + waiting.size() > MAX_DIRECTORIES) {
        return List.of();
      }
      Path directory = waiting.remove();
      if (Files.isRegularFile(directory.resolve(DESCRIPTOR))) {
        Chart.read(directory).ifPresent(all::add);
      }
      waiting.addAll(subdirectories(directory));
    }
    return List.copyOf(all);
  }

  private static List<Path> subdirectories(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS))
          .filter(entry -> !SKIPPED.contains(entry.getFileName().toString()))
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
