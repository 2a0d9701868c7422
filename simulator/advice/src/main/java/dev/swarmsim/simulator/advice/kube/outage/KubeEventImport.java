package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.advice.outage.EventRecord;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.PastedText;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonSearch;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.KubectlOutput;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import java.io.Reader;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The events of Kubernetes, from the API groups {@code v1} and {@code events.k8s.io}. */
public final class KubeEventImport implements EventImport {
  private static final Pattern SIGN = Pattern.compile("(involvedObject|regarding)\\\\*+\"?\\s*:");
  private static final Pattern YAML_OR_DUMP =
      Pattern.compile("(?m)^[ -]*+(involvedObject|regarding|apiVersion):|NodeList");
  private static final Pattern TABLE =
      Pattern.compile("LAST ?SEEN\\s.*REASON|\\b\\d+[smhd]\\s++(Normal|Warning)\\s++[A-Z]");

  /** The name of an event ends with the time of its first occurrence, in nanoseconds. */
  private static final Pattern NAME = Pattern.compile("\\.([0-7][0-9a-f]{15})$");

  private static final String COMBINED = "(combined from similar events)";

  /** The kinds that are causes, so that it matters if some of their occurrences are lost. */
  private static final Pattern CAUSE =
      Pattern.compile(
          "Node Node(Not)?(Ready|Schedulable)|Deployment ScalingReplicaSet|StatefulSet"
              + " SuccessfulDelete");

  /** The kinds that become steps, and whose message always has the same form. */
  private static final List<String> WITH_KNOWN_MESSAGE =
      List.of("Deployment ScalingReplicaSet", "Pod Scheduled", "Pod Pulling");

  /** An event is any object that names the object which it is about. */
  private record Shape(Consumer<Tree> events) implements JsonSearch.Finds {
    @Override
    public boolean isKey(String key) {
      return KubectlOutput.EVENT_KEYS.contains(key);
    }

    @Override
    public boolean mayBeIn(String text) {
      return SIGN.matcher(text).find();
    }

    @Override
    public boolean object(Map<?, ?> event) {
      boolean whole =
          event.get("involvedObject") instanceof Map || event.get("regarding") instanceof Map;
      if (whole) {
        events.accept((Tree) Tree.fromJson(event));
      }
      return whole;
    }
  }

  @Override
  public boolean recognizes(String head) {
    // In a dump of one file, the events follow the nodes.
    String clean = PastedText.clean(head);
    return SIGN.matcher(clean).find() || clean.contains("NodeList");
  }

  /** Returns whether a text has the table that kubectl prints by default. */
  public static boolean isTable(String head) {
    return TABLE.matcher(PastedText.clean(head)).find();
  }

  @Override
  public void read(String source, String head, Reader text, EventRecord into) {
    var problems = new TreeMap<String, Set<String>>();
    Consumer<Tree> events = event -> add(event, into, problems);
    var clean = new PastedText(text);
    into.unread(
        source,
        YAML_OR_DUMP.matcher(PastedText.clean(head)).find()
            ? KubectlOutput.readEvents(clean, events)
            : JsonSearch.search(clean, new Shape(events)));
    problems.forEach((sort, names) -> into.note("left out: " + sort + ": " + Prose.list(names)));
  }

