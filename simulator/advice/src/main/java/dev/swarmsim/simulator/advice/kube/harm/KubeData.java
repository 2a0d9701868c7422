package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.data.DataComparison;
import dev.swarmsim.simulator.advice.data.MountBacking;
import dev.swarmsim.simulator.advice.data.MountedPaths;
import dev.swarmsim.simulator.advice.data.ReplicaMounts;
import dev.swarmsim.simulator.advice.data.Writers;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Describes the mounts of a cluster's pods for the question about data. */
public record KubeData(KubeState state, UserAssumptions assumptions) {
  private static final Set<String> READ_ONLY =
      Set.of("configMap", "secret", "projected", "downwardAPI", "image");

  /** Compares pods of a workload with the successors that a model has placed. */
  public List<Observation> replaced(KubeWorkload workload, List<Tree> stopped, List<Tree> placed) {
    return compare(workload, stopped, replicas(workload, placed));
  }

  private List<Observation> compare(
      KubeWorkload workload, List<Tree> stopped, List<ReplicaMounts> started) {
    return started.isEmpty()
        ? List.of()
        : DataComparison.of(
            replicas(workload, stopped), started, state.ready(workload).size(), assumptions);
  }

  /** Returns what the steps up to a later state have done to the data of some workloads. */
  public List<Observation> until(KubeState later, List<WorkloadImpact> impacts) {
    var next = new KubeData(later, assumptions);
    var seen = new ArrayList<Observation>();
    var lifetimes = new ArrayList<Period<ReplicaMounts>>();
    var touched = new HashSet<KubeWorkload>();
    for (WorkloadImpact impact : impacts) {
      KubeWorkload workload = impact.workload();
      seen.addAll(ofTemplates(workload, next));
      if (!workload.isJob() && impact.levels().size() > 1) {
        touched.add(workload);
        seen.addAll(compare(workload, impact.stopped(), next.replicas(workload, impact.started())));
        impact
            .lifetimes()
            .forEach(life -> lifetimes.add(life.map(pod -> next.replica(workload, pod))));
      }
    }
    seen.addAll(Writers.of(lifetimes, () -> runningExcept(touched), assumptions));
    return seen;
  }

  /**
   * Compares the templates if no ready pod is replaced: with OnDelete or a partition, or if none
   * was ready.
   */
  private List<Observation> ofTemplates(KubeWorkload workload, KubeData next) {
    Tree old = state.object(workload);
    Tree now = next.state.object(workload);
    boolean changes =
        old.has("spec.template")
            && now.has("spec.template")
            && !old.tree("spec.template.spec").equals(now.tree("spec.template.spec"));
    if (!changes || !PodLevels.waiting(next.state, workload).isEmpty()) {
      return List.of();
    }
    List<Tree> pods = state.ready(workload).stream().filter(next.state::serves).toList();
    if (state.ready(workload).isEmpty()) {
      pods =
          next.state.ready(workload).stream()
              .map(pod -> fromTemplate(old, pod))
              .filter(this::hasBoundClaims)
              .toList();
    }
    List<Tree> asBefore = pods.stream().map(pod -> fromTemplate(old, pod)).toList();
    List<ReplicaMounts> changed =
        next.replicas(workload, pods.stream().map(pod -> fromTemplate(now, pod)).toList());
    var seen = new ArrayList<>(compare(workload, asBefore, changed));
    // A rollback returns to the mounts that the pods still have.
    seen.retainAll(compare(workload, pods, changed));
    // What any replacement would lose is not due to the change.
    seen.removeAll(compare(workload, asBefore, replicas(workload, asBefore)));
    return List.copyOf(seen);
  }

  private boolean hasBoundClaims(Tree pod) {
    return !Pods.claims(pod).isEmpty() && state.volumes(pod).size() == Pods.claims(pod).size();
  }

  private static Tree fromTemplate(Tree workload, Tree pod) {
    Tree spec = workload.tree("spec.template.spec");
    var volumes = new ArrayList<>(spec.trees("volumes"));
    for (Tree claim : workload.trees("spec.volumeClaimTemplates")) {
      volumes.addFirst(
          Tree.of(
              "name",
              claim.name(),
              "persistentVolumeClaim",
              Tree.of("claimName", claim.name() + "-" + pod.name())));
    }
    return pod.put(
        "spec", spec.put("volumes", List.copyOf(volumes)).put("nodeName", Pods.node(pod)));
  }

  /** Returns the data that ends with a workload that is removed or scaled to zero. */
  List<Observation> ofRemoved(KubeWorkload workload) {
    return DataComparison.ofRemoved(replicas(workload, state.ready(workload)), assumptions);
  }

  /** Returns the directories that have two writers now. */
  public List<Observation> present() {
    return Writers.present(runningExcept(Set.of()), assumptions);
  }

  private List<ReplicaMounts> runningExcept(Set<KubeWorkload> excluded) {
    var running = new ArrayList<ReplicaMounts>();
    for (KubeWorkload workload : state.workloads()) {
      if (!workload.isJob() && !excluded.contains(workload)) {
        running.addAll(replicas(workload, state.ready(workload)));
      }
    }
    return running;
  }

