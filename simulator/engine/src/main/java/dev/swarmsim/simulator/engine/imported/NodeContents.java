package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.agent.TaskError;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The images and bind sources that each node has or lacks, according to the latest task that needed
 * them there.
 */
public final class NodeContents {
  /** Those of a swarm without a history. */
  public static final NodeContents UNKNOWN = new NodeContents(List.of());

  private static final String NO_IMAGE = "No such image: ";
  private static final String NO_PATH =
      "invalid mount config for type \"bind\": bind source path does not exist: ";

  /** Whether a node has it, by node id. Only what some node lacks is kept. */
  private final Map<Need, Map<String, Boolean>> present = new LinkedHashMap<>();

  /** Something that a task needs on its node, and dockerd's error without it. */
  private record Need(String name, String error) {}

  NodeContents(List<Task> tasks) {
    var oldestFirst = new ArrayList<>(tasks);
    oldestFirst.sort(Comparator.comparingLong(task -> task.getMeta().getCreatedAt()));
    oldestFirst.forEach(this::learn);
    present.values().removeIf(nodes -> !nodes.containsValue(false));
  }

  private void learn(Task task) {
    TaskStatus status = task.getStatus();
    boolean created = status.getState() == TaskState.RUNNING || !status.getContainerId().isEmpty();
    List<Need> needs = needs(task.getSpec());
    for (Need need : needs) {
      // The error may have the image's name in another form.
      boolean lacking =
          status.getErr().equals(need.error())
              || (need.equals(needs.getFirst())
                  && TaskError.of(status.getErr()) == TaskError.NO_IMAGE);
      if (created || lacking) {
        present.computeIfAbsent(need, _ -> new HashMap<>()).put(task.getNodeId(), !lacking);
      }
    }
  }

  /** Returns the image, and then the bind sources. */
  private static List<Need> needs(TaskSpec spec) {
    String image = spec.getContainer().getImage();
    var needs = new ArrayList<Need>();
    needs.add(new Need("the image " + image.replaceFirst("@.*", ""), NO_IMAGE + image));
    for (Mount mount : spec.getContainer().getMountsList()) {
      if (mount.getType() == Mount.Type.BIND && !mount.getBind().getCreateMountpoint()) {
        needs.add(new Need("the path " + mount.getSource(), NO_PATH + mount.getSource()));
      }
    }
    return needs;
  }

  /** Returns those needs of a task that some node lacks. */
  private Stream<Need> scarce(TaskSpec spec) {
    return present.isEmpty() ? Stream.empty() : needs(spec).stream().filter(present::containsKey);
  }

  /** Returns whether some node lacks something that a task needs. */
  public boolean restricts(TaskSpec spec) {
    return scarce(spec).findAny().isPresent();
  }

  /** Returns the error with which a node rejects a task. */
  public Optional<String> rejection(TaskSpec spec, String nodeId) {
    return scarce(spec)
        .filter(need -> !present.get(need).getOrDefault(nodeId, true))
        .map(Need::error)
        .findFirst();
  }

  /** Names what a task needs, another node lacks, and no task has tried on this node. */
  public Optional<String> untried(TaskSpec spec, String nodeId) {
    return scarce(spec)
        .filter(need -> !present.get(need).containsKey(nodeId))
        .map(Need::name)
        .findFirst();
  }

  /** Returns whether a node is known to have all that a task needs and other nodes lack. */
  public boolean suffices(TaskSpec spec, String nodeId) {
    return restricts(spec)
        && scarce(spec).allMatch(need -> present.get(need).getOrDefault(nodeId, false));
  }

  /** Returns a sentence for each thing that only some nodes have. */
  List<String> notes(UnaryOperator<String> machineOfId) {
    var notes = new ArrayList<String>();
    present.forEach((need, nodes) -> {
      var lacking = new TreeSet<String>();
      nodes.keySet().stream().filter(id -> !nodes.get(id)).map(machineOfId).forEach(lacking::add);
      if (lacking.size() < nodes.size()) {
        notes.add(
            "assumed: %s is still missing on %s"
                .formatted(need.name(), ImportSummary.names(lacking)));
      }
    });
    return notes;
  }
}
