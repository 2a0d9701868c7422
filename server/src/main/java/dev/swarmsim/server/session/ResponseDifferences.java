package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Collects the responses of a replay that differ from the recording.
 *
 * <p>While the events are equal, every response must be equal. After the world has diverged, most
 * bodies have other times and ids, so only responses with another status are listed and the rest
 * are counted.
 */
final class ResponseDifferences {
  private static final int MAX_TEXT = 200;

  private final List<String> differences = new ArrayList<>();

  /** Pending requests by number. */
  private final TreeMap<Long, Exchange> open = new TreeMap<>();

  /** The number of differences about writes, which come first in a world that has diverged. */
  private int aboutWrites;

  private long compared;
  private long otherTexts;

  void submitted(Exchange recorded) {
    if (recorded.response().isPresent()) {
      open.put(recorded.call().number(), recorded);
    }
  }

  void responded(Exchange recorded, HttpResponse response, WorldStage stage, boolean diverged) {
    if (recorded.response().isEmpty()) {
      return;
    }
    open.remove(recorded.call().number());
    compared++;
    SessionLine.Response expected = recorded.response().get();
    ResponseDigest now = ResponseDigest.of(response);
    if (now.equals(expected.digest()) && (diverged || stage.nowNanos() == expected.atNanos())) {
      return;
    }
    if (diverged && now.status() == expected.digest().status()) {
      otherTexts++;
      return;
    }
    boolean writes = !recorded.call().request().method().equals("GET");
    differences.add(
        diverged && writes ? aboutWrites++ : differences.size(),
        "%s\n  recorded:  %s %s\n  now:       %s %s"
            .formatted(
                request(recorded, stage),
                VirtualTimes.clock(expected.atNanos() - stage.beganNanos()),
                expected.digest().text(),
                VirtualTimes.clock(stage.nowNanos() - stage.beganNanos()),
                now.text() + beginning(response)));
  }

  void noted(Exchange recorded, String difference, WorldStage stage) {
    differences.add(aboutWrites++, request(recorded, stage) + "\n  " + difference);
  }

  void streamed(Exchange recorded, ResponseDigest expected, ResponseDigest now, WorldStage stage) {
    differences.add(
        "%s: streamed body\n  recorded:  %s\n  now:       %s"
            .formatted(request(recorded, stage), expected.text(), now.text()));
  }

  /** Returns the start of a body. The recording has only its length and hash. */
  private static String beginning(HttpResponse response) {
    return response instanceof HttpResponse.Complete whole && !whole.body().isEmpty()
        ? ": "
            + whole.body().strip().substring(0, Math.min(MAX_TEXT, whole.body().strip().length()))
        : "";
  }

  private static String request(Exchange recorded, WorldStage stage) {
    SessionLine.Call call = recorded.call();
    return "call %d, %s %s at %s, received at %s"
        .formatted(
            call.number(),
            call.request().method(),
            call.request().path(),
            call.endpoint(),
            VirtualTimes.clock(call.mark().atNanos() - stage.beganNanos()));
  }

  /** Returns whether any response differs. */
  boolean any() {
    return otherTexts > 0 || !differences.isEmpty();
  }

  /** Returns the number of compared responses. */
  long compared() {
    return compared;
  }

  /** Returns the number of responses with the recorded status but another body. */
  long otherTexts() {
    return otherTexts;
  }

  /** Returns the differences. */
  List<String> lines() {
    return differences;
  }

  /** Returns the differences, followed by the requests that got no response. */
  List<String> linesAtTheEnd(WorldStage stage) {
    var all = new ArrayList<>(differences);
    open.forEach((_, recorded) -> {
      SessionLine.Response expected = recorded.response().orElseThrow();
      all.add(
          "%s\n  recorded:  %s %s\n  now:       no response by %s"
              .formatted(
                  request(recorded, stage),
                  VirtualTimes.clock(expected.atNanos() - stage.beganNanos()),
                  expected.digest().text(),
                  VirtualTimes.clock(stage.nowNanos() - stage.beganNanos())));
    });
    return all;
  }
}
