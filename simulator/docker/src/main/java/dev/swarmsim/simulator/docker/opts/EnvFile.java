package dev.swarmsim.simulator.docker.opts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Parses the files of {@code --env-file} and {@code env_file}. */
public final class EnvFile {
  private EnvFile() {}

  /**
   * Returns the variables as {@code NAME=VALUE}. Quotes and trailing spaces are part of a value.
   *
   * @param path the file's name, for error messages
   * @param environment supplies the value of a bare name, which is dropped if there is none
   */
  public static List<String> parse(
      String path, String text, Function<String, Optional<String>> environment) {
    List<String> variables = new ArrayList<>();
    for (String line : text.lines().map(String::stripLeading).toList()) {
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String name = line.split("=", 2)[0];
      if (name.isEmpty()) {
        throw invalid(path, "no variable name on line '" + line + "'");
      }
      if (name.contains(" ") || name.contains("\t")) {
        throw invalid(path, "variable '" + name + "' contains whitespaces");
      }
      if (name.equals(line)) {
        environment.apply(name).ifPresent(value -> variables.add(name + "=" + value));
      } else {
        variables.add(line);
      }
    }
    return variables;
  }

  private static IllegalArgumentException invalid(String path, String reason) {
    return new IllegalArgumentException("invalid env file (" + path + "): " + reason);
  }
}
