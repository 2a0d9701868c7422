package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.json.Shape.Part;
import java.util.ArrayList;
import java.util.List;

/** JSON mapping of task specs. */
final class TaskSpecShapes {
  private static final Shape RESTART =
      Shape.of(
          "RestartPolicy",
          RestartPolicy.getDefaultInstance(),
          EnumParts.wordIfSet("Condition", "condition", "invalid RestartCondition: \"%s\""),
          ScalarParts.numberIfSet("Delay", "delay", "time.Duration"),
          ScalarParts.numberAlways("MaxAttempts", "max_attempts", "uint64"),
          ScalarParts.number("Window", "window", "time.Duration"));

  private static final Shape PLACEMENT =
      Shape.of(
          "Placement",
          Placement.getDefaultInstance(),
          NestedParts.texts("Constraints", "constraints"),
          CustomParts.preferences(),
          ScalarParts.number("MaxReplicas", "max_replicas", "uint64"),
          NestedParts.objects("Platforms", "platforms", CommonShapes.PLATFORM));

  private static final Shape NETWORK =
      Shape.of(
          "NetworkAttachmentConfig",
          NetworkAttachmentConfig.getDefaultInstance(),
          ScalarParts.text("Target", "target"),
          NestedParts.texts("Aliases", "aliases"),
          NestedParts.map("DriverOpts", "driver_options"));

  static final Part NETWORKS = NestedParts.objects("Networks", "networks", NETWORK);

  /** The {@code TaskTemplate} of a service. */
  static final Shape IN_SERVICE = of(List.of(CustomParts.constant("Runtime", "container")));

  /** The {@code Spec} of a task. */
  static final Shape IN_TASK = of(List.of());

  private TaskSpecShapes() {}

  private static Shape of(List<Part> more) {
    List<Part> parts =
        new ArrayList<>(
            List.of(
                NestedParts.object("ContainerSpec", "container", ContainerSpecShapes.CONTAINER),
                NestedParts.group(
                    "Resources",
                    "ResourceRequirements",
                    NestedParts.object("Limits", "limits", CommonShapes.LIMITS),
                    NestedParts.object("Reservations", "reservations", CommonShapes.RESOURCES)),
                NestedParts.object("RestartPolicy", "restart", RESTART),
                NestedParts.objectAlways("Placement", "placement", PLACEMENT),
                NETWORKS,
                NestedParts.object("LogDriver", "log_driver", CommonShapes.DRIVER),
                ScalarParts.numberAlways("ForceUpdate", "force_update", "uint64")));
    parts.addAll(more);
    return new Shape("TaskSpec", TaskSpec.getDefaultInstance(), List.copyOf(parts));
  }
}
