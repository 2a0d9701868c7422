package dev.swarmsim.server.classroom;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.reason.FactReason;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Summarizes a seat's swarm for the teacher's page. */
final class SeatOverview {
  /** A busy world must not delay the summary of all seats. */
  private static final long TIMEOUT_MILLIS = 1_000;

  private SeatOverview() {}

  static CompletableFuture<JsonObject> of(SeatSwarm swarm, String branch) {
    Optional<LiveWorld> live = swarm.world(branch).map(SessionWorld::live);
    if (live.isEmpty()) {
      return CompletableFuture.completedFuture(
          swarm
              .stopReason()
              .map(reason -> status("bad", "Stopped: " + reason))
              .orElseGet(
                  () -> status("none", swarm.isRestoring() ? "Being restored" : "Starting")));
    }
    return live.get()
        .enter(stage -> summary(live.get(), stage))
        .exceptionally(_ -> status("bad", "Stopped"))
        .completeOnTimeout(status("none", "Busy"), TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static JsonObject summary(LiveWorld live, WorldStage stage) {
    Quorum quorum = live.recorder().quorum();
    boolean reached = quorum.isReached();
    List<NodeView> nodes = stage.nodes();
    JsonObject json =
        status(quorum, stage.cluster().writeObstacle())
            .put("tasks", nodes.stream().mapToInt(node -> node.running().size()).sum())
            .put(
                "nodes",
                nodes.stream()
                    .map(node ->
                        new JsonObject()
                            .put("name", node.name())
                            .put("state", state(node, quorum, reached))
                            .build())
                    .toList());
    live.lesson()
        .ifPresent(play ->
            json.put("lesson", play.lesson().title())
                .put("phase", play.phase().name().toLowerCase(Locale.ROOT))
                .put("step", play.stepNumber())
                .put("steps", play.lesson().steps().size())
                .put("guesses", play.guesses())
                .put("rightGuesses", play.rightGuesses()));
    return json;
  }

  private static String state(NodeView node, Quorum quorum, boolean reached) {
    if (!node.up()) {
      return "down";
    }
    return reached && node.name().equals(quorum.leaderName()) ? "leader" : "up";
  }

  private static JsonObject status(Quorum quorum, Optional<FactReason> obstacle) {
    String managers = "%d of %d managers".formatted(quorum.reach().size(), quorum.voters().size());
    if (quorum.up().isEmpty()) {
      return status("bad", "No manager is running");
    }
    if (!quorum.isReached()) {
      return status("bad", "No quorum: " + managers);
    }
    if (obstacle.filter(FactReason::blocksDespiteQuorum).isPresent()) {
      return status("bad", "Writes fail: " + managers);
    }
    if (quorum.leader().isEmpty()) {
      return status("tight", "No leader yet: " + managers);
    }
    return status(
        quorum.reach().size() < quorum.voters().size() ? "tight" : "good", "Quorum: " + managers);
  }

  private static JsonObject status(String tone, String text) {
    return new JsonObject().put("tone", tone).put("status", text);
  }
}
