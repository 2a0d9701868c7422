package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.UserWrite;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns the writes of kubectl into the changes of a plan, with the doubts about them. */
final class WrittenObjects {
  private final KubeUnknowns unknowns;
  private final KubeState before;
  private final KubeState submitted;
  private final KubeObservations observations;
  private final CustomChanges custom;
  private final boolean withValues;

  /** The images that a ready pod has. */
  private final Set<String> tried;

  private final List<ObjectChange> changes = new ArrayList<>();
  private final List<String> unchanged = new ArrayList<>();
  private final List<String> doubts = new ArrayList<>();
  private final List<String> unimported = new ArrayList<>();

  /**
   * @param submitted the cluster when kubectl had ended
   */
  WrittenObjects(
      KubeUnknowns unknowns,
      KubeState before,
      KubeState submitted,
      KubeObservations observations,
      CustomChanges custom,
      boolean withValues) {
    this.unknowns = unknowns;
    this.before = before;
    this.submitted = submitted;
    this.observations = observations;
    this.custom = custom;
    this.withValues = withValues;
    this.tried =
        before.objects().unsorted(ApiKind.POD).stream()
            .filter(Pods::isReady)
            .flatMap(pod -> ObjectDiff.images(pod).stream())
            .collect(Collectors.toSet());
  }

  /** Adds a write that has succeeded. */
  void add(UserWrite write) {
    ApiKind kind = write.request().kind();
    String key =
        write.request().verb() == ApiRequest.Verb.CREATE
            ? kind.key(write.result().body())
            : write.request().key();
    Tree old = before.objects().find(kind, key).orElse(Tree.EMPTY);
    Tree now = submitted.objects().find(kind, key).orElse(Tree.EMPTY);
    if (write.request().verb() == ApiRequest.Verb.DELETE) {
      add(write, ObjectChange.Operation.REMOVE, List.of(), old, Tree.EMPTY);
    } else if (old.isEmpty()) {
      if (!custom.addCreated(kind, now)) {
        add(write, ObjectChange.Operation.ADD, ObjectDiff.summary(now), old, now);
      }
    } else {
      List<ObjectChange.Setting> settings = ObjectDiff.between(kind, old, now, withValues);
      if (settings.isEmpty() && old.tree("spec").equals(now.tree("spec"))) {
        addUnchanged(write, now);
      } else {
        add(write, ObjectChange.Operation.CHANGE, settings, old, now);
      }
    }
  }

  private void addUnchanged(UserWrite write, Tree object) {
    ApiKind kind = write.request().kind();
    String type =
        kind == ApiKind.CUSTOM
            ? ApiKind.qualifiedKind(object).toLowerCase(Locale.ROOT)
            : kind.resource().qualified(KubePlanner.noun(kind));
    unchanged.add(type + "/" + write.name());
  }

  private void add(
      UserWrite write,
      ObjectChange.Operation operation,
      List<ObjectChange.Setting> settings,
      Tree old,
      Tree now) {
    ApiKind kind = write.request().kind();
    String namespace = write.request().namespace();
    if (kind == ApiKind.SECRET && operation != ObjectChange.Operation.REMOVE) {
      if (unknowns.isAssumed(old)) {
        doubts.addAll(new DroppedKeys(submitted, unknowns).ofSecret(old, now));
      }
    } else {
      (ImportedKinds.ALL.contains(kind) ? doubts : unimported)
          .addAll(unknowns.unread().in(namespace, kind));
    }
    unknowns.ofChange(old).filter(_ -> kind != ApiKind.POD).ifPresent(doubts::add);
    if (settings.stream().anyMatch(setting -> setting.name().equals("replicas"))) {
      doubts.addAll(unknowns.unread().in(namespace, ApiKind.AUTOSCALER));
    }
    if (unknowns.lacksHashKey() && settings.stream().anyMatch(ObjectDiff::isHidden)) {
      doubts.add("hidden values, which the file has no key to compare" + HashKeys.HINT);
    }
    Tree object = now.isEmpty() ? old : now;
    boolean hasPods =
        KubeWorkload.KINDS.contains(kind)
            || (kind == ApiKind.POD && Owners.controller(object).isEmpty());
    boolean known = unknowns.unread().knows(kind, namespace);
    changes.add(
        new ObjectChange(
            kind == ApiKind.CUSTOM ? CustomChanges.noun(object) : KubePlanner.noun(kind),
            write.label(),
            known ? operation : ObjectChange.Operation.UNKNOWN,
            known ? settings : List.of(),
            Optional.of(new KubeWorkload(kind.kind(), namespace, write.name()))
                .filter(_ -> hasPods)
                .map(observations::rollout),
            ObjectDiff.images(now).stream().filter(image -> !tried.contains(image)).toList(),
            false));
  }

  List<ObjectChange> changes() {
    return changes;
  }

  List<String> unchanged() {
    return unchanged;
  }

  List<String> doubts() {
    return doubts;
  }

  /** Returns the doubts about kinds that no import has, such as endpoints. */
  List<String> unimported() {
    return unimported;
  }
}
