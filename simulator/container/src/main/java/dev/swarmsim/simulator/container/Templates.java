package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.template.GoTemplate;
import dev.swarmsim.simulator.base.template.Struct;
import dev.swarmsim.simulator.base.template.TemplateException;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Expands templates in the host name, environment and mounts of a task's container.
 *
 * <p>The fields are {@code {{.Service.ID}}}, {@code .Service.Name}, {@code .Service.Labels}, {@code
 * .Node.ID}, {@code .Node.Hostname}, {@code .Node.Platform.OS}, {@code
 * .Node.Platform.Architecture}, {@code .Task.ID}, {@code .Task.Name} and {@code .Task.Slot}
 * (SwarmKit, {@code template/expand.go}). Managers reject a service that uses any other field.
 */
public final class Templates {
  private final Task task;
  private final String host;
  private final CpuPlatform processor;

  private Templates(Task task, String host, CpuPlatform processor) {
    this.processor = processor;
    this.task = task;
    this.host = host;
  }

  /**
   * Returns the task with its templates expanded and its {@link ResourceVariables} added.
   *
   * @param machine its machine
   */
  static Task filled(Task task, NodePlan machine) {
    return new Templates(task, machine.name(), machine.host().platform()).filled();
  }

  /** Returns a task's mounts on a host, with their templates expanded. */
  public static List<Mount> mounts(Task task, String host) {
    if (task.getSpec().getContainer().getMountsCount() == 0) {
      return List.of();
    }
    return of(task, host).filled().getSpec().getContainer().getMountsList();
  }

  /** Creates an expander for a task on a host. */
  static Templates of(Task task, String host) {
    return new Templates(task, host, CpuPlatform.AMD64);
  }

  /**
   * Returns the name of a task's container: {@code SERVICE.SLOT.TASK}, with the node id if there is
   * no slot.
   */
  static String name(Task task) {
    return task.getServiceAnnotations().getName() + "." + slot(task) + "." + task.getId();
  }

  private static String slot(Task task) {
    return task.getSlot() == 0 ? task.getNodeId() : Long.toUnsignedString(task.getSlot());
  }

  private Task filled() {
    ContainerSpec before = task.getSpec().getContainer();
    var spec = before.toBuilder().setHostname(text(before.getHostname()));
    List<String> environment = new ArrayList<>(before.getEnvList());
    environment.replaceAll(this::text);
    spec.clearEnv().addAllEnv(environment).addAllEnv(ResourceVariables.of(task));
    for (int i = 0; i < spec.getMountsCount(); i++) {
      var mount = spec.getMounts(i).toBuilder();
      UnaryOperator<String> fill = this::text;
      var volume = before.getMounts(i).getVolume();
      volume
          .getLabelsMap()
          .forEach((key, value) -> mount.getVolumeBuilder().putLabels(key, text(value)));
      volume
          .getDriver()
          .getOptionsMap()
          .forEach((key, value) ->
              mount.getVolumeBuilder().getDriverBuilder().putOptions(key, text(value)));
      spec.setMounts(
          i,
          mount.setSource(fill.apply(mount.getSource())).setTarget(fill.apply(mount.getTarget())));
    }
    ContainerSpec after = spec.build();
    if (after.equals(before)) {
      return task;
    }
    return task.toBuilder().setSpec(task.getSpec().toBuilder().setContainer(after)).build();
  }

  private String text(String template) {
    try {
      return expanded(template);
    } catch (TemplateException unreadable) {
      return template;
    }
  }

  /**
   * Expands one template.
   *
   * @throws TemplateException if it is invalid
   */
  String expanded(String template) {
    return template.contains("{{") ? GoTemplate.parseInService(template).fill(context()) : template;
  }

  /** Builds SwarmKit's {@code template.Context}. */
  private Struct context() {
    var platform =
        new Struct(
            "template.Platform", Map.of("OS", "linux", "Architecture", processor.kernelName()));
    return new Struct(
        "template.Context",
        Map.of(
            "Service",
            new Struct(
                "struct { ID string; Name string; Labels map[string]string }",
                Map.of(
                    "ID",
                    task.getServiceId(),
                    "Name",
                    task.getServiceAnnotations().getName(),
                    "Labels",
                    task.getServiceAnnotations().getLabelsMap())),
            "Node",
            new Struct(
                "struct { ID string; Hostname string; Platform template.Platform }",
                Map.of("ID", task.getNodeId(), "Hostname", host, "Platform", platform)),
            "Task",
            new Struct(
                "struct { ID string; Name string; Slot string }",
                Map.of("ID", task.getId(), "Name", name(task), "Slot", slot(task)))));
  }
}
