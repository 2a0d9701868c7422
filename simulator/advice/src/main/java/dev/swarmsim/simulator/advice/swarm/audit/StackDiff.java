package dev.swarmsim.simulator.advice.swarm.audit;

import static dev.swarmsim.simulator.advice.swarm.audit.ServiceTraits.name;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Shows a fix as a diff of a stack file. The old values are those of the service, which may be
 * defaults that the file leaves out.
 */
final class StackDiff {
  private final Service service;
  private final String stack;
  private final Mapping root = new Mapping();

  /** The changed lines below a key, each after its sign, and the keys that lead to more. */
  private static final class Mapping {
    final List<String> lines = new ArrayList<>();
    final Map<String, Mapping> keys = new LinkedHashMap<>();

    Mapping at(String... path) {
      Mapping inner = this;
      for (String key : path) {
        inner = inner.keys.computeIfAbsent(key, _ -> new Mapping());
      }
      return inner;
    }

    void set(String key, Object old, String now) {
      lines.add("-" + key + ": " + old);
      lines.add("+" + key + ": " + now);
    }

    void write(String indent, List<String> out) {
      lines.forEach(line -> out.add(line.charAt(0) + indent + line.substring(1)));
      keys.forEach((key, inner) -> {
        out.add(" " + indent + YamlScalars.key(key) + ":");
        inner.write(indent + "  ", out);
      });
    }
  }

  private StackDiff(Service service) {
    this.service = service;
    this.stack = Namespace.of(service.getSpec().getAnnotations());
  }

  /** Returns the lines; none unless the remedy changes known settings of one service of a stack. */
  static List<String> of(Remedy remedy, SwarmState state) {
    var names = new TreeSet<String>();
    var options = new LinkedHashMap<String, List<String>>();
    for (List<String> command : remedy.commands()) {
      List<String> words = command.stream().filter(word -> !word.equals("--force")).toList();
      if (words.subList(0, 2).equals(List.of("service", "scale"))) {
        String[] parts = words.getLast().split("=", 2);
        names.add(parts[0]);
        options.put("--replicas", List.of(parts[1]));
      } else if (words.subList(0, 2).equals(List.of("service", "update"))) {
        names.add(words.getLast());
        for (int i = 2; i + 2 < words.size(); i += 2) {
          options.computeIfAbsent(words.get(i), _ -> new ArrayList<>()).add(words.get(i + 1));
        }
      }
    }
    if (names.size() != 1 || options.isEmpty() || remedy.source().isEmpty()) {
      return List.of();
    }
    var diff = new StackDiff(state.store().named(ObjectKind.SERVICE, names.first()).orElseThrow());
    for (Map.Entry<String, List<String>> option : options.entrySet()) {
      if (!diff.add(option.getKey(), option.getValue())) {
        return List.of();
      }
    }
    var lines = new ArrayList<>(List.of("@@ the file of the stack " + diff.stack));
    // A diff is copied on its own, so it names the steps that a file cannot express.
    lines.addAll(steps("before", remedy, words -> words.getFirst().equals("node")));
    diff.root.write("", lines);
    lines.addAll(steps("after", remedy, words -> words.size() == 4 && words.contains("--force")));
    return List.copyOf(lines);
  }

  private static List<String> steps(String when, Remedy remedy, Predicate<List<String>> which) {
    return remedy.commands().stream()
        .filter(which)
        .map(words -> "@@ " + when + " you deploy, run: docker " + DockerCommandLine.ofStep(words))
        .toList();
  }