  private static void add(Tree event, EventRecord into, Map<String, Set<String>> problems) {
    String about = event.has("regarding") ? "regarding." : "involvedObject.";
    String type = first(event, about + "kind");
    String kind = type + " " + first(event, "reason");
    String object =
        (type.equals("Node") ? "" : first(event, about + "namespace", "metadata.namespace") + "/")
            + first(event, about + "name");
    String message = first(event, "message", "note").replaceAll(" +", " ");
    boolean ofKubelet =
        first(
                event,
                "source.component",
                "deprecatedSource.component",
                "reportingComponent",
                "reportingController")
            .equals("kubelet");
    var values =
        new ArrayList<>(
            KubeEventKind.valuesOf(kind, message, first(event, "type").equals("Warning")));
    if (values.isEmpty() && WITH_KNOWN_MESSAGE.contains(kind)) {
      into.noteDamage(
          "left out: an event %s about %s, whose message cannot be read".formatted(kind, object));
    } else if (!values.isEmpty()) {
      values.add(object.matches(".*-\\d{1,4}") ? first(event, about + "uid") : "");
      values.add(first(event, about + "fieldPath").replaceAll("^[^{]*\\{|}$", ""));
      values.add(
          ofKubelet
              ? first(event, "source.host", "deprecatedSource.host", "reportingInstance")
              : "");
    }
    long firstNanos =
        time(
            event,
            "eventTime",
            "firstTimestamp",
            "deprecatedFirstTimestamp",
            "lastTimestamp",
            "metadata.creationTimestamp");
    long lastNanos =
        time(event, "series.lastObservedTime", "lastTimestamp", "deprecatedLastTimestamp");
    if (firstNanos <= 0 || lastNanos < 0 || kind.endsWith(" ")) {
      problems
          .computeIfAbsent("events without a valid time or a reason, about", _ -> new TreeSet<>())
          .add(object);
      return;
    }
    Matcher name = NAME.matcher(first(event, "metadata.name"));
    if (name.find() && Math.abs(Long.parseLong(name.group(1), 16) - firstNanos) < SECOND_NANOS) {
      firstNanos = Long.parseLong(name.group(1), 16);
    }

    // A repeated event has only its first and its last time, and a combined one only its last
    // message.
    boolean combined = message.startsWith(COMBINED);
    int count = 1;
    for (String path : List.of("count", "deprecatedCount", "series.count")) {
      count = event.at(path) instanceof Number given ? Math.max(count, given.intValue()) : count;
    }
    if (!combined || lastNanos <= firstNanos) {
      into.add(new RealEvent(firstNanos, kind, object, values, 1, firstNanos));
    }
    if (lastNanos > firstNanos) {
      into.add(new RealEvent(lastNanos, kind, object, values, count, firstNanos));
    }
    if (count > (combined ? 1 : 2) && CAUSE.matcher(kind).matches()) {
      problems
          .computeIfAbsent(
              "repeated events whose times Kubernetes has not kept, about", _ -> new TreeSet<>())
          .add(object);
    }
  }

  private static String first(Tree event, String... paths) {
    for (String path : paths) {
      if (event.at(path) instanceof String text && !text.isBlank()) {
        return text.strip();
      }
    }
    return "";
  }

  /** Returns 0 for no time, and -1 for an invalid one. */
  private static long time(Tree event, String... paths) {
    try {
      return Times.parse(first(event, paths));
    } catch (DateTimeException invalid) {
      return -1;
    }
  }

  /** The time of an import is rounded down to a second. */
  @Override
  public long capturedNanos(ImportedCluster cluster) {
    return RealEvent.nanosOf(((ClusterFile) cluster).capture().captured().plusSeconds(1));
  }

  @Override
  public void interpret(ImportedCluster cluster, List<RealEvent> events, OutageTimeline into) {
    var file = (ClusterFile) cluster;
    var workloads = new WorkloadEvents(file.capture(), events);
    workloads.unknown().forEach(name -> into.omit("workloads that are not in the import", name));
    if (!events.isEmpty()
        && events.stream().allMatch(event -> KubeEventKind.kubelet(event).isEmpty())) {
      into.note(
          "note: no event comes from a kubelet, so drains, new images and most returns of nodes"
              + " cannot be seen");
    }
    for (RealEvent event : events) {
      if (KubeEventKind.isWarning(event) && workloads.ownerOf(event).isEmpty()) {
        into.omit("warnings about other objects than the imported workloads", event.kind());
      }
    }
    var nodes = new KubeNodeCauses(file, events, workloads, into);
    nodes.addAll();
    for (Tree workload : workloads.all()) {
      List<PodHistory> pods = PodHistory.of(workload, workloads, nodes, into.span());
      var releases = new KubeReleases(workload, workloads, pods, into);
      new KubeWorkloadCauses(workload, workloads, pods, releases, into).addAll();
      new KubePodCauses(workload, pods, releases, nodes, into, new ArrayList<>())
          .addAll(workloads.events(workload));
    }
  }

  @Override
  public Optional<Start> rewind(
      ImportedCluster later,
      List<RealEvent> events,
      long sinceNanos,
      Consumer<String> assumptions) {
    return new EarlierCluster((ClusterFile) later, events, assumptions).start(sinceNanos);
  }
}
