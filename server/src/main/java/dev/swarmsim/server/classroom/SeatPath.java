package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpRequest;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A URL path below {@code /seat/N}.
 *
 * @param rest the path within the seat; empty if the trailing slash is missing
 */
record SeatPath(int number, String rest) {
  private static final Pattern FORM = Pattern.compile("/seat/([0-9]{1,4})(|/.*)");

  static Optional<SeatPath> parse(String path) {
    Matcher matcher = FORM.matcher(path);
    return matcher.matches()
        ? Optional.of(new SeatPath(Integer.parseInt(matcher.group(1)), matcher.group(2)))
        : Optional.empty();
  }

  /**
   * Returns the request as the seat gets it: without the prefix, and without headers such as
   * cookies.
   */
  HttpRequest inner(HttpRequest request) {
    return new HttpRequest(request.method(), rest, request.query(), Map.of(), request.body());
  }
}
