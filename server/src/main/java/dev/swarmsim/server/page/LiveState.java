package dev.swarmsim.server.page;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.CutLink;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.NodeInspector;
import dev.swarmsim.simulator.run.cluster.StoredState;
import dev.swarmsim.simulator.run.inspect.RaftPage;
import dev.swarmsim.simulator.run.quorum.Quorum;
import dev.swarmsim.simulator.run.quorum.QuorumMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Current state of a live world as JSON, for {@code GET /state}. Build it on the world's thread.
 */
public final class LiveState {
  private static final int MAX_NODES = 200;

  private final LiveWorld world;
  private final WorldStage stage;
  private final WorldChange machines;
  private final SortedMap<String, RaftPage> members = new TreeMap<>();

  /** The cut links that a state lists. */
  public enum Links {
    ALL,
    /** Only those from or to a manager, whose number is linear in the size of the swarm. */
    OF_MANAGERS
  }

  private LiveState(LiveWorld world, WorldStage stage) {
    this.world = world;
    this.stage = stage;
    this.machines = stage.view().machines();
    var inspector = new NodeInspector(stage.view(), stage.beganNanos());
    for (String node : stage.names()) {
      stage.view().member(node).ifPresent(raft -> members.put(node, inspector.raft(node, raft)));
    }
  }

  /**
   * Returns the state as JSON.
   *
   * @param recording status line of the session's recording
   * @param command how swarmsim is invoked on this machine, for the commands that the page shows
   * @param links which of the cut links it lists
   */
  public static String json(
      LiveWorld world, WorldStage stage, String recording, String command, Links links) {
    return Json.compact(
        new LiveState(world, stage).state(recording, links).put("command", command).build());
  }

  private JsonObject state(String recording, Links links) {
    Quorum quorum = world.recorder().quorum();
    Optional<String> sourceManager = sourceManager(quorum);
    Optional<StoredState> store = sourceManager.flatMap(stage.cluster()::stored);
    var state =
        new JsonObject()
            .put("nanos", stage.nowNanos() - stage.beganNanos())
            .put("date", Rfc3339.text(stage.nowNanos()))
            .put("speed", plain(world.speed()))
            .put("behindMillis", world.behindNanos() / 1_000_000)
            .put("events", stage.recorded())
            .put("hash", stage.traceHash())
            .put("recording", recording)
            .put("breaches", breaches())
            .put("quorum", quorum(quorum))
            .put("writable", stage.facts().writable())
            .put("teller", sourceManager.orElse(""))
            .put("nodes", nodes(store))
            .put("moreNodes", Math.max(0, stage.names().size() - MAX_NODES))
            .put("cut", cut(links).stream().map(link -> List.of(link.from(), link.to())).toList())
            .put("story", world.log().lines());
    store.ifPresent(stored ->
        state
            .put("services", stored.workloads().stream().map(LiveState::workload).toList())
            .put("moreServices", stored.moreWorkloads())
            .put("tasks", stored.units().stream().map(this::unit).toList())
            .put("moreTasks", stored.moreUnits()));
    return state;
  }

  private static Map<String, Object> workload(StoredState.WorkloadEntry workload) {
    return new JsonObject()
        .put("name", workload.name())
        .put("image", workload.image())
        .put("mode", workload.mode())
        .put("wanted", workload.desired())
        .put("running", workload.running())
        .put("update", workload.update())
        .build();
  }

  private Map<String, Object> unit(StoredState.UnitEntry unit) {
    return new JsonObject()
        .put("id", unit.id())
        .put("name", unit.name())
        .put("service", unit.workload())
        .put("node", unit.node())
        .put("state", unit.state())
        .put("desired", unit.desired())
        .put("nanos", unit.changedNanos() - stage.beganNanos())
        .put("message", unit.message())
        .put("ended", unit.ended())
        .build();
  }

  private List<CutLink> cut(Links links) {
    return links == Links.ALL ? machines.cut() : machines.cutTouching(stage.view()::holdsMember);
  }

  private static String plain(double speed) {
    return speed == Math.rint(speed) ? Long.toString((long) speed) : Double.toString(speed);
  }

  /** Returns the manager whose store is shown: the leader, or else the most up-to-date one. */
  private Optional<String> sourceManager(Quorum quorum) {
    if (!leader(quorum).isEmpty()) {
      return Optional.of(leader(quorum));
    }
    Optional<String> best = Optional.empty();
    long applied = -1;
    for (Map.Entry<String, RaftPage> member : members.entrySet()) {
      if (member.getValue().log().applied() > applied) {
        applied = member.getValue().log().applied();
        best = Optional.of(member.getKey());
      }
    }
    return best;
  }

  /** Without a quorum, this is a stale leader among the largest group of connected voters. */
  private static String leader(Quorum quorum) {
    return quorum
        .leader()
        .map(QuorumMember::name)
        .or(() -> quorum.stale().stream().filter(quorum.reach()::contains).findFirst())
        .orElse("");
  }

  private Map<String, Object> quorum(Quorum quorum) {
    return new JsonObject()
        .put("voters", quorum.voters())
        .put("together", quorum.reach())
        .put("majority", quorum.majority())
        .put("needed", quorum.need())
        .put("tolerance", quorum.tolerance())
        .put("leader", leader(quorum))
        .put("writable", world.recorder().hasWorkingQuorum())
        .build();
  }

  private List<Map<String, Object>> breaches() {
    return world.violations().first().stream()
        .map(breach ->
            new JsonObject()
                .put("check", breach.check())
                .put("nanos", breach.timeNanos() - stage.beganNanos())
                .put("text", breach.text())
                .build())
        .toList();
  }

  private List<Map<String, Object>> nodes(Optional<StoredState> store) {
    var listed = new ArrayList<Map<String, Object>>();
    for (NodeView view : stage.nodes()) {
      if (listed.size() == MAX_NODES) {
        break;
      }
      var node =
          new JsonObject()
              .put("name", view.name())
              .put("manager", view.manager())
              .put("machine", word(machines.machines().get(view.name()).name()))
              .put("running", view.running());
      store
          .map(stored -> stored.nodes().get(view.name()))
          .ifPresent(entry ->
              node.put("status", entry.status()).put("availability", entry.availability()));
      RaftPage raft = members.get(view.name());
      if (raft != null) {
        node.put("raft", raft(raft));
      }
      listed.add(node.build());
    }
    return listed;
  }

  private static Map<String, Object> raft(RaftPage raft) {
    return new JsonObject()
        .put("role", raft.role())
        .put("term", raft.term())
        .put("vote", raft.vote())
        .put("leader", raft.leader())
        .put("first", raft.log().first())
        .put("last", raft.log().last())
        .put("durable", raft.log().durable())
        .put("commit", raft.log().commit())
        .put("applied", raft.log().applied())
        .put("snapshot", raft.log().snapshot())
        .build();
  }

  private static String word(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
