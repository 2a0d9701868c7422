package dev.swarmsim.simulator.swarm;

import static dev.swarmsim.simulator.run.metrics.Exposition.label;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.json.TaskJson;
import dev.swarmsim.simulator.run.NodeView;
import dev.swarmsim.simulator.run.metrics.Exposition;
import dev.swarmsim.simulator.run.metrics.MemberMetrics;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes SwarmKit's metrics: the leader, the objects in each manager's store, and the nodes' roles.
 */
final class SwarmMetrics {
  private final SwarmCluster cluster;
  private final Exposition out;

  SwarmMetrics(SwarmCluster cluster, Exposition out) {
    this.cluster = cluster;
    this.out = out;
  }

  void write(List<NodeView> nodes) {
    List<NodeView> managers =
        nodes.stream().filter(node -> node.up() && !node.role().isEmpty()).toList();
    out.family("swarm_manager_leader", "gauge", "Indicates if this manager node is a leader");
    for (NodeView node : managers) {
      out.line(
          "swarm_manager_leader", label("node", node.name()), node.role().equals("leader") ? 1 : 0);
    }
    MemberMetrics.write(managers, out);
    objects();
    roles();
  }

  private void roles() {
    var infos = new TreeMap<String, EngineInfo>();
    for (String node : cluster.view().names()) {
      cluster.containers().engine(node).ifPresent(engine -> infos.put(node, engine.info()));
    }
    out.family("swarm_node_manager", "gauge", "Whether this node is a manager or not");
    infos.forEach((node, info) ->
        out.line("swarm_node_manager", label("node", node), info.manager() ? 1 : 0));
    out.family("swarm_node_info", "gauge", "Information related to the swarm");
    infos.forEach((node, info) -> {
      if (!info.nodeId().isEmpty()) {
        out.line(
            "swarm_node_info",
            String.join(
                ",",
                label("node", node),
                label("node_id", info.nodeId()),
                label("swarm_id", info.clusterId().orElse(""))),
            1);
      }
    });
  }

  private void objects() {
    count("swarm_manager_services_total", "services", ObjectKind.SERVICE);
    count("swarm_manager_networks_total", "networks", ObjectKind.NETWORK);
    count("swarm_manager_secrets_total", "secrets", ObjectKind.SECRET);
    count("swarm_manager_configs_total", "configs", ObjectKind.CONFIG);
    out.family("swarm_manager_nodes", "gauge", "The number of nodes");
    for (String name : cluster.view().names()) {
      cluster
          .world()
          .objects(name)
          .ifPresent(store -> out.states("swarm_manager_nodes", name, nodes(store)));
    }
    String tasks = "swarm_manager_tasks_total";
    out.family(tasks, "gauge", "The number of tasks in the cluster object store");
    for (String name : cluster.view().names()) {
      cluster.world().objects(name).ifPresent(store -> out.states(tasks, name, tasks(store)));
    }
  }

  private void count(String name, String things, ObjectKind<?> kind) {
    out.family(name, "gauge", "The number of " + things + " in the cluster object store");
    for (String node : cluster.view().names()) {
      cluster
          .world()
          .objects(node)
          .ifPresent(store -> out.line(name, label("node", node), store.all(kind).size()));
    }
  }

  private static SortedMap<String, Long> nodes(StoreView store) {
    var states = new TreeMap<String, Long>();
    for (NodeStatus.State state : NodeStatus.State.values()) {
      if (state != NodeStatus.State.UNRECOGNIZED) {
        states.put(word(state.name()), 0L);
      }
    }
    for (Node node : store.all(ObjectKind.NODE)) {
      states.merge(word(node.getStatus().getState().name()), 1L, Long::sum);
    }
    return states;
  }

  private static SortedMap<String, Long> tasks(StoreView store) {
    var states = new TreeMap<String, Long>();
    for (TaskState state : TaskState.values()) {
      if (state != TaskState.UNRECOGNIZED) {
        states.put(TaskJson.state(state), 0L);
      }
    }
    for (Task task : store.all(ObjectKind.TASK)) {
      states.merge(TaskJson.state(task.getStatus().getState()), 1L, Long::sum);
    }
    return states;
  }

  private static String word(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