  private List<ReplicaMounts> replicas(KubeWorkload workload, List<Tree> pods) {
    return pods.stream().map(pod -> replica(workload, pod)).toList();
  }

  private ReplicaMounts replica(KubeWorkload workload, Tree pod) {
    var tables = new ArrayList<MountedPaths>();
    Stream.concat(pod.trees("spec.containers").stream(), Pods.lastingContainers(pod))
        .distinct()
        .forEach(container -> tables.add(table(pod, container)));
    return new ReplicaMounts(workload.subject(), slot(workload, pod), Pods.node(pod), tables);
  }

  /**
   * The pods of a deployment are interchangeable. Those of an operator are identified by their
   * claims.
   */
  private static String slot(KubeWorkload workload, Tree pod) {
    if (workload.is(ApiKind.DAEMON_SET)) {
      return Pods.node(pod);
    }
    if (workload.is(ApiKind.STATEFUL_SET)) {
      return pod.name();
    }
    return workload.builtIn().isPresent() ? "" : String.join(" ", Pods.claims(pod));
  }

  private MountedPaths table(Tree pod, Tree container) {
    var variables = new TreeMap<String, String>();
    for (Tree variable : container.trees("env")) {
      String field = variable.text("valueFrom.fieldRef.fieldPath");
      variables.put(variable.text("name"), field.isEmpty() ? variable.text("value") : field);
    }
    var entries = new ArrayList<MountedPaths.Entry>();
    for (Tree mount : container.trees("volumeMounts")) {
      entries.add(entry(pod, mount, subPath(pod, mount, variables)));
    }
    container.trees("volumeDevices").forEach(device -> entries.add(entry(pod, device, "")));
    List<String> assignments = variables.entrySet().stream().map(Object::toString).toList();
    return new MountedPaths(
        container.text("name"),
        new MountedPaths.Program(
            container.text("image"),
            container.texts("command"),
            container.texts("args"),
            assignments),
        entries);
  }

  private static String subPath(Tree pod, Tree mount, Map<String, String> variables) {
    if (!mount.has("subPathExpr")) {
      return mount.text("subPath");
    }
    String path = mount.text("subPathExpr");
    for (Map.Entry<String, String> variable : variables.entrySet()) {
      String value = variable.getValue();
      path =
          path.replace(
              "$(" + variable.getKey() + ")",
              value.matches("metadata\\.(name|namespace|uid)|spec\\.nodeName")
                  ? pod.text(value)
                  : value);
    }
    return path;
  }

  private MountedPaths.Entry entry(Tree pod, Tree mount, String subPath) {
    Tree volume =
        pod.trees("spec.volumes").stream()
            .filter(one -> one.text("name").equals(mount.text("name")))
            .findFirst()
            .orElse(Tree.EMPTY);
    String type =
        volume.keys().stream().filter(key -> !key.equals("name")).findFirst().orElse("emptyDir");
    boolean writable =
        !mount.flag("readOnly") && !volume.tree(type).flag("readOnly") && !READ_ONLY.contains(type);
    return new MountedPaths.Entry(
        mount.text("mountPath", mount.text("devicePath")),
        mount.text("name"),
        storage(pod, type, volume).below(subPath),
        writable);
  }

  private MountBacking storage(Tree pod, String type, Tree volume) {
    String label = "the " + type + " volume " + volume.text("name");
    Tree source = volume.tree(type);
    if (READ_ONLY.contains(type) || type.matches("emptyDir|ephemeral|gitRepo")) {
      // Only a directory on a disk outlasts a reboot.
      return new MountBacking(
          MountBacking.Type.SCRATCH,
          label,
          source.text("medium").isEmpty() ? pod.uid() + label : "");
    }
    return switch (type) {
      case "persistentVolumeClaim" -> claim(pod.namespace(), source.text("claimName"));
      case "hostPath" -> MountBacking.ofHost(source.text("path"));
      case "nfs" -> nfs("the NFS server " + source.text("server"), source);
      default -> new MountBacking(MountBacking.Type.SHARED, label, source.toString());
    };
  }

  /**
   * A pod stays with its volume, unless that is a host path without an affinity. The copy's own
   * provisioner uses such a path for any storage.
   */
  private MountBacking claim(String namespace, String name) {
    String label = "the claim " + name;
    String bound =
        state
            .objects()
            .find(ApiKind.CLAIM, namespace, name)
            .orElse(Tree.EMPTY)
            .text("spec.volumeName");
    Tree volume = state.objects().find(ApiKind.VOLUME, "", bound).orElse(Tree.EMPTY).tree("spec");
    if (volume.has("hostPath")
        && !volume.has("nodeAffinity")
        && !volume.text("hostPath.path").equals("/var/local-path/" + bound)) {
      return MountBacking.ofHost(volume.text("hostPath.path"));
    }
    return volume.has("nfs")
        ? nfs(label, volume.tree("nfs"))
        : new MountBacking(MountBacking.Type.SHARED, label, namespace + "/" + name);
  }

  private static MountBacking nfs(String label, Tree source) {
    return new MountBacking(MountBacking.Type.SHARED, label, "nfs " + source.text("server"))
        .below(source.text("path"));
  }
}
