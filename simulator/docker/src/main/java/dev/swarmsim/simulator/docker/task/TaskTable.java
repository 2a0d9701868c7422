package dev.swarmsim.simulator.docker.task;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.docker.output.Ports;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.dockerd.TaskFilter;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The table of tasks that {@code service ps} and {@code node ps} share: sorted by name, the newest
 * of a name first, older ones marked with {@code \_}.
 */
public final class TaskTable {
  private static final int ERROR_LENGTH = 30;

  private record Row(
      Task task, String name, String nameInTable, String node, String error, long age) {
    String state() {
      return DisplayText.title(DisplayText.state(task.getStatus().getState()))
          + " "
          + HumanDuration.ago(age);
    }
  }

  private final TaskOptions options;
  private boolean wholeIds = true;
  private final Map<String, String> serviceNames = new TreeMap<>();
  private final Map<String, String> nodeNames = new TreeMap<>();

  TaskTable(TaskOptions options, List<Service> services, List<Node> nodes) {
    this.options = options;

    if (!options.noResolve()) {
      services.forEach(service ->
          serviceNames.put(service.getId(), service.getSpec().getAnnotations().getName()));
      nodes.forEach(node -> nodeNames.put(node.getId(), node.getDescription().getHostname()));
    }
  }

  /** Cuts ids also with {@code -q}, as {@code stack ps} does. */
  public TaskTable withShortIds() {
    wholeIds = false;
    return this;
  }

  /**
   * @throws DockerException if the format or a filter is invalid
   */
  static void check(TaskOptions options) {
    listing(options).check(options.list().format());
    var _ = new TaskFilter(options.list().filters());
  }

  private static ListFormatter<Row> listing(TaskOptions options) {
    return new ListFormatter<>(
        "task.taskContext",
        List.of(
            ListFormatter.Column.of("ID", "ID", row -> id(options, row.task())),
            new ListFormatter.Column<>("NAME", "Name", Row::nameInTable, Row::name),
            ListFormatter.Column.of("IMAGE", "Image", row -> image(options, row.task())),
            ListFormatter.Column.of("NODE", "Node", Row::node),
            ListFormatter.Column.of(
                "DESIRED STATE",
                "DesiredState",
                row -> DisplayText.title(DisplayText.state(row.task().getDesiredState()))),
            ListFormatter.Column.of("CURRENT STATE", "CurrentState", Row::state),
            ListFormatter.Column.of("ERROR", "Error", Row::error),
            ListFormatter.Column.of("PORTS", "Ports", row -> Ports.ofTask(row.task()))),
        List.of());
  }

  private static String image(TaskOptions options, Task task) {
    String image = task.getSpec().getContainer().getImage();
    return options.noTrunc() ? image : ImageName.inTable(image);
  }

  private static String id(TaskOptions options, Task task) {
    return options.noTrunc() ? task.getId() : DisplayText.shortId(task.getId());
  }

  public void print(CommandContext context, List<Task> tasks) {
    List<Task> sorted =
        tasks.stream()
            .sorted(
                Comparator.comparing(this::name, NaturalOrder.INSTANCE)
                    .thenComparing(
                        Comparator.comparingLong((Task task) -> task.getMeta().getCreatedAt())
                            .reversed())
                    .thenComparing(Task::getId))
            .toList();
    if (options.list().quiet()) {
      // With -q docker prints whole ids here, unlike in other tables.
      sorted.forEach(task -> context.print(wholeIds ? task.getId() : id(options, task)));
      return;
    }
    context.printText(listing(options).print(rows(context, sorted), options.list().format()));
  }

  private List<Row> rows(CommandContext context, List<Task> tasks) {
    List<Row> rows = new ArrayList<>();
    String previous = "";
    for (Task task : tasks) {
      String name = name(task);
      String nameInTable = name.equals(previous) ? " \\_ " + name : name;
      String node = nodeNames.getOrDefault(task.getNodeId(), task.getNodeId());
      long age = context.age(task.getStatus().getTimestamp());
      rows.add(new Row(task, name, nameInTable, node, error(task), age));
      previous = name;
    }
    return rows;
  }

  private String name(Task task) {
    String service = serviceNames.getOrDefault(task.getServiceId(), task.getServiceId());
    // Slot 0 is no slot: tasks of global services go by their node.
    return service + "." + (task.getSlot() == 0 ? task.getNodeId() : task.getSlot());
  }

  private String error(Task task) {
    String error = task.getStatus().getErr();
    if (error.isEmpty()) {
      return "";
    }
    return '"' + (options.noTrunc() ? error : DisplayText.ellipsis(error, ERROR_LENGTH)) + '"';
  }
}
