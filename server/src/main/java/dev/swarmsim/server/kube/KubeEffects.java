package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.kubelet.PodReference;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.server.observed.EffectLog;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the effects in the committed changes of Kubernetes.
 *
 * <p>It counts the causes of restarts, and not the pods that a rollout replaces. Their number
 * depends on timing, as when a second rollout overtakes the first.
 */
final class KubeEffects implements PlaneListener {
  private static final Set<ApiKind> ROLLING =
      EnumSet.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET);

  private record Key(ApiKind kind, String key) {}

  private final ObjectCache objects;
  private final EffectLog log;

  /**
   * The pods that the cluster has asked to delete, and the workloads that it has asked to scale.
   */
  private final Set<Key> requestedByCluster = new HashSet<>();

  private final Set<String> deletedIds = new HashSet<>();

  /**
   * The ids of objects that were created for a deleted owner. A correct controller with an old
   * cache does that, and the garbage collector removes them immediately.
   */
  private final Set<String> garbage = new HashSet<>();

  private long revision;

  KubeEffects(ObjectCache objects, EffectLog log) {
    this.objects = objects;
    this.log = log;
    objects.all(ApiKind.SECRET).forEach(this::secretWritten);
  }

  /** Returns the revision of the latest change. */
  long revision() {
    return revision;
  }

  @Override
  public void called(ApiRequest request) {
    boolean deletesPod = request.kind() == ApiKind.POD && request.verb() == ApiRequest.Verb.DELETE;
    if (deletesPod || (!request.isRead() && request.subresource().equals("scale"))) {
      requestedByCluster.add(new Key(request.kind(), request.key()));
    }
  }

  @Override
  public void committed(CommittedChange change) {
    revision = change.revision();
    ApiKind kind = change.kind();
    Tree object = change.object();
    if (kind != ApiKind.POD && !counts(kind, object)) {
      return;
    }
    if (change.before().isEmpty()) {
      created(kind, object);
    } else if (!change.before().isDeleting() && (change.after().isEmpty() || object.isDeleting())) {
      deleted(kind, object);
    } else if (ROLLING.contains(kind)) {
      updated(kind, change.before(), object);
    }
    if (change.after().isEmpty()) {
      deletedIds.add(object.uid());
      requestedByCluster.remove(new Key(kind, object.key()));
    } else if (kind == ApiKind.SECRET && !garbage.contains(object.uid())) {
      secretWritten(object);
    }
  }

  private boolean counts(ApiKind kind, Tree object) {
    return switch (kind) {
      case EVENT, LEASE -> false;
      case CLAIM -> !ApiKind.POD.controls(object);
      case SECRET -> !KubeApiObserver.isHelmRelease(object);
      case SERVICE_ACCOUNT -> !object.name().equals("default");
      case CONFIG_MAP -> !object.name().equals("kube-root-ca.crt");
      default -> !KubeApiObserver.isDerived(kind, object, objects);
    };
  }

  private void created(ApiKind kind, Tree object) {
    requestedByCluster.remove(new Key(kind, object.key()));
    List<Tree> owners = object.trees(Owners.PATH);
    if (!owners.isEmpty()
        && owners.stream().allMatch(one -> deletedIds.contains(one.text("uid")))) {
      garbage.add(object.uid());
      return;
    }
    log.appeared(object.uid());
    if (kind == ApiKind.POD) {
      podCreated(object);
    } else if (kind == ApiKind.JOB) {
      log.ran(name(kind, object));
    } else if (kind == ApiKind.CUSTOM || ROLLING.contains(kind)) {
      log.created(name(kind, object));
    }
  }

  private void podCreated(Tree pod) {
    for (PodReference input : PodReference.allOf(pod)) {
      if (input.kind() == ApiKind.SECRET) {
        log.secretUsed(KubeApiObserver.name("secret", pod.namespace(), input.name()));
      }
    }
    if (!counts(ApiKind.POD, pod)) {
      return;
    }
    if (pod.text("spec.restartPolicy").equals("Always")) {
      log.created(name(ApiKind.POD, pod));
    } else {
      log.ran(name(ApiKind.POD, pod));
    }
  }

  private void deleted(ApiKind kind, Tree object) {
    boolean byCluster =
        kind == ApiKind.POD && requestedByCluster.contains(new Key(kind, object.key()));
    if (byCluster || garbage.contains(object.uid())) {
      return;
    }
    if (counts(kind, object)) {
      log.deleted(name(kind, object), object.uid());
    } else if (!Pods.isFinished(object)) {
      log.restarted(workloadOf(object), object.uid());
    }
  }

  private ObjectName workloadOf(Tree pod) {
    Tree owner = Owners.controller(pod);
    if (ApiKind.REPLICA_SET.controls(pod)) {
      Tree set =
          objects.find(ApiKind.REPLICA_SET, pod.namespace(), owner.text("name")).orElse(Tree.EMPTY);
      owner = ApiKind.DEPLOYMENT.controls(set) ? Owners.controller(set) : owner;
    }
    return KubeApiObserver.name(owner.text("kind"), pod.namespace(), owner.text("name"));
  }

  private void updated(ApiKind kind, Tree before, Tree after) {
    boolean rolls = !after.text("spec.updateStrategy.type").equals("OnDelete");
    if (rolls && !kind.podTemplate(before).equals(kind.podTemplate(after))) {
      log.restarted(name(kind, after), after.uid());
    }
    long added = after.number("spec.replicas") - before.number("spec.replicas");
    boolean autoscaled = added != 0 && requestedByCluster.remove(new Key(kind, after.key()));
    if (added < 0 && !autoscaled) {
      log.scaledDown(name(kind, after));
    }
  }

  private void secretWritten(Tree secret) {
    Tree data = secret.tree("data");
    var values = new HashMap<String, String>();
    data.keys().forEach(key -> values.put(key, data.value(key)));
    log.secretWritten(name(ApiKind.SECRET, secret), values);
  }

  private static ObjectName name(ApiKind kind, Tree object) {
    String type = kind == ApiKind.CUSTOM ? object.text("kind") : kind.kind();
    return KubeApiObserver.name(type, object.namespace(), object.name());
  }
}
