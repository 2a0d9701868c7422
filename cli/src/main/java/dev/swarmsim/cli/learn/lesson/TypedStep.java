package dev.swarmsim.cli.learn.lesson;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates what a learner types into a scenario step: {@code docker node ls}, {@code w1 docker
 * ps}, {@code crash m2 m3}, {@code partition m1 | m2 m3}, or a step in braces.
 */
final class TypedStep {
  private static final Pattern DOCKER =
      Pattern.compile("(?:([\\w.-]+)\\s+(?:\\$\\s+)?)?docker\\s+(.+)");

  private TypedStep() {}

  /**
   * @param node where a docker command runs unless the line names a node
   */
  static String yaml(String line, String node) {
    Matcher docker = DOCKER.matcher(line);
    if (docker.matches()) {
      return "{on: %s, docker: '%s'}"
          .formatted(
              Objects.requireNonNullElse(docker.group(1), node),
              docker.group(2).replace("'", "''"));
    }
    if (line.startsWith("{")) {
      return line;
    }
    String[] words = line.split("\\s+", 2);
    String targets = words.length == 1 ? "" : words[1];
    return "{%s: %s}"
        .formatted(
            words[0],
            oneOrList(
                Stream.of(targets.split("\\|", -1))
                    .map(group -> oneOrList(List.of(group.strip().split("[\\s,]+", -1))))
                    .toList()));
  }

  private static String oneOrList(List<String> items) {
    return items.size() == 1 ? items.getFirst() : "[" + String.join(", ", items) + "]";
  }
}
