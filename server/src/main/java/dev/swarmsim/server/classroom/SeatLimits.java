package dev.swarmsim.server.classroom;

import dev.swarmsim.server.control.SimulationControlApi;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Limits that are checked before a request enters a seat's world. */
final class SeatLimits {
  static final int MAX_MACHINES = 50;
  static final int MAX_SPEED = 100;
  static final int MAX_WORLDS = 3;
  static final int MAX_RUNNING_COMMANDS = 16;
  static final int MAX_BODY_BYTES = 64 << 10;
  private static final int MAX_SKIP_SECONDS = 600;

  /** The routes that form or replay a world, which takes much processor time. */
  private static final Set<String> NEW_WORLD_PATHS =
      Set.of("/reset", "/branches", "/lessons", "/lesson/undo", "/lesson/retry", "/lesson/back");

  private SeatLimits() {}

  static boolean createsWorld(HttpRequest request) {
    return request.method().equals("POST") && NEW_WORLD_PATHS.contains(request.path());
  }

  /** The terminal limits its lines by itself, since Ctrl-C must always reach it. */
  static boolean isCommand(String path) {
    return path.equals("/docker") || path.equals("/kubectl") || SimulationControlApi.isTool(path);
  }

  static boolean changesBranches(HttpRequest request) {
    return createsWorld(request) || request.method().equals("DELETE");
  }

  /** Rejects too high a speed, too long a skip, and moves that would pass a held question. */
  static void checkParameters(HttpRequest request) {
    for (String name : List.of("until", "moves")) {
      if (request.parameter(name).isPresent()) {
        throw new ClassroomException(400, "A seat does not take the parameter \"" + name + "\".");
      }
    }
    try {
      if (request.path().equals("/speed") && number(request, "to") > MAX_SPEED) {
        throw new ClassroomException(400, "The speed of a seat is at most " + MAX_SPEED + ".");
      }
      if (request.path().equals("/skip") && skippedSeconds(request) > MAX_SKIP_SECONDS) {
        throw new ClassroomException(
            400, "A seat skips at most " + MAX_SKIP_SECONDS + " s at a time.");
      }
    } catch (NumberFormatException | TextException malformed) {
      // The route reads the same value and reports the error.
    }
  }

  private static double skippedSeconds(HttpRequest request) throws TextException {
    Optional<String> duration = request.parameter("for");
    return duration.isPresent()
        ? Durations.parse(duration.get()) / 1e9
        : number(request, "seconds");
  }

  private static double number(HttpRequest request, String name) {
    return Double.parseDouble(request.parameter(name).orElse("0"));
  }
}
