package dev.swarmsim.simulator.run;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.DockerResult;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.LivenessPlan;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Checks that the swarm recovers at the end of a scenario.
 *
 * <p>Heals all workers and a core of managers that can make progress. The other machines keep their
 * faults and are partitioned from the core. Then a write must succeed, the core's stores must be
 * equal, and every service must converge or report why it cannot.
 */
final class LivenessWatch {
  private static final String NAME = ExpectedVerdict.LIVENESS;
  private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Timeout after which the write is retried on the next manager. */
  private static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);

  private final SimWorld world;
  private final Ledger ledger;
  private final StepRunner steps;
  private final LivenessPlan plan;
  private final LivenessCore core;
  private final int number;
  private List<String> managers = List.of();
  private CompletableFuture<DockerResult> write = new CompletableFuture<>();
  private long writeUntilNanos;
  private int attempts;
  private boolean written;

  /**
   * @param core must already be registered as an observer
   */
  LivenessWatch(
      SimWorld world, Ledger ledger, StepRunner steps, LivenessPlan plan, LivenessCore core) {
    this.world = world;
    this.ledger = ledger;
    this.steps = steps;
    this.plan = plan;
    this.core = core;
    this.number = ledger.enterNamed(NAME, NAME, plan.line());
  }

  void schedule() {
    world.queue().at(plan.healNanos(), this::heal);
  }

  /** Returns whether the check has been decided. */
  boolean decided() {
    return !ledger.open(number);
  }

  private void heal() {
    steps.freeze();
    // A manager with a damaged log is right not to start.
    List<String> intact =
        world.targets().managers().stream()
            .filter(name -> !world.injectors().disks().damaged(name))
            .toList();
    // Healing repairs neither addresses nor certificates, so prefer a core that needs no such
    // repair.
    List<String> candidates =
        intact.stream().filter(name -> world.canConnect(List.of(name))).toList();
    var random = world.streams().stream("liveness");
    Optional<List<String>> chosen = core.draw(candidates, random);
    if (chosen.isEmpty() && !candidates.equals(intact)) {
      candidates = intact;
      chosen = core.draw(candidates, random);
    }
    if (chosen.isEmpty()) {
      ledger.decide(
          number,
          Outcome.HELD,
          world.nowNanos(),
          "the remaining managers (%s) cannot form a quorum: no progress is expected"
              .formatted(String.join(", ", intact)));
      return;
    }
    managers =
        switch (plan.core()) {
          case RANDOM_MAJORITY -> chosen.get();
          case ALL -> candidates;
        };
    var healed = new ArrayList<>(managers);
    world.targets().workers().stream().filter(node -> !healed.contains(node)).forEach(healed::add);
    world.injectors().revive(healed);
    separate(healed);
    poll();
  }

  /**
   * Partitions the core from the other machines. Otherwise one of those could lead a part of the
   * core, and the rest of the core would wait forever although the swarm works.
   */
  private void separate(List<String> healed) {
    List<String> outside = world.names().stream().filter(name -> !healed.contains(name)).toList();
    if (!outside.isEmpty()) {
      world.injectors().links().partition(NAME, List.of(healed, outside), true, true);
    }
  }

  private void poll() {
    Optional<String> missing = missing();
    long now = world.nowNanos();
    if (missing.isEmpty()) {
      ledger.decide(
          number, Outcome.HELD, now, "converged after " + Durations.format(now - plan.healNanos()));
    } else if (now >= plan.endNanos() && !core.progresses(managers)) {
      ledger.decide(
          number,
          Outcome.HELD,
          now,
          "after a pending membership change, %s are not a quorum: no progress is expected"
              .formatted(String.join(", ", managers)));
    } else if (now >= plan.endNanos() && !world.canConnect(managers)) {
      ledger.decide(
          number,
          Outcome.HELD,
          now,
          "one of %s has an invalid certificate or a new address: no progress is expected"
              .formatted(String.join(", ", managers)));
    } else if (now >= plan.endNanos()) {
      ledger.decide(
          number,
          Outcome.BROKEN,
          now,
          "%s: %s, %s after %s could make progress"
              .formatted(
                  NAME,
                  missing.get(),
                  Durations.format(plan.withinNanos()),
                  String.join(", ", managers)));
    } else {
      world.queue().at(Math.min(plan.endNanos(), now + POLL_NANOS), this::poll);
    }
  }

  /** Returns the first unmet requirement; empty if the core has converged. */
  private Optional<String> missing() {
    if (!written) {
      write();
      if (!written) {
        return Optional.of("no write has succeeded");
      }
    }
    List<StoreView> stores =
        managers.stream().flatMap(manager -> world.objects(manager).stream()).toList();
    if (stores.isEmpty()) {
      return Optional.of("no manager of the core runs");
    }
    if (!stores.stream().allMatch(store -> objects(store).equals(objects(stores.getFirst())))) {
      return Optional.of("the managers' objects differ");
    }
    // Any of these managers may have dated a task; the clock furthest behind makes none look too
    // old.
    long wallNanos =
        managers.stream()
            .mapToLong(name -> world.network().clock(name).wallNanos())
            .min()
            .orElseThrow();
    return ServiceConvergence.problem(stores.getFirst(), wallNanos);
  }

  private void write() {
    if (write.isDone() && write.join().exitCode() == 0) {
      written = true;
      return;
    }
    if (world.nowNanos() < writeUntilNanos && !write.isDone()) {
      return;
    }
    write.cancel(false);
    write = new CompletableFuture<>();
    String manager = managers.get(attempts % managers.size());
    Optional<Engine> engine = world.engine(manager);
    attempts++;
    if (engine.isPresent()) {
      writeUntilNanos = world.nowNanos() + WRITE_TIMEOUT_NANOS;
      write =
          new DockerCli(engine.get(), world)
              .run(
                  DockerCommandLine.parse(
                      "service create --detach --name alive-%d --replicas 0 nginx"
                          .formatted(attempts)));
    }
  }

  private static List<Object> objects(StoreView store) {
    return List.of(
        store.all(ObjectKind.NODE),
        store.all(ObjectKind.SERVICE),
        store.all(ObjectKind.TASK),
        store.all(ObjectKind.CLUSTER));
  }
}
