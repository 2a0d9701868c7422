package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Keeps the numbered pods of a stateful set, with their claims. They start in order, and are
 * updated and removed in reverse order. A pod is replaced only when it is gone, so no name runs
 * twice.
 */
final class StatefulSetController implements Controller {
  private final Ownership revisions =
      new Ownership(ApiKind.STATEFUL_SET, ApiKind.CONTROLLER_REVISION);
  private final Ownership members = new Ownership(ApiKind.STATEFUL_SET, ApiKind.POD);

  @Override
  public String name() {
    return "statefulset-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    change.enqueueOwners(ApiKind.STATEFUL_SET, ApiKind.POD, enqueue);
    change.enqueueOwners(ApiKind.STATEFUL_SET, ApiKind.CONTROLLER_REVISION, enqueue);
    if (change.kind() == ApiKind.CLAIM && change.affects(Owners.PATH)) {
      change
          .objects()
          .in(ApiKind.STATEFUL_SET, change.object().namespace())
          .forEach(set -> enqueue.accept(set.key()));
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.STATEFUL_SET, key)
        .ifPresent(set ->
            revisions
                .claim(set, plan)
                .flatMap(owned -> TemplateHistory.of(ApiKind.STATEFUL_SET, set, owned, plan))
                .ifPresent(history -> sync(set, history, plan)));
  }

  private void sync(Tree set, TemplateHistory history, SyncPlan plan) {
    // A number with a leading zero is no member. Kubernetes takes web-01 for number 1.
    Predicate<String> isMember =
        Pattern.compile(Pattern.quote(set.name()) + "-(0|[1-9][0-9]{0,9})").asMatchPredicate();
    members
        .claim(set, _ -> true, pod -> isMember.test(pod.name()), plan)
        .ifPresent(pods -> {
          var numbered = new TreeMap<Long, Tree>();
          pods.forEach(pod ->
              numbered.put(Long.parseLong(pod.name().substring(set.name().length() + 1)), pod));
          Tree current = history.named(set.text("status.currentRevision"));
          var round = new Round(set, current, history.latest(), numbered, plan);
          if (!set.isDeleting() && round.fill() && round.shrink() && plan.steps().isEmpty()) {
            round.update();
          }
          round.report();
          history.truncate(pods, false, plan);
        });
  }

  /** One sync. Each of its steps returns whether the next may follow. */
  private record Round(
      Tree set, Tree current, Tree latest, NavigableMap<Long, Tree> pods, SyncPlan plan) {
    private static final String PARTITION = "spec.updateStrategy.rollingUpdate.partition";

    private long first() {
      return set.number("spec.ordinals.start");
    }

    private long end() {
      return first() + set.number("spec.replicas");
    }

    private boolean isOrdered() {
      return set.text("spec.podManagementPolicy").equals("OrderedReady");
    }

    private boolean rolls() {
      return set.text("spec.updateStrategy.type").equals("RollingUpdate");
    }

    private boolean isHealthy(Tree pod) {
      return !pod.isDeleting() && Dependents.isAvailable(set, pod, plan);
    }

    private static boolean has(Tree pod, Tree revision) {
      return !pod.isDeleting() && pod.labels().value(TemplateHistory.HASH).equals(revision.name());
    }

    private StatefulMember member(long number) {
      return new StatefulMember(set, number, pods.getOrDefault(number, Tree.EMPTY), plan);
    }

    boolean fill() {
      // Without a partition, the pods that have not been updated yet return in their old revision.
      long firstUpdated =
          first() + (rolls() ? set.number(PARTITION, set.number("status.currentReplicas")) : 0);
      for (long number = first(); number < end(); number++) {
        StatefulMember member = member(number);
        Tree pod = member.pod();
        boolean waits = isOrdered() && !isHealthy(pod);
        if (pod.isEmpty()) {
          member.create(number < firstUpdated ? current : latest);
        } else if (Pods.isFinished(pod)) {
          member.delete();
        } else if (Pods.phase(pod).equals("Pending")) {
          member.restoreClaims();
        } else if (!waits) {
          member.repair();
        }
        // Under Parallel, Kubernetes creates 1, 2, 4 and more pods, and so sends fewer requests if
        // they are rejected.
        if (waits || plan.steps().size() >= Dependents.BURST) {
          return false;
        }
      }
      return true;
    }

    boolean shrink() {
      List<StatefulMember> condemned =
          pods.keySet().stream()
              .filter(number -> number < first() || number >= end())
              .map(this::member)
              .toList();
      // A claim must belong to its pod before that is deleted, or it would stay.
      if (Dependents.count(condemned, StatefulMember::condemnClaims) > 0) {
        return false;
      } else if (!isOrdered() || condemned.isEmpty()) {
        condemned.reversed().forEach(StatefulMember::delete);
        return true;
      }
      // Of several unhealthy pods none is deleted: the last has to recover, or all before it.
      if (isHealthy(condemned.getLast().pod())
          || Dependents.count(condemned, member -> !isHealthy(member.pod())) == 1) {
        condemned.getLast().delete();
      }
      return false;
    }

    void update() {
      for (long number = end() - 1;
          rolls() && number >= first() + set.number(PARTITION);
          number--) {
        StatefulMember member = member(number);
        if (!member.pod().isEmpty() && !has(member.pod(), latest)) {
          member.delete();
          return;
        } else if (!isHealthy(member.pod())) {
          return;
        }
      }
    }

    void report() {
      List<Tree> all = List.copyOf(pods.values());
      List<Tree> ready =
          all.stream()
              .filter(pod -> Pods.phase(pod).equals("Running") && Pods.isReady(pod))
              .toList();
      long updated = Dependents.count(all, pod -> has(pod, latest));
      boolean complete =
          rolls()
              && LongStream.of(all.size(), ready.size(), updated)
                  .allMatch(count -> count == set.number("spec.replicas"));
      Tree settled = complete ? latest : current;
      Tree status =
          Tree.of("observedGeneration", set.at("metadata.generation"))
              .put("collisionCount", set.number("status.collisionCount"))
              .put("replicas", all.size())
              .put("readyReplicas", ready.size())
              .put(
                  "availableReplicas",
                  Dependents.count(ready, pod -> Dependents.isAvailable(set, pod, plan)))
              .put("currentReplicas", Dependents.count(all, pod -> has(pod, settled)))
              .put("updatedReplicas", updated)
              .put("currentRevision", settled.name())
              .put("updateRevision", latest.name());
      plan.setStatus(ApiKind.STATEFUL_SET, set, set.put("status", status));
    }
  }
}
