package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.engine.EngineException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the instructions of a Dockerfile. */
final class Dockerfile {
  private static final int MAX_INSTRUCTIONS = 500;
  private static final int MAX_LINE = 65_535;
  private static final Pattern DIRECTIVE =
      Pattern.compile("(?i)#\\s*(syntax|escape|check)\\s*=\\s*(\\S+)");

  private Dockerfile() {}

  /**
   * Returns the instructions that a build runs: up to the end of its target, then its labels.
   *
   * @throws EngineException if the file is missing or malformed
   */
  static List<Instruction> read(BuildRequest request) {
    List<Instruction> all = parse(text(request));
    if (all.isEmpty()) {
      throw invalid("failed to parse Dockerfile: file with no instructions");
    }
    if (all.stream()
        .map(Instruction::keyword)
        .filter(keyword -> keyword != Instruction.Keyword.ARG)
        .findFirst()
        .filter(Instruction.Keyword.FROM::equals)
        .isEmpty()) {
      throw invalid("no build stage in current context");
    }
    var steps = new ArrayList<>(request.target().isEmpty() ? all : upTo(request.target(), all));
    request
        .labels()
        .forEach((key, value) ->
            steps.add(
                new Instruction(
                    Instruction.Keyword.LABEL,
                    "LABEL " + key + "=" + value,
                    new TreeMap<>(),
                    quoted(key) + "=" + quoted(value),
                    '\\',
                    List.of())));
    checkCount(steps);
    return steps;
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  private static String text(BuildRequest request) {
    String name = request.dockerfile();
    String text =
        request
            .context()
            .getOrDefault(
                FileTrees.resolve("/", name),
                name.equals("Dockerfile") ? request.context().get("/dockerfile") : null);
    if (text == null) {
      throw new EngineException(500, "Cannot locate specified Dockerfile: " + name);
    }
    if (text.isEmpty()) {
      throw invalid("the Dockerfile (%s) cannot be empty".formatted(name));
    }
    if (FileContent.isOmitted(text)) {
      throw invalid("the Dockerfile (%s) is larger than 1 MiB, swarmsim's limit".formatted(name));
    }
    // Docker passes over bytes that are not UTF-8, such as a Latin-1 comment.
    String decoded = new String(FileContent.bytes(text), StandardCharsets.UTF_8);
    if (decoded.indexOf(0) >= 0) {
      throw invalid("the Dockerfile (%s) is binary or UTF-16; save it as UTF-8".formatted(name));
    }
    return decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
  }

  private static List<Instruction> upTo(String target, List<Instruction> all) {
    boolean reached = false;
    for (int i = 0; i < all.size(); i++) {
      if (all.get(i).keyword() == Instruction.Keyword.FROM) {
        if (reached) {
          return all.subList(0, i);
        }
        reached = all.get(i).stageName().equalsIgnoreCase(target);
      }
    }
    if (!reached) {
      throw invalid("failed to reach build target %s in Dockerfile".formatted(target));
    }
    return all;
  }

  private static List<Instruction> parse(String text) {
    List<String> lines = text.lines().toList();
    char escape = escape(lines);
    var instructions = new ArrayList<Instruction>();
    var joined = new StringBuilder();
    int first = 0;
    ListIterator<String> unread = lines.listIterator();
    while (unread.hasNext()) {
      String line = unread.next().stripTrailing();
      if (line.isEmpty() || line.stripLeading().startsWith("#")) {
        continue;
      }
      first = joined.isEmpty() ? unread.nextIndex() : first;
      boolean continues = line.charAt(line.length() - 1) == escape;
      joined.append(line, 0, line.length() - (continues ? 1 : 0));
      if (!continues) {
        instructions.add(instruction(first, joined.toString(), escape, unread));
        checkCount(instructions);
        joined.setLength(0);
      }
    }
    if (!joined.toString().isBlank()) {
      instructions.add(instruction(first, joined.toString(), escape, unread));
    }
    return instructions;
  }

  private static void checkCount(List<Instruction> instructions) {
    if (instructions.size() > MAX_INSTRUCTIONS) {
      throw invalid("the Dockerfile has more than 500 instructions, swarmsim's limit");
    }
  }

  private static Instruction instruction(
      int line, String text, char escape, Iterator<String> following) {
    if (text.length() > MAX_LINE) {
      throw invalid("dockerfile line greater than max allowed size of " + MAX_LINE);
    }
    try {
      return Instruction.parse(text, escape, following);
    } catch (BuildException malformed) {
      throw invalid("dockerfile parse error line " + line + ": " + malformed.getMessage());
    }
  }

  /** Returns the frontend that {@code # syntax=} names, unless it is Docker's own. */
  static Optional<String> otherFrontend(BuildRequest request) {
    return directive(text(request).lines().toList(), "syntax")
        .filter(name -> !name.matches("(docker\\.io/)?docker/dockerfile(-upstream)?([:@].*)?"));
  }

  private static Optional<String> directive(List<String> lines, String name) {
    return lines.stream()
        .map(line -> DIRECTIVE.matcher(line.stripTrailing()))
        .takeWhile(Matcher::matches)
        .filter(directive -> directive.group(1).equalsIgnoreCase(name))
        .map(directive -> directive.group(2))
        .findFirst();
  }

  private static char escape(List<String> lines) {
    String token = directive(lines, "escape").orElse("\\");
    if (!token.equals("\\") && !token.equals("`")) {
      throw invalid(
          "failed to parse Dockerfile: invalid escape token '%s' does not match ` or \\"
              .formatted(token));
    }
    return token.charAt(0);
  }

  private static EngineException invalid(String message) {
    return new EngineException(400, message);
  }
}
