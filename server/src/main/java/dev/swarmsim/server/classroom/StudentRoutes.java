package dev.swarmsim.server.classroom;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Routes of the students' port: the join page, {@code POST /join}, and the student's own seat at
 * {@code /seat/N/}. A cookie holds the seat's token.
 */
final class StudentRoutes {
  private static final int MAX_NAME_CHARACTERS = 30;

  /** How long a browser keeps its seat in a stored class: a semester. */
  private static final int STORED_SEAT_DAYS = 180;

  private final Classroom classroom;
  private final JoinAttempts attempts;
  private final String cookieAttributes;

  /** Differs between classes, because all ports of a host share their cookies. */
  private final String cookiePrefix;

  StudentRoutes(Classroom classroom, ClassStore store, boolean tls, LongSupplier clock) {
    this.attempts = new JoinAttempts(clock);
    this.classroom = classroom;
    this.cookiePrefix = "seat-" + store.secret("cookie").substring(0, 8) + "=";
    long seconds = TimeUnit.DAYS.toSeconds(store.directory().isPresent() ? STORED_SEAT_DAYS : 1);
    this.cookieAttributes =
        "; Path=/; Max-Age=" + seconds + "; HttpOnly; SameSite=Lax" + (tls ? "; Secure" : "");
  }

  CompletableFuture<HttpResponse> handle(HttpRequest request, InetAddress client) {
    requireSameOrigin(request);
    Optional<Seat> own = token(request).flatMap(classroom::seatWithToken);
    Optional<SeatPath> path = SeatPath.parse(request.path());
    if (path.isEmpty()) {
      return CompletableFuture.completedFuture(outsideSeat(request, own, client));
    }
    if (own.isPresent() && own.get().number() == path.get().number()) {
      return own.get().handleStudent(path.get().inner(request));
    }
    return CompletableFuture.completedFuture(
        switch (path.get().rest()) {
          case "" -> ClassroomPages.redirect("../");
          case "/" -> ClassroomPages.redirect("../../");
          default ->
              throw new ClassroomException(403, "This is not your seat. Reload the page to join.");
        });
  }

  private HttpResponse outsideSeat(HttpRequest request, Optional<Seat> own, InetAddress client) {
    if (request.method().equals("POST") && request.path().equals("/join")) {
      Seat seat = own.orElseGet(() -> attempts.attempt(client, () -> join(request.body())));
      return HttpResponse.json(200, Json.compact(Map.of("seat", seat.number())))
          .with(Map.of("Set-Cookie", cookiePrefix + seat.token() + cookieAttributes));
    }
    if (request.path().equals("/") && own.isPresent()) {
      return ClassroomPages.redirect("seat/" + own.get().number() + "/");
    }
    return ClassroomPages.at(request.path(), "join.html");
  }

  private Seat join(String body) {
    String expected = "The body must be JSON with \"code\" and optionally \"name\"";
    try {
      if (Json.parse(body) instanceof Map<?, ?> fields
          && fields.get("code") instanceof String code) {
        return classroom.join(code, fields.get("name") instanceof String name ? cleaned(name) : "");
      }
    } catch (JsonException malformed) {
      throw new ClassroomException(400, expected + ": " + malformed.getMessage());
    }
    throw new ClassroomException(400, expected + ".");
  }

  private static String cleaned(String name) {
    String line = name.replaceAll("[\\p{Cc}\\p{Z}]+", " ").strip();
    if (line.codePointCount(0, line.length()) > MAX_NAME_CHARACTERS) {
      throw new ClassroomException(
          400, "A name has at most " + MAX_NAME_CHARACTERS + " characters.");
    }
    return line;
  }

  private Optional<String> token(HttpRequest request) {
    return Arrays.stream(request.header("cookie").orElse("").split(";", -1))
        .map(String::strip)
        .filter(cookie -> cookie.startsWith(cookiePrefix))
        .map(cookie -> cookie.substring(cookiePrefix.length()))
        .findFirst();
  }

  private static void requireSameOrigin(HttpRequest request) {
    Optional<String> origin =
        request.header("origin").map(url -> url.replaceFirst("^https?://", ""));
    if (origin.isPresent() && !origin.equals(request.header("host"))) {
      throw new ClassroomException(
          403, "Requests from other sites are not allowed. A proxy must pass on the Host header.");
    }
  }
}
