package dev.swarmsim.simulator.advice.harm;

import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides what has become worse. What the user asked for is no harm, and neither is what was wrong
 * before.
 */
public final class Judge {
  private static final Comparator<Harm> ORDER =
      Comparator.comparing(Harm::kind)
          .thenComparing(harm -> harm.subject().name(), NaturalOrder.INSTANCE)
          .thenComparing(harm -> harm.subject().kind());

  private static final int MAX_DIRECTORIES = 5;

  /** By how much a route may follow the readiness of its replicas. */
  private static final long ENDPOINT_DELAY_NANOS = 2_000_000_000L;

  private final Map<String, Harm> harms = new HashMap<>();

  /** The workloads that lack replicas. Their routes and replacements add nothing to that. */
  private final Set<Harm.Subject> broken = new HashSet<>();

  /** By kind and workload, which make one harm. */
  private final Map<List<Object>, List<Observation.Data>> directories = new HashMap<>();

  private Judge() {}

  /** Returns the harms, the worst kind first. */
  public static List<Harm> harms(Collection<? extends Observation> observations) {
    var judge = new Judge();
    observations.stream()
        .sorted(Comparator.comparing(one -> !(one instanceof Observation.Replicas)))
        .forEachOrdered(judge::consider);
    judge.directories.values().forEach(judge::data);
    return judge.harms.values().stream().sorted(ORDER).toList();
  }

  private void consider(Observation observation) {
    switch (observation) {
      case Observation.Control control -> control(control);
      case Observation.Replicas replicas -> replicas(replicas);
      case Observation.Route route -> route(route);
      case Observation.RouteGap gap -> routeGap(gap);
      case Observation.FailedStart start -> start(start);
      case Observation.DeletedData(var subject, var requested, var detail) ->
          add(
              requested ? Harm.Kind.DATA_DISCARDED : Harm.Kind.DATA_DELETED,
              subject,
              named(subject) + " is deleted",
              Harm.Reason.of(detail));
      case Observation.Data data ->
          directories
              .computeIfAbsent(List.of(data.kind(), data.subject()), _ -> new ArrayList<>())
              .add(data);
      case Observation.DoubtfulReplicas(var subject, var level, var reason) ->
          add(
              new Harm(
                  Harm.Kind.REPLICAS,
                  subject,
                  "%s may stay at %s/%s".formatted(subject.name(), level.ready(), level.desired()),
                  reason,
                  new Harm.Extent(level.ready(), level.desired(), 0)));
      case Observation.Waiting(var operation, var subject, var reason) ->
          add(
              Harm.Kind.PROGRESS,
              subject,
              "the %s %s at %s"
                  .formatted(operation, verb(reason, "hangs", "may hang"), subject.name()),
              reason);
    }
  }

  /** Without a quorum nothing can be promised, so an earlier loss of it counts too. */
  private void control(Observation.Control control) {
    var subject = new Harm.Subject("quorum", control.name());
    if (!control.after()) {
      add(
          Harm.Kind.QUORUM,
          subject,
          control.name() + (control.before() ? " loses its quorum" : " has no quorum"),
          Harm.Reason.NONE);
    } else if (control.before()) {
      control
          .meanwhile()
          .ifPresent(node ->
              add(
                  Harm.Kind.QUORUM_GAP,
                  subject,
                  control.name() + " has no quorum while " + node + " is down",
                  Harm.Reason.NONE));
    }
  }

  private void replicas(Observation.Replicas replicas) {
    Harm.Subject subject = replicas.subject();
    Observation.Level before = replicas.before();
    Observation.Level after = replicas.after();
    int expected = Math.min(before.ready(), Math.max(after.desired(), replicas.perNode() ? 1 : 0));
    int desired = after.desired() == 0 ? before.desired() : after.desired();
    var extent = new Harm.Extent(after.ready(), desired, 0);
    if (after.ready() < expected) {
      Harm.Reason reason = replicas.reason().get();
      broken.add(subject);
      add(
          new Harm(
              Harm.Kind.REPLICAS,
              subject,
              "%s %s %s/%s"
                  .formatted(
                      subject.name(),
                      verb(reason, "stays at", "drops to, and may stay at,"),
                      after.ready(),
                      desired),
              reason,
              extent));
      // What the copy lacks may end a shortage, but cannot prevent the gap until then.
      if (reason.doubt().isEmpty()) {
        return;
      }
    } else if (!after.complete()
        && (before.complete() || replicas.updated() || after.desired() > before.desired())) {
      Harm.Reason reason = replicas.reason().get();
      add(
          new Harm(
              Harm.Kind.PROGRESS,
              subject,
              "the rollout of %s %s"
                  .formatted(subject.name(), verb(reason, "never finishes", "may never finish")),
              reason,
              extent));
    }
    if (expected > 0 && replicas.gapNanos().isPresent()) {
      long nanos = replicas.gapNanos().getAsLong();
      add(
          new Harm(
              Harm.Kind.GAP,
              subject,
              subject.name()
                  + " is interrupted"
                  + (nanos == 0 ? "" : " for about " + Prose.duration(nanos)),
              Harm.Reason.NONE,
              new Harm.Extent(after.ready(), desired, nanos)));
    }
  }

