package dev.swarmsim.server.client;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Takes the quorum away for a while, by cutting the links between managers. A crash would also stop
 * their containers, which is not a client's concern.
 *
 * <p>After a plain cut, the next election would decide by chance whether a failed write is
 * committed. So there is one method for each outcome.
 *
 * @param control the session's endpoint for steps
 */
public record QuorumOutage(LiveWorld world, HttpHandler control) {
  /**
   * Its virtual time: up to 20 s until a swarm's leader steps down, and 20 s until a request times
   * out.
   */
  public static final long NANOS = TimeUnit.SECONDS.toNanos(45);

  /**
   * Lets the followers receive the leader's entries, but not acknowledge them. A write to the
   * leader fails, and is committed after the outage.
   *
   * @return false if there is no leader with a follower
   */
  CompletableFuture<Boolean> blockAcknowledgements() {
    return world.enter(stage -> {
      List<String> leader = stage.facts().leader().stream().toList();
      List<String> followers =
          stage.view().liveMembers().stream().filter(node -> !leader.contains(node)).toList();
      return !leader.isEmpty()
          && !followers.isEmpty()
          && partition(List.of(leader, followers), ", one-way: in")
          && (followers.size() == 1 || separate(followers));
    });
  }

  /**
   * Separates all managers, and skips the time until the leader has stepped down. A write is then
   * rejected.
   *
   * @return false if there is only one manager
   */
  CompletableFuture<Boolean> removeLeader() {
    return world.enter(stage -> {
      long endNanos = stage.nowNanos() + NANOS;
      boolean separated = separate(stage.view().liveMembers());
      while (separated && stage.facts().leaders() > 0 && stage.nowNanos() < endNanos) {
        world.skip(TimeUnit.SECONDS.toNanos(4)).join();
      }
      return separated;
    });
  }

  private boolean separate(List<String> managers) {
    return managers.size() > 1 && partition(managers.stream().map(List::of).toList(), "");
  }

  /** On the world's thread, a step is complete when the call returns. */
  private boolean partition(List<List<String>> groups, String options) {
    String step =
        "{partition: %s, for: %s%s}"
            .formatted(Json.compact(groups), Durations.format(NANOS), options);
    return control
            .handle(new HttpRequest("POST", "/step", Map.of(), Map.of(), step))
            .resultNow()
            .status()
        == 200;
  }
}
