package dev.swarmsim.server.client;

import dev.swarmsim.server.http.HttpRequest;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects requests by method and the end of the path, as in {@code POST /services/create}. */
record RequestPattern(String text, Pattern pattern) {
  /**
   * Parses a text in which {@code *} stands for any method, or any text within one part of the
   * path.
   */
  static RequestPattern of(String text) {
    String[] parts = text.strip().split(" +", -1);
    if (parts.length != 2 || !parts[0].matches("[A-Za-z]+|\\*") || !parts[1].startsWith("/")) {
      throw new IllegalArgumentException(
          "\"%s\" names no requests; write a method and the end of a path, such as \"POST /services/create\""
              .formatted(text));
    }
    return new RequestPattern(
        text, Pattern.compile(glob(parts[0].toUpperCase(Locale.ROOT)) + " .*" + glob(parts[1])));
  }

  private static String glob(String text) {
    return Stream.of(text.split("\\*+", -1))
        .map(Pattern::quote)
        .collect(Collectors.joining("[^/ ]*"));
  }

  static String line(HttpRequest request) {
    return request.method() + " " + request.path();
  }

  boolean includes(HttpRequest request) {
    return pattern.matcher(line(request)).matches();
  }
}
