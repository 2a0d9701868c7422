package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.Locale;
import java.util.Map;

/** Converts tasks to and from JSON. */
public final class TaskJson {
  private static final Shape STATUS =
      Shape.of(
          "TaskStatus",
          TaskStatus.getDefaultInstance(),
          ScalarParts.time("Timestamp", "timestamp"),
          EnumParts.anyWord("State", "state"),
          ScalarParts.textAlways("Message", "message"),
          ScalarParts.text("Err", "err"),
          container(),
          NestedParts.group(
              "PortStatus",
              "PortStatus",
              NestedParts.objects("Ports", "ports", EndpointShapes.PORT)));

  private static final Shape ATTACHMENT =
      Shape.of(
          "NetworkAttachment",
          NetworkAttachment.getDefaultInstance(),
          NestedParts.object("Network", "network", NetworkShapes.NETWORK),
          NestedParts.texts("Addresses", "addresses"));

  private static final Shape TASK =
      Shape.of(
          "Task",
          Task.getDefaultInstance(),
          ScalarParts.textAlways("ID", "id"),
          NestedParts.flat("meta", CommonShapes.META),
          CustomParts.constant("Labels", Map.of()),
          NestedParts.objectAlways("Spec", "spec", TaskSpecShapes.IN_TASK),
          ScalarParts.text("ServiceID", "service_id"),
          ScalarParts.number("Slot", "slot", "int"),
          ScalarParts.text("NodeID", "node_id"),
          NestedParts.objectAlways("Status", "status", STATUS),
          EnumParts.anyWord("DesiredState", "desired_state"),
          NestedParts.objects("NetworksAttachments", "networks", ATTACHMENT),
          CustomParts.genericResources("assigned_generic"),
          CustomParts.index("JobIteration", "job_iteration", true));

  private TaskJson() {}

  /** Returns the JSON tree of a task. */
  public static Map<String, Object> of(Task task) {
    return TASK.write(task);
  }

  /**
   * Parses the output of {@link #of}, which lacks the spec version, the service's annotations and
   * endpoint, the log driver, and which manager applied the status when.
   *
   * @throws JsonException if a field is invalid
   */
  public static Task read(Object json) {
    return (Task) TASK.readRoot(json);
  }

  /** The container status, omitted until a container is created. */
  private static Part container() {
    Part inner =
        NestedParts.group(
            "ContainerStatus",
            "ContainerStatus",
            ScalarParts.textAlways("ContainerID", "container_id"),
            ScalarParts.numberAlways("PID", "pid", "int"),
            ScalarParts.numberAlways("ExitCode", "exit_code", "int"));
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        var status = (TaskStatus) from;
        // A failed create leaves an empty status.
        boolean rejected =
            status.getState() == TaskState.REJECTED && status.getMessage().equals("preparing");
        if (!status.getContainerId().isEmpty() || status.getExitCode() != 0 || rejected) {
          inner.write(from, to);
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        inner.read(from, to);
      }
    };
  }

  /** Returns the API's word for a task state. SwarmKit's READY is PREPARED in the model. */
  public static String state(TaskState state) {
    return state == TaskState.PREPARED ? "ready" : state.name().toLowerCase(Locale.ROOT);
  }
}
