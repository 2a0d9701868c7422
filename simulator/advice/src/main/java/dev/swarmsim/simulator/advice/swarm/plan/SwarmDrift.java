package dev.swarmsim.simulator.advice.swarm.plan;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.drift.DriftReport;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ImportGap;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.NodeFault;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The differences between two swarm files. Objects are matched by name, and nodes by machine. */
public final class SwarmDrift {
  private static final Optional<String> HIDDEN = Optional.of(Advice.HIDDEN);

  private final Side old;
  private final Side now;
  private final boolean sameKey;
  private final SpecDiff specs;
  private final List<DriftReport.Difference> differences = new ArrayList<>();

  /** The services that were updated, and whose hidden values cannot be compared. */
  private final List<String> uncertain = new ArrayList<>();

  private record Side(SwarmFile file, StoreView store) {
    /** Hides the values of a file that has them with the other file's key, to compare them. */
    static Side of(SwarmFile file, SwarmFile other) {
      SwarmCapture capture =
          !hides(file) && other.hidden().canCompare()
              ? other.hidden().hide(file.capture())
              : file.capture();
      return new Side(file, Store.restore(capture.objects()));
    }

    <T> SortedMap<String, T> byName(ObjectKind<T> kind) {
      var objects = new TreeMap<String, T>(NaturalOrder.INSTANCE);
      for (T object : store.all(kind)) {
        // An import has a predefined network only while a service uses it.
        if (!(object instanceof Network network && Networks.isPredefined(network))) {
          objects.put(
              object instanceof Node node ? file.machine(node.getId()) : kind.name(object), object);
        }
      }
      return objects;
    }

    /** Returns the machine of each running task of a service, by task id. */
    Map<String, String> running(Service service) {
      return store.tasksOfService(service.getId()).stream()
          .filter(task ->
              SwarmState.isDesired(task) && task.getStatus().getState() == TaskState.RUNNING)
          .collect(Collectors.toMap(Task::getId, task -> file.machine(task.getNodeId())));
    }
  }

  /**
   * Compares two files.
   *
   * @param withValues whether to show private values, where both files have them
   */
  public SwarmDrift(SwarmFile earlier, SwarmFile later, boolean withValues) {
    this.old = Side.of(earlier, later);
    this.now = Side.of(later, earlier);
    this.sameKey =
        (hides(earlier) && hides(later))
            ? (earlier.hidden().canCompare() && earlier.hidden().equals(later.hidden()))
                || (!earlier.keyId().isEmpty() && earlier.keyId().equals(later.keyId()))
            : Stream.of(earlier, later)
                .allMatch(file -> !hides(file) || file.hidden().canCompare());
    this.specs = new SpecDiff(old.store, now.store, withValues && !hides(earlier) && !hides(later));
    compare(ObjectKind.CLUSTER, Cluster::getSpec);
    compare(ObjectKind.NODE, Node::getSpec);
    compare(ObjectKind.NETWORK, Network::getSpec);
    compare(ObjectKind.SECRET, Secret::getSpec);
    compare(ObjectKind.CONFIG, Config::getSpec);
    compare(ObjectKind.SERVICE, Service::getSpec);
  }

  /** Returns whether a file has hashes in place of private values. */
  public static boolean hides(SwarmFile file) {
    return file.hidden().canCompare() || ImportGap.HASH_KEY.isIn(file.capture());
  }

  private <T> void compare(ObjectKind<T> kind, Function<T, Message> spec) {
    SortedMap<String, T> before = old.byName(kind);
    SortedMap<String, T> after = now.byName(kind);
    var names = new TreeSet<String>(NaturalOrder.INSTANCE);
    names.addAll(before.keySet());
    names.addAll(after.keySet());
    for (String name : names) {
      if (!before.containsKey(name)) {
        differences.add(
            new DriftReport.Difference(
                kind.noun(),
                name,
                ObjectChange.Operation.ADD,
                summary(after.get(name)),
                List.of()));
      } else if (!after.containsKey(name)) {
        differences.add(
            new DriftReport.Difference(
                kind.noun(), name, ObjectChange.Operation.REMOVE, List.of(), List.of()));
      } else {
        compare(kind, name, before.get(name), after.get(name), spec);
      }
    }
  }

