package dev.swarmsim.browser.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.lessons.page.LiveSite;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends a page's requests to a session on the JVM. The real clock moves only when a test says so.
 */
public final class PageStandIn {
  private static final int MAX_TURNS = 100_000;

  record Answered(int status, String text) {
    Map<?, ?> json() {
      assertEquals(200, status, text);
      return (Map<?, ?>) Json.parse(text);
    }
  }

  private final WorkerSession session;
  private long realNanos;
  private String branch = "1";

  PageStandIn() throws ScenarioException {
    session = new WorkerSession(LiveSite.MAIN, () -> realNanos);
  }

  /** Returns the JSON of a request such as {@code POST skip?for=1s}. */
  public static String request(String line, String branch, String body) {
    String[] words = line.split("[ ?&]", -1);
    var query = new TreeMap<>(Map.of("branch", branch));
    for (int i = 2; i < words.length; i++) {
      String[] pair = words[i].split("=", 2);
      query.put(pair[0], pair[1]);
    }
    return Json.compact(
        Map.of("method", words[0], "path", "/" + words[1], "query", query, "body", body));
  }

  /** Sends a request to the branch in view. */
  CompletableFuture<Answered> start(String line, String body) {
    return start(request(line, branch, body));
  }

  CompletableFuture<Answered> start(String json) {
    var response = new CompletableFuture<Answered>();
    session.request(json, (status, text) -> response.complete(new Answered(status, text)));
    passMillis(0);
    return response;
  }

  /** Sends a request that needs no real time. */
  Answered send(String line, String body) {
    return start(line, body).resultNow();
  }

  Answered send(String line) {
    return send(line, "");
  }

  /** Sends a request that starts a branch, and puts that in view. */
  void open(String line, String body) {
    branch = send(line, body).json().get("id").toString();
  }

  Object state(String field) {
    return send("GET stage").json().get(field);
  }

  void passMillis(long millis) {
    realNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    for (int turns = 0; session.turn() == 0; turns++) {
      assertTrue(turns < MAX_TURNS, "the session never rests");
    }
  }
}
