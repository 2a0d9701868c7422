package dev.swarmsim.cli.operate.kube;

import dev.swarmsim.cli.operate.remote.ProgramPath;
import dev.swarmsim.cli.operate.source.ImportRequest;
import dev.swarmsim.cli.operate.source.Importer;
import dev.swarmsim.cli.operate.source.SavedInput;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.outage.KubeEventImport;
import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterCollector;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kube.imported.KubectlOutput;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import dev.swarmsim.simulator.scenario.FileLimit;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads a Kubernetes cluster through kubectl, or from its saved output.
 *
 * @param context the value of {@code --context}
 */
public record KubeImporter(KubeImportOptions options, Optional<String> context)
    implements Importer {
  /** Each kubectl spends most of its time on its start and on the login. */
  static final int PARALLEL_REQUESTS = 4;

  /**
   * The numerous kinds that no manifest describes, and whose managed fields would only cost time.
   */
  private static final List<ApiKind> GENERATED =
      List.of(ApiKind.POD, ApiKind.NODE, ApiKind.REPLICA_SET, ApiKind.CONTROLLER_REVISION);

  private static final int PROGRESS_STEP = 20_000;
  private static final String FORBIDDEN = "forbidden";
  private static final String ROLE = "the least role for an import: " + ImportedKinds.roleCommand();

  @Override
  public String orchestrator() {
    return "kubernetes";
  }

  @Override
  public String extension() {
    return ".cluster";
  }

  @Override
  public boolean recognizes(SavedInput saved) {
    return saved.anyMatch(text ->
        KubectlOutput.hasStoredObjects(text.head())
            || (text.named() && KubectlOutput.isIn(text.head())))
        || saved.hasArchive();
  }

  @Override
  public boolean hasOptions() {
    return options.kubeconfig().isPresent();
  }

  @Override
  public EventImport events() {
    return new KubeEventImport();
  }

  @Override
  public Result read(ImportRequest request) {
    HiddenValues key =
        request
            .earlier()
            .map(file -> ImportRequest.parse(file, ClusterFile::parse).capture().hidden())
            .filter(HiddenValues::canCompare)
            .orElseGet(request::newKey);
    var items = new AtomicLong();
    Runnable progress =
        () -> {
          long count = items.incrementAndGet();
          if (count % PROGRESS_STEP == 0) {
            request.warnings().accept("reading: " + Prose.count(count, "object") + " so far");
          }
        };
    ClusterCapture read =
        request.saved().isEmpty()
            ? live(request, key, progress)
            : saved(request.saved(), key, progress);
    if (items.get() >= PROGRESS_STEP) {
      request.warnings().accept("preparing the file");
    }
    ClusterCapture hidden = request.withValues() ? read : PrivateValues.hide(read, key);
    ClusterFile file =
        ClusterFile.of((request.keep(key) ? hidden : hidden.withoutKey()).withDown(request.down()));
    if (file.text().getBytes(StandardCharsets.UTF_8).length > FileLimit.CLUSTER.maxBytes()) {
      throw new ImportException(
          "the cluster is too large for a file of 512 MiB (%s); import the saved output of fewer namespaces"
              .formatted(file.summary()));
    }
    var report = new ArrayList<>(file.notes());
    report.addFirst("read " + file.summary());
    report.add("assumed: a local network, images pull in seconds, programs continue as they were");
    var forbidden = new TreeMap<>(hidden.custom().unread());
    forbidden.values().removeIf(reason -> !reason.equals(FORBIDDEN));
    if (forbidden.keySet().removeAll(CustomResources.FIXED_LISTS)
        || hidden.unread().containsValue(FORBIDDEN)) {
      report.add(ROLE);
    }
    if (!forbidden.isEmpty()) {
      report.add(
          "the role with which plan can compare these custom resources: "
              + CustomResources.roleCommand(forbidden.keySet()));
    }
    return new Result(file.text(), report, "check");
  }

  private static ClusterCapture saved(SavedInput input, HiddenValues key, Runnable progress) {
    var collector = new ClusterCollector(key);
    var modified = new TreeSet<>(List.of(Instant.EPOCH));
    var _ =
        input.anyMatch(text -> {
          if (text.named() || KubectlOutput.mayBeIn(text.head())) {
            collector.read(text.name(), text.named(), text.content(), progress);
            modified.add(text.modified());
          }
          return false;
        });
    input.forEachLeftOut(collector::leaveOut);
    return collector.capture(collector.savedAt(modified.last()));
  }

  private ClusterCapture live(ImportRequest request, HiddenValues key, Runnable progress) {
    if (ProgramPath.find("kubectl", request.context().environment()).isEmpty()) {
      request
          .warnings()
          .accept("to save the cluster where kubectl works: " + ImportedKinds.saveCommand());
    }
    var flags = new ArrayList<String>();
    options.kubeconfig().ifPresent(file -> flags.add("--kubeconfig=" + file));
    context.ifPresent(name -> flags.add("--context=" + name));
    var collector = new ClusterCollector(key);
    try (var kubectl = new Kubectl(flags, request.context(), request.timeoutNanos())) {
      // It runs alone, so that a login happens once.
      List<Tree> version = kubectl.version().await().requireOutput();
      collector.add("kubectl version", version);
      kubectl.setVersion(version);
      var running = new ArrayDeque<Kubectl.Call<List<Tree>>>();
      Iterator<ApiKind> next = ImportedKinds.ALL.iterator();
      for (ApiKind kind : ImportedKinds.ALL) {
        while (running.size() < PARALLEL_REQUESTS && next.hasNext()) {
          ApiKind later = next.next();
          running.add(
              kubectl.get(ImportedKinds.resource(later), !GENERATED.contains(later), progress));
        }
        Kubectl.Ended<List<Tree>> ended = running.remove().await();
        if (ImportedKinds.REQUIRED.contains(kind)
            && reasonToSkip(ended).equals(Optional.of(FORBIDDEN))) {
          throw new ImportException(
              "a copy needs the %s, but %s failed: %s\n  %s"
                  .formatted(kind.plural(), ended.command(), ended.error(), ROLE));
        }
        reasonToSkip(ended)
            .ifPresentOrElse(
                reason -> collector.skip(kind, reason),
                () -> collector.addAll(kind, ended.requireOutput()));
      }
      new CustomReader(kubectl, collector.custom(), key, progress).read();
    }
    return collector.capture(Instant.now());
  }

  /** Any other error, such as a lost connection, ends the import. */
  static Optional<String> reasonToSkip(Kubectl.Ended<?> ended) {
    if (ended.exitCode() == 0) {
      return Optional.empty();
    } else if (ended.error().contains("(Forbidden)")) {
      return Optional.of(FORBIDDEN);
    }
    return Optional.of("not served")
        .filter(_ ->
            ended.error().contains("doesn't have a resource type")
                || ended.error().contains("(NotFound)"));
  }
}
