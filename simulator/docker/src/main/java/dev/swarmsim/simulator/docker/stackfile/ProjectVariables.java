package dev.swarmsim.simulator.docker.stackfile;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Variables by the rules of Compose (compose-go, {@code template} and {@code dotenv}). Unlike in
 * {@link Interpolation}, operators need braces and nest, and the values of a file may be quoted.
 */
record ProjectVariables(Map<String, String> values, Consumer<String> log) {
  private static final int MAX_CHARACTERS = 1 << 17;
  private static final Pattern DOLLAR =
      Pattern.compile("\\$(?:\\$|([_a-zA-Z]\\w*)|\\{([_a-zA-Z]\\w*)(}|:?[-+?])|\\{)");
  private static final Pattern LINE =
      Pattern.compile(
          "(?:export +)?([\\w.-]+) *(?:[=:] *(?:'([^']*)'|\"([^\"\\\\]*)\"|([^'\"].*?|))(?:"
              + " +#.*)?)?");

  /** Substitutes the variables in a text; errors name it as {@code where}. */
  String substitute(String text, String where) {
    Matcher dollar = DOLLAR.matcher(text);
    var result = new StringBuilder();
    int end = 0;
    while (dollar.find(end)) {
      result.append(text, end, dollar.start());
      String name = dollar.group(1) != null ? dollar.group(1) : dollar.group(2);
      String operator = dollar.group(3) == null ? "}" : dollar.group(3);
      end = dollar.end();
      for (int open = operator.equals("}") ? 0 : 1;
          open > 0 || dollar.group().equals("${");
          end++) {
        if (end == text.length() || open > 50) {
          throw new IllegalArgumentException(
              "invalid interpolation format for %s.\nYou may need to escape any $ with another $.\n%s"
                  .formatted(where, text));
        }
        open += text.charAt(end) == '{' ? 1 : text.charAt(end) == '}' ? -1 : 0;
      }
      String operand = text.substring(dollar.end(), Math.max(dollar.end(), end - 1));
      result.append(name == null ? "$" : expand(name, operator, operand, where));
      if (result.length() > MAX_CHARACTERS) {
        throw new UnsupportedOperationException("a value of more than 128 KiB in " + where);
      }
    }
    return result + text.substring(end);
  }

  private String expand(String name, String operator, String operand, String where) {
    String value = values.getOrDefault(name, "");
    boolean set = operator.startsWith(":") ? !value.isEmpty() : values.containsKey(name);
    if (!set && operator.endsWith("?")) {
      throw new IllegalArgumentException(
          "error while interpolating %s: required variable %s is missing a value: %s"
              .formatted(where, name, operand));
    } else if (!set && operator.equals("}")) {
      log.accept("The \"" + name + "\" variable is not set. Defaulting to a blank string.");
    }
    return operator.endsWith(set ? "+" : "-") ? substitute(operand, where) : value;
  }

  /** Parses {@code .env} or an {@code env_file}. */
  Map<String, String> parse(String path, String text) {
    var known = new ProjectVariables(new TreeMap<>(values), log);
    var found = new TreeMap<String, String>();
    for (String content : text.lines().map(String::strip).toList()) {
      Matcher line = LINE.matcher(content);
      if (line.matches()) {
        String plain = line.group(3) != null ? line.group(3) : line.group(4);
        String value = plain != null ? known.substitute(plain, path) : line.group(2);
        found.compute(line.group(1), (name, _) -> value == null ? values.get(name) : value);
        known.values().computeIfAbsent(line.group(1), found::get);
      } else if (!content.isEmpty() && !content.startsWith("#")) {
        throw new UnsupportedOperationException("the line %s in %s".formatted(content, path));
      }
    }
    return found;
  }
}
