package dev.swarmsim.server.api;

import static dev.swarmsim.server.api.Exposition.label;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.json.TaskJson;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes SwarmKit's object counts for each manager's store. */
final class SwarmMetrics {
  private final SimStage stage;
  private final Exposition out;

  SwarmMetrics(SimStage stage, Exposition out) {
    this.stage = stage;
    this.out = out;
  }

  void write() {
    count("swarm_manager_services_total", "services", ObjectKind.SERVICE);
    count("swarm_manager_networks_total", "networks", ObjectKind.NETWORK);
    count("swarm_manager_secrets_total", "secrets", ObjectKind.SECRET);
    count("swarm_manager_configs_total", "configs", ObjectKind.CONFIG);
    out.family("swarm_manager_nodes", "gauge", "The number of nodes");
    for (String name : stage.names()) {
      SwarmCluster.of(stage.cluster())
          .world()
          .objects(name)
          .ifPresent(store -> out.states("swarm_manager_nodes", name, nodes(store)));
    }
    String tasks = "swarm_manager_tasks_total";
    out.family(tasks, "gauge", "The number of tasks in the cluster object store");
    for (String name : stage.names()) {
      SwarmCluster.of(stage.cluster())
          .world()
          .objects(name)
          .ifPresent(store -> out.states(tasks, name, tasks(store)));
    }
  }

  private void count(String name, String things, ObjectKind<?> kind) {
    out.family(name, "gauge", "The number of " + things + " in the cluster object store");
    for (String node : stage.names()) {
      SwarmCluster.of(stage.cluster())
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