  /** Returns false for an option that a diff cannot show. */
  private boolean add(String option, List<String> values) {
    TaskSpec task = service.getSpec().getTask();
    UpdateConfig update = Defaults.update(service.getSpec());
    String value = values.getLast();
    switch (option) {
      case "--replicas" ->
          own("deploy").set("replicas", service.getSpec().getReplicated().getReplicas(), value);
      case "--constraint-add" -> changeConstraints(List.of(), values);
      case "--constraint-rm" -> changeConstraints(values, List.of());
      case "--placement-pref-add" ->
          own("deploy", "placement")
              .lines
              .addAll(
                  List.of(
                      "+preferences:",
                      "+  - spread: " + YamlScalars.inFlow(value.substring("spread=".length()))));
      case "--reserve-memory" ->
          own("deploy", "resources", "reservations")
              .set("memory", (task.getReservations().getMemoryBytes() >> 20) + "M", value);
      case "--reserve-cpu" ->
          own("deploy", "resources", "reservations")
              .set(
                  "cpus",
                  YamlScalars.quoted(
                      NodeFault.Shrink.decimal(task.getReservations().getNanoCpus())),
                  YamlScalars.quoted(value));
      case "--restart-condition" ->
          own("deploy", "restart_policy")
              .set("condition", Prose.word(task.getRestart().getCondition()), value);
      case "--restart-max-attempts" ->
          own("deploy", "restart_policy")
              .set("max_attempts", task.getRestart().getMaxAttempts(), value);
      case "--update-order" ->
          own("deploy", "update_config").set("order", Prose.word(update.getOrder()), value);
      case "--update-parallelism" -> {
        if (!value.equals(Long.toString(update.getParallelism()))) {
          own("deploy", "update_config").set("parallelism", update.getParallelism(), value);
        }
      }
      case "--health-cmd" ->
          own()
              .lines
              .addAll(
                  List.of(
                      "+healthcheck:", "+  test: " + YamlScalars.quoted(value.replace("$", "$$"))));
      case "--health-interval" -> own().lines.add("+  interval: " + value);
      case "--health-start-period" -> own().lines.add("+  start_period: " + value);
      case "--mount-add" -> {
        for (String mount : values) {
          if (!replaceVolume(mount)) {
            return false;
          }
        }
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  /** A list without items would be null, which a stack file rejects. */
  private void changeConstraints(List<String> removed, List<String> added) {
    List<String> old = service.getSpec().getTask().getPlacement().getConstraintsList();
    List<String> lines = own("deploy", "placement").lines;
    boolean emptied = added.isEmpty() && removed.containsAll(old);
    lines.add((old.isEmpty() ? "+" : emptied ? "-" : " ") + "constraints:");
    old.forEach(item ->
        lines.add((removed.contains(item) ? "-" : " ") + "  - " + YamlScalars.inFlow(item)));
    added.forEach(item -> lines.add("+  - " + YamlScalars.inFlow(item)));
    if (emptied) {
      lines.add("+constraints: []");
    }
  }

  /**
   * Returns false if the lines of the file are unknown. A volume with a name of its own may have
   * any key there, and a subpath needs the long syntax.
   */
  private boolean replaceVolume(String option) {
    List<String> fields = List.of(option.split(",", -1));
    Mount old =
        SwarmState.localMounts(service).stream()
            .filter(mount -> fields.contains("target=" + mount.getTarget()))
            .findFirst()
            .orElse(Mount.getDefaultInstance());
    if (!old.getSource().matches(Pattern.quote(stack) + "_[\\w.-]+")
        || !old.getVolume().getSubpath().isEmpty()) {
      return false;
    }
    var flags = new StringJoiner(",", ":", "").setEmptyValue("");
    if (old.getReadOnly()) {
      flags.add("ro");
    }
    if (old.getVolume().getNoCopy()) {
      flags.add("nocopy");
    }
    String name = withoutStack(fields.getFirst().substring("source=".length()));
    String rest = ":" + old.getTarget() + flags;
    own("volumes").lines.add("-- " + YamlScalars.inFlow(withoutStack(old.getSource()) + rest));
    own("volumes").lines.add("+- " + YamlScalars.inFlow(name + rest));

    List<String> volumes = root.at("volumes").lines;
    String declaration = "+" + YamlScalars.key(name) + ":";
    if (!volumes.contains(declaration)) {
      volumes.addAll(List.of(declaration, "+  driver_opts:"));
      fields.stream()
          .filter(field -> field.startsWith("volume-opt="))
          .map(field -> field.split("=", 3))
          .forEach(parts -> volumes.add("+    " + parts[1] + ": " + YamlScalars.inFlow(parts[2])));
    }
    return true;
  }

  private Mapping own(String... path) {
    return root.at("services", withoutStack(ServiceTraits.name(service))).at(path);
  }

  private String withoutStack(String name) {
    return name.startsWith(stack + "_") ? name.substring(stack.length() + 1) : name;
  }
}
