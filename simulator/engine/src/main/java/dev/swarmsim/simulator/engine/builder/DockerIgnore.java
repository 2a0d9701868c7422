package dev.swarmsim.simulator.engine.builder;

import java.util.List;

/** The rules of a {@code .dockerignore} file. The last rule that matches a path decides. */
public final class DockerIgnore {
  /** The file's path in a build context. */
  public static final String PATH = "/.dockerignore";

  private record IgnoreRule(PathPattern pattern, boolean excludes) {}

  private final List<IgnoreRule> rules;

  public DockerIgnore(String text) {
    this.rules =
        text.replace("\uFEFF", "")
            .lines()
            .filter(line -> !line.startsWith("#") && !line.isBlank())
            .map(String::strip)
            .map(line ->
                line.startsWith("!")
                    ? new IgnoreRule(new PathPattern(line.substring(1).strip()), false)
                    : new IgnoreRule(new PathPattern(line), true))
            .toList()
            .reversed();
  }

  /** Returns whether a path is left out of the context. */
  public boolean excludes(String path) {
    return rules.stream()
        .filter(rule -> rule.pattern().match(path).isPresent())
        .findFirst()
        .map(IgnoreRule::excludes)
        .orElse(false);
  }
}