  /** Names all directories that are certain to be harmed, or else the first doubtful one. */
  private void data(List<Observation.Data> same) {
    Observation.Data first = same.getFirst();
    var certain = new TreeSet<String>(NaturalOrder.INSTANCE);
    same.stream()
        .filter(one -> one.reason().doubt().isEmpty())
        .forEach(one -> certain.add(one.reason().text()));
    String listed = certain.stream().limit(MAX_DIRECTORIES).collect(Collectors.joining("; "));
    String more =
        certain.size() > MAX_DIRECTORIES
            ? "; and " + (certain.size() - MAX_DIRECTORIES) + " more"
            : "";
    HarmCause cause =
        same.stream().allMatch(one -> one.reason().is(first.reason().cause()))
            ? first.reason().cause()
            : HarmCause.OTHER;
    Harm.Reason reason = certain.isEmpty() ? first.reason() : Harm.Reason.of(cause, listed + more);
    String effect =
        switch (first.kind()) {
          case DATA_LEFT -> verb(reason, "moves", "may move") + " away from its data";
          case DATA_SHARED -> "has two writers on its data";
          case DATA_DISCARDED -> "keeps no files that it has written";
          default -> verb(reason, "starts", "may start") + " without its data";
        };
    add(first.kind(), first.subject(), first.subject().name() + " " + effect, reason);
  }

  private void route(Observation.Route route) {
    if (route.dead().size() > route.deadBefore()
        && !route.requested()
        && Collections.disjoint(broken, route.behind())) {
      Harm.Reason reason =
          Collections.min(route.dead(), Comparator.comparing(one -> one.doubt().isPresent()));
      add(
          Harm.Kind.ROUTE,
          route.subject(),
          (reason.is(HarmCause.ENDPOINTS) ? "some requests to " : "requests to ")
              + named(route.subject())
              + verb(reason, " fail", " may fail"),
          reason);
    }
  }

  /** The gap of a workload is reported once, and not again for each of its routes. */
  private void routeGap(Observation.RouteGap gap) {
    boolean explained =
        harms.values().stream()
            .anyMatch(harm ->
                harm.is(Harm.Kind.GAP)
                    && gap.behind().contains(harm.subject())
                    && harm.extent().gapNanos() + ENDPOINT_DELAY_NANOS >= gap.nanos());
    if (!explained) {
      add(
          new Harm(
              Harm.Kind.GAP,
              gap.subject(),
              "requests to %s fail for %s"
                  .formatted(
                      named(gap.subject()),
                      gap.nanos() == 0 ? "a while" : "about " + Prose.duration(gap.nanos())),
              gap.reason(),
              new Harm.Extent(0, 0, gap.nanos())));
    }
  }

  private void start(Observation.FailedStart start) {
    if (start.workedBefore() && !broken.contains(start.subject())) {
      add(
          Harm.Kind.REPLACEMENT,
          start.subject(),
          "the next %s of %s %s not work"
              .formatted(start.unit(), start.subject().name(), verb(start.reason(), "will", "may")),
          start.reason());
    }
  }

  private static String named(Harm.Subject subject) {
    return "the " + subject.kind() + " " + subject.name();
  }

  private static String verb(Harm.Reason reason, String certain, String doubtful) {
    return reason.doubt().isEmpty() ? certain : doubtful;
  }

  private void add(Harm.Kind kind, Harm.Subject subject, String effect, Harm.Reason reason) {
    add(new Harm(kind, subject, effect, reason, Harm.Extent.NONE));
  }

  private void add(Harm harm) {
    harms.merge(harm.key(), harm, (first, next) -> first.isCertain() ? first : next);
  }
}
