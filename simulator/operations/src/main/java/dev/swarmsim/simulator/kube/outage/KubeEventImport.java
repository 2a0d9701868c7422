package dev.swarmsim.simulator.kube.outage;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.KubectlOutput;
import dev.swarmsim.simulator.machine.NodeSoftware.Start;
import dev.swarmsim.simulator.outage.EventImport;
import dev.swarmsim.simulator.outage.EventRecord;
import dev.swarmsim.simulator.outage.OutageTimeline;
import dev.swarmsim.simulator.outage.RealEvent;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.text.Prose;
import java.io.Reader;
import java.time.DateTimeException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The events of Kubernetes, from the API groups {@code v1} and {@code events.k8s.io}. */
public final class KubeEventImport implements EventImport {
  private static final Pattern SIGN = Pattern.compile("(involvedObject|regarding)\"?\\s*:");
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

  @Override
  public boolean recognizes(String head) {
    // In a dump of one file, the events follow the nodes.
    return SIGN.matcher(head).find() || head.contains("NodeList");
  }

  /** Returns whether a text has the table that kubectl prints by default. */
  public static boolean isTable(String head) {
    return TABLE.matcher(head).find();
  }

  @Override
  public void read(String source, Reader text, EventRecord into) {
    var problems = new TreeMap<String, Set<String>>();
    Optional<String> damage = KubectlOutput.readEvents(text, event -> add(event, into, problems));
    damage.ifPresent(
        where ->
            into.note("left out: a part of " + source + " that is damaged or cut off " + where));
    problems.forEach((sort, names) -> into.note("left out: " + sort + ": " + Prose.list(names)));
  }

  private static void add(Tree event, EventRecord into, Map<String, Set<String>> problems) {
    String about = event.has("regarding") ? "regarding." : "involvedObject.";
    String type = first(event, about + "kind");
    String kind = type + " " + first(event, "reason");
    String object =
        (type.equals("Node") ? "" : first(event, about + "namespace", "metadata.namespace") + "/")
            + first(event, about + "name");
    String message = first(event, "message", "note");
    boolean ofKubelet =
        first(
                event,
                "source.component",
                "deprecatedSource.component",
                "reportingComponent",
                "reportingController")
            .equals("kubelet");
    Optional<List<String>> values =
        KubeEventKind.valuesOf(
            kind,
            message,
            first(event, about + "fieldPath").replaceAll("^[^{]*\\{|}$", ""),
            ofKubelet
                ? first(event, "source.host", "deprecatedSource.host", "reportingInstance")
                : "");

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
    if (firstNanos == 0 || kind.endsWith(" ")) {
      problems
          .computeIfAbsent(
              "events without a valid time or a reason, about", sort -> new TreeSet<>())
          .add(object);
      return;
    }
    Matcher name = NAME.matcher(first(event, "metadata.name"));
    if (name.find()
        && Math.abs(Long.parseLong(name.group(1), 16) - firstNanos) < RealEvent.SECOND) {
      firstNanos = Long.parseLong(name.group(1), 16);
    }

    // A repeated event has only its first and its last time, and a combined one only its last
    // message.
    boolean combined = message.startsWith(COMBINED);
    if (!combined || lastNanos <= firstNanos) {
      into.add(firstNanos, kind, object, values);
    }
    if (lastNanos > firstNanos) {
      into.add(lastNanos, kind, object, values);
    }
    boolean incomplete =
        Stream.of("count", "deprecatedCount", "series.count")
            .anyMatch(
                path ->
                    event.at(path) instanceof Number count
                        && count.longValue() > (combined ? 1 : 2));
    if (incomplete && CAUSE.matcher(kind).matches()) {
      problems
          .computeIfAbsent(
              "repeated events whose times Kubernetes has not kept, about", sort -> new TreeSet<>())
          .add(object);
    }
  }

  private static String first(Tree event, String... paths) {
    for (String path : paths) {
      if (event.at(path) instanceof String text && !text.isEmpty()) {
        return text;
      }
    }
    return "";
  }

  private static long time(Tree event, String... paths) {
    try {
      return Times.parse(first(event, paths));
    } catch (DateTimeException invalid) {
      return 0;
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
    boolean hasKubelets =
        events.stream().anyMatch(event -> !KubeEventKind.kubelet(event).isEmpty());
    if (!hasKubelets && !events.isEmpty()) {
      into.note(
          "note: no event comes from a kubelet, so drains, new images and most returns of nodes"
              + " cannot be seen");
      into.counts().lacksStarts();
    }
    new KubeNodeCauses(file, events, workloads, into).addAll();
    for (Tree workload : workloads.all()) {
      new KubeWorkloadCauses(workload, workloads, into).addAll();
      countPods(workload, workloads, hasKubelets, into);
    }
  }

  private static void countPods(
      Tree workload, WorkloadEvents workloads, boolean hasKubelets, OutageTimeline into) {
    for (Tree pod : workloads.pods(workload)) {
      if (Pods.isActive(pod) && Pods.isReady(pod)) {
        into.counts().started(0, workload.key(), pod.key(), Pods.node(pod));
      }
    }
    String main = workload.trees("spec.template.spec.containers").getFirst().text("name");
    for (RealEvent event : workloads.events(workload)) {
      KubeEventKind kind = KubeEventKind.of(event);
      if (!hasKubelets) {
        into.counts().forget(event.nanos(), workload.key());
      } else if (kind == KubeEventKind.STARTED && KubeEventKind.container(event).equals(main)) {
        into.counts()
            .started(event.nanos(), workload.key(), event.object(), KubeEventKind.kubelet(event));
        into.use(event);
      } else if (kind == KubeEventKind.STOPPED) {
        into.counts().stopped(event.nanos(), workload.key(), event.object());
        into.use(event);
      }
    }
  }

  @Override
  public Optional<Start> rewind(
      ImportedCluster later, List<RealEvent> events, Consumer<String> assumptions) {
    return new EarlierCluster(((ClusterFile) later).capture(), events, assumptions).start();
  }
}
