package dev.swarmsim.simulator.swarm.diagram;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.NodeStatus;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.StoreAction;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.EntryName;
import java.util.List;
import java.util.Optional;

/** Names the commands in a manager's log. */
final class SwarmEntryNames {
  /** A larger entry is a batch of tasks, and not worth parsing a second time. */
  private static final int MAX_PARSED_BYTES = 64 << 10;

  private SwarmEntryNames() {}

  /**
   * Names a command.
   *
   * @param store the objects before the entry is applied
   */
  static EntryName of(ByteString data, Optional<StoreView> store) {
    return data.size() > MAX_PARSED_BYTES ? minor("many changes") : of(parse(data), store);
  }

  private static List<StoreAction> parse(ByteString data) {
    try {
      return StoreActions.parseFrom(data).getActionsList();
    } catch (InvalidProtocolBufferException damaged) {
      throw new IllegalStateException("cannot parse a log entry", damaged);
    }
  }

  private static EntryName of(List<StoreAction> actions, Optional<StoreView> store) {
    List<EntryName> names = actions.stream().map(action -> of(action, store)).toList();
    if (names.size() == 1) {
      return names.getFirst();
    }
    boolean tasks = actions.stream().allMatch(StoreAction::hasTask);
    boolean created =
        actions.stream().allMatch(action -> action.getKind() == StoreAction.Kind.CREATE);
    String noun = tasks ? (created ? "new task" : "task update") : "change";
    return names.stream()
        .filter(EntryName::major)
        .findFirst()
        .orElseGet(() -> minor(count(names.size(), noun)));
  }

  private static EntryName of(StoreAction action, Optional<StoreView> store) {
    String verb =
        switch (action.getKind()) {
          case CREATE -> "create ";
          case DELETE -> "remove ";
          case UPDATE, UNRECOGNIZED -> "update ";
        };
    boolean update = action.getKind() == StoreAction.Kind.UPDATE;
    return switch (action.getObjectCase()) {
      case SERVICE ->
          update
              ? service(
                  action.getService(),
                  store.flatMap(
                      objects -> objects.get(ObjectKind.SERVICE, action.getService().getId())))
              : major(verb + ObjectKind.SERVICE.name(action.getService()));
      case NODE ->
          update
              ? node(
                  action.getNode(),
                  store.flatMap(objects -> objects.get(ObjectKind.NODE, action.getNode().getId())))
              : action.getKind() == StoreAction.Kind.CREATE
                  ? minor("a node joins")
                  : major(verb + hostname(action.getNode()));
      case TASK -> minor(task(action.getKind(), action.getTask()));
      case NETWORK ->
          new EntryName(
              verb + ObjectKind.NETWORK.name(action.getNetwork()),
              !update && !action.getNetwork().getSpec().getIngress());
      case SECRET -> major(verb + ObjectKind.SECRET.name(action.getSecret()));
      case CONFIG -> major(verb + ObjectKind.CONFIG.name(action.getConfig()));
      case CLUSTER, OBJECT_NOT_SET -> minor("swarm settings");
    };
  }

  private static EntryName service(Service service, Optional<Service> stored) {
    String name = ObjectKind.SERVICE.name(service);
    ServiceSpec spec = service.getSpec();
    ServiceSpec before = stored.orElse(service).getSpec();
    String image = spec.getTask().getContainer().getImage();
    if (!image.equals(before.getTask().getContainer().getImage())) {
      return major(name + " to " + ImageName.of(image).tagged());
    }
    if (spec.getReplicated().getReplicas() != before.getReplicated().getReplicas()) {
      return major("scale " + name + "=" + spec.getReplicated().getReplicas());
    }
    return spec.equals(before) ? minor(name + " status") : major("update " + name);
  }

  private static EntryName node(Node node, Optional<Node> stored) {
    Node before = stored.orElse(node);
    String name = hostname(node);
    if (node.getSpec().getAvailability() != before.getSpec().getAvailability()) {
      return major(NodeStates.word(node.getSpec().getAvailability()) + " " + name);
    }
    if (node.getSpec().getDesiredRole() != before.getSpec().getDesiredRole()) {
      return major(
          (node.getSpec().getDesiredRole() == NodeSpec.Role.MANAGER ? "promote " : "demote ")
              + name);
    }
    if (!node.getSpec().equals(before.getSpec())) {
      return major("update " + name);
    }
    NodeStatus.State state = node.getStatus().getState();
    return new EntryName(
        name + " is " + NodeStates.word(state),
        state == NodeStatus.State.DOWN && before.getStatus().getState() != state);
  }

  private static String hostname(Node node) {
    String hostname = node.getDescription().getHostname();
    return hostname.isEmpty() ? "a node" : hostname;
  }

  private static String task(StoreAction.Kind kind, Task task) {
    String name =
        task.getServiceAnnotations().getName() + (task.getSlot() > 0 ? "." + task.getSlot() : "");
    if (kind != StoreAction.Kind.UPDATE) {
      return (kind == StoreAction.Kind.CREATE ? "new " : "delete ") + name;
    }
    TaskState state = task.getStatus().getState();
    boolean stops =
        task.getDesiredStateValue() > TaskState.COMPLETE_VALUE
            && state.getNumber() <= TaskState.RUNNING_VALUE;
    return stops ? "stop " + name : name + " " + NodeStates.word(state);
  }

  private static EntryName major(String text) {
    return new EntryName(text, true);
  }

  private static EntryName minor(String text) {
    return new EntryName(text, false);
  }

  private static String count(int number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