  private <T> void compare(
      ObjectKind<T> kind, String name, T before, T after, Function<T, Message> spec) {
    boolean recreated = kind != ObjectKind.CLUSTER && !kind.id(before).equals(kind.id(after));
    // A hash depends on the id of its object, too.
    boolean comparable = (sameKey && !recreated) || (!hides(old.file) && !hides(now.file));
    var settings = new ArrayList<ObjectChange.Setting>();
    boolean unknown = false;
    // A network cannot be changed, but tasks and the list of networks describe it differently.
    if (kind != ObjectKind.NETWORK || recreated) {
      for (ObjectChange.Setting setting : specs.between(spec.apply(before), spec.apply(after))) {
        boolean hidden = setting.before().equals(HIDDEN) && setting.after().equals(HIDDEN);
        unknown |= hidden && !comparable;
        if (hidden ? comparable : !setting.before().equals(setting.after())) {
          settings.add(setting);
        }
      }
    }
    var remarks =
        new ArrayList<String>(
            recreated
                ? List.of(
                    kind == ObjectKind.NODE
                        ? "it has left and joined again"
                        : "it was removed and created again")
                : List.of());
    if (before instanceof Node was && after instanceof Node is) {
      settings.addAll(status(was, is));
    } else if (before instanceof Service was && after instanceof Service is) {
      tasks(was, is).ifPresent(remarks::add);
      if (unknown && was.getMeta().getVersion() != is.getMeta().getVersion()) {
        uncertain.add(name);
      }
    }
    if (!settings.isEmpty() || !remarks.isEmpty()) {
      differences.add(
          new DriftReport.Difference(
              kind.noun(),
              name,
              settings.isEmpty() && !recreated
                  ? ObjectChange.Operation.RESCHEDULE
                  : ObjectChange.Operation.CHANGE,
              settings,
              remarks));
    }
  }

  private static List<ObjectChange.Setting> summary(Object added) {
    return switch (added) {
      case Service service ->
          List.of(
              new ObjectChange.Setting(
                  "image",
                  Optional.empty(),
                  Optional.of(service.getSpec().getTask().getContainer().getImage())));
      case Node node ->
          List.of(
              new ObjectChange.Setting(
                  "role",
                  Optional.empty(),
                  Optional.of(Prose.word(node.getSpec().getDesiredRole()))));
      default -> List.of();
    };
  }

  private static List<ObjectChange.Setting> status(Node before, Node after) {
    SortedMap<String, String> was = facts(before);
    SortedMap<String, String> is = facts(after);
    return Stream.concat(was.keySet().stream(), is.keySet().stream())
        .distinct()
        .map(name ->
            new ObjectChange.Setting(
                name, Optional.ofNullable(was.get(name)), Optional.ofNullable(is.get(name))))
        .filter(setting -> !setting.before().equals(setting.after()))
        .toList();
  }

  /** Returns what a node reports. Which manager leads is left out, since it changes by itself. */
  private static SortedMap<String, String> facts(Node node) {
    NodeDescription description = node.getDescription();
    var facts = new TreeMap<String, String>();
    facts.put("state", Prose.word(node.getStatus().getState()));
    facts.put("address", node.getStatus().getAddress());
    facts.put("engine_version", description.getEngineVersion());
    facts.put(
        "platform",
        description.getPlatform().getOs() + "/" + description.getPlatform().getArchitecture());
    facts.put("cpus", NodeFault.Shrink.decimal(description.getResources().getNanoCpus()));
    // Rounded, because each boot leaves the kernel a few pages more or less.
    facts.put(
        "memory",
        String.format(
            Locale.ROOT,
            "%.1f GiB",
            description.getResources().getMemoryBytes() / (double) (1 << 30)));
    description
        .getEngineLabelsMap()
        .forEach((key, value) -> facts.put("engine_labels." + key, value));
    description
        .getPluginsList()
        .forEach(plugin -> facts.put("plugins[" + plugin.getName() + "]", plugin.getType()));
    if (node.hasManagerStatus()) {
      facts.put("manager_status", Prose.word(node.getManagerStatus().getReachability()));
    }
    return facts;
  }

  private Optional<String> tasks(Service before, Service after) {
    return DriftReport.moves("running tasks", old.running(before), now.running(after));
  }

  /** Returns the differences. */
  public DriftReport report() {
    return new DriftReport(
        date(old),
        date(now),
        differences,
        uncertain,
        warnings(),
        List.of(),
        "task",
        "service",
        "service");
  }

  private static String date(Side side) {
    return side.file.capturedAt().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private List<String> warnings() {
    var warnings = new ArrayList<String>();
    if (!uncertain.isEmpty()) {
      warnings.add(
          "Updated, with hidden values that cannot be compared: "
              + Prose.list(uncertain)
              + "."
              + (sameKey
                  ? ""
                  : " The files have no common hash key; import with --earlier FILE keeps that of"
                      + " FILE."));
    }
    if (now.file.capturedAt().isBefore(old.file.capturedAt())) {
      warnings.add("The second file is the older one.");
    }
    if (Collections.disjoint(
        old.store.all(ObjectKind.NODE).stream().map(Node::getId).toList(),
        now.store.all(ObjectKind.NODE).stream().map(Node::getId).collect(Collectors.toSet()))) {
      warnings.add("The files have no node in common, so they are probably of different swarms.");
    }
    for (ImportGap gap : ImportGap.values()) {
      if (gap != ImportGap.HASH_KEY
          && gap.isIn(old.file.capture()) != gap.isIn(now.file.capture())) {
        warnings.add(
            "Some differences may come from the %s import alone: %s."
                .formatted(
                    gap.isIn(old.file.capture()) ? "first" : "second",
                    gap.note().replaceFirst("[:,] $", "")));
      }
    }
    return warnings;
  }
}
