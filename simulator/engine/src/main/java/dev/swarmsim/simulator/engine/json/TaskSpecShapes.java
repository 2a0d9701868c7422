package dev.swarmsim.simulator.engine.json;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.json.Shape.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** JSON mapping of task specs. */
final class TaskSpecShapes {
  private static final Shape RESTART =
      Shape.of(
          "RestartPolicy",
          RestartPolicy.getDefaultInstance(),
          EnumParts.wordIfSet("Condition", "condition", "invalid RestartCondition: \"%s\""),
          ScalarParts.numberIfSet("Delay", "delay", "time.Duration"),
          ScalarParts.numberAlways("MaxAttempts", "max_attempts", "uint64"),
          ScalarParts.numberIfSet("Window", "window", "time.Duration"));

  private static final Shape PLACEMENT =
      Shape.of(
          "Placement",
          Placement.getDefaultInstance(),
          NestedParts.texts("Constraints", "constraints"),
          CustomParts.preferences(),
          ScalarParts.number("MaxReplicas", "max_replicas", "uint64"),
          NestedParts.objects("Platforms", "platforms", CommonShapes.PLATFORM));

  static final Shape NETWORK =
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
                omittable(
                    "Resources",
                    NestedParts.group(
                        "Resources",
                        "ResourceRequirements",
                        NestedParts.object("Limits", "limits", CommonShapes.LIMITS),
                        NestedParts.object("Reservations", "reservations", CommonShapes.RESOURCES)),
                    TaskSpec::getResourcesOmitted,
                    spec -> spec.setResourcesOmitted(true)),
                NestedParts.object("RestartPolicy", "restart", RESTART),
                omittable(
                    "Placement",
                    NestedParts.objectAlways("Placement", "placement", PLACEMENT),
                    spec -> spec.getPlacement().getOmitted(),
                    spec -> spec.getPlacementBuilder().setOmitted(true)),
                omittable("Networks", NETWORKS, TaskSpec::getNetworksFromService, _ -> {}),
                NestedParts.object("LogDriver", "log_driver", CommonShapes.DRIVER),
                ScalarParts.numberAlways("ForceUpdate", "force_update", "uint64")));
    parts.addAll(more);
    return new Shape("TaskSpec", TaskSpec.getDefaultInstance(), List.copyOf(parts));
  }

  /** A field that is written unless the model has noted that the client left it out. */
  private static Part omittable(
      String name, Part part, Predicate<TaskSpec> isOmitted, Consumer<TaskSpec.Builder> omit) {
    return new Part() {
      @Override
      public void write(Message from, JsonObject to) {
        if (!isOmitted.test((TaskSpec) from)) {
          part.write(from, to);
        }
      }

      @Override
      public void read(JsonFields from, Message.Builder to) {
        if (from.has(name)) {
          part.read(from, to);
        } else {
          omit.accept((TaskSpec.Builder) to);
        }
      }
    };
  }
}
