package dev.swarmsim.server.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table of operations by method and path. */
final class Routes {
  private record Route(
      String method, String template, Pattern path, RouteHandler operation, boolean simulated) {
    private String signature() {
      return method + " " + template;
    }
  }

  /**
   * The result of a route lookup.
   *
   * @param argument the path parameter; empty if the route has none
   */
  record Match(RouteHandler operation, String argument) {}

  private final List<Route> routes = new ArrayList<>();

  /**
   * Adds an operation.
   *
   * @param path uses {@code {}} for a name or id, which may contain slashes
   */
  Routes add(String method, String path, RouteHandler operation) {
    return add(method, path, operation, true);
  }

  /** Adds an operation that always responds that it is not simulated. */
  Routes addUnsimulated(String method, String path, RouteHandler refusal) {
    return add(method, path, refusal, false);
  }

  private Routes add(String method, String path, RouteHandler operation, boolean simulated) {
    String[] parts = path.split("\\{\\}", -1);
    String pattern = Pattern.quote(parts[0]);
    if (parts.length == 2) {
      pattern += "(.+)" + Pattern.quote(parts[1]);
    }
    routes.add(new Route(method, path, Pattern.compile(pattern), operation, simulated));
    return this;
  }

  /**
   * Returns the routes, such as {@code GET /nodes/{}}, in matching order.
   *
   * @param simulated whether to list the simulated operations or the rejected ones
   */
  List<String> templates(boolean simulated) {
    return routes.stream()
        .filter(route -> route.simulated() == simulated)
        .map(Route::signature)
        .toList();
  }

  /** Returns the first matching route. */
  Optional<Match> find(String method, String path) {
    for (Route route : routes) {
      Matcher matcher = route.path().matcher(path);
      if (route.method().equals(method) && matcher.matches()) {
        return Optional.of(
            new Match(route.operation(), matcher.groupCount() == 1 ? matcher.group(1) : ""));
      }
    }
    return Optional.empty();
  }
}
