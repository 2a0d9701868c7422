package dev.swarmsim.simulator.advice.swarm.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.audit.AuditReport;
import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.audit.ExaminedWeakness;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Waiver;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.imported.RootExpiry;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each planted weakness is found, confirmed and fixed, and a sound swarm has no finding. */
final class SwarmAuditTest {
  private static final String ZONED =
      "managers: {count: 3, zones: [a, b, c]}, workers: {count: 3, zones: [a, b, c]}";
  private static final String CREATE =
      "service create -d --name s --health-cmd true --health-interval 1s --placement-pref"
          + " spread=node.labels.zone ";
  private static final String ROOT =
"""
-----BEGIN CERTIFICATE-----
MIIBejCCASGgAwIBAgIUWuBI1Sb9ddP2BbeszQ+ukZgYWa4wCgYIKoZIzj0EAwIw
EzERMA8GA1UEAwwIc3dhcm0tY2EwHhcNMjYxMjI3MDUwNjQ0WhcNMjgwMTMxMDUw
NjQ0WjATMREwDwYDVQQDDAhzd2FybS1jYTBZMBMGByqGSM49AgEGCCqGSM49AwEH
A0IABFFcz1AaqWA/DZcLlMWBUGHOVUklzVjPsH41KawAFEo5qE7yrEkAtPhqHN/5
UYv3ekq6jsxeT2u5tqcz8nIahPajUzBRMB0GA1UdDgQWBBQFoyX3qRKzvXIzRupe
bZy7yYlXijAfBgNVHSMEGDAWgBQFoyX3qRKzvXIzRupebZy7yYlXijAPBgNVHRMB
Af8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIAoXbGr8GC6AX+BrI5RZZNcta9/X
54JW3snCRS2pS1rYAiAK2bnabVYOYIS+pWTAGpCnEzsBNMXjbNRjqN4wyhpqzQ==
-----END CERTIFICATE-----
""";
  private static final Instant ROOT_END = Instant.parse("2028-01-31T05:06:44Z");

  private static AuditReport check(Rehearsal swarm, Waiver... waivers) {
    return auditor(waivers).check(copy(swarm));
  }

  private static Auditor auditor(Waiver... waivers) {
    return new Auditor(new Auditor.Request(List.of(), List.of(waivers), false), Runnable::run);
  }

  private static SwarmCopy copy(Rehearsal swarm) {
    return new SwarmCopy(
        swarm, Losses.labels(swarm.state()).contains("zone") ? List.of("zone") : List.of());
  }

  private static List<String> ids(AuditReport report) {
    return report.findings().stream().map(one -> one.weakness().id()).toList();
  }

  /** Commands are separated by semicolons, and "+" creates a sound service with further options. */
  private static Rehearsal swarm(String cluster, String commands) {
    return TestSwarms.after(
        cluster,
        Arrays.stream(commands.split(";", -1))
            .map(line -> line.strip().replaceFirst("^\\+", CREATE))
            .toArray(String[]::new));
  }

  /** Types a finding's fix, and expects that a new check no longer has the finding. */
  private static void assertFixed(Rehearsal swarm, ExaminedWeakness finding, String command) {
    ExaminedWeakness.Fix fix = finding.fix().orElseThrow();
    assertTrue(
        fix.tried()
            && fix.remedy().commands().stream()
                .map(DockerCommandLine::ofStep)
                .collect(Collectors.joining("; "))
                .contains(command),
        fix::toString);
    assertEquals(finding.weakness().proof() instanceof Weakness.Trial, finding.run().isPresent());
    for (List<String> words : fix.remedy().commands()) {
      assertEquals(0, swarm.docker(swarm.manager(), words).exitCode());
      swarm.settle();
    }
    assertFalse(
        SwarmRule.suspects(new AuditedSwarm(swarm, List.of())).stream()
            .anyMatch(left -> left.id().equals(finding.weakness().id())));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          data-left-behind:s | + --mount source=data,target=/v app | --constraint-add node.hostname==
          data-left-behind:s | + --replicas 2 --mount source=data,target=/v app | node.labels.s.data==true
          single-place:s | node update --label-add d=ssd w1; + --replicas 2 --constraint node.labels.d==ssd app | --label-add d=ssd
          single-place:s | + --replicas 2 --constraint node.labels.zone==b app | --constraint-rm node.labels.zone==b
          no-room:s | + --replicas 6 --reserve-memory 5g app | --reserve-memory 3840M
          no-room:s | + --replicas 6 --reserve-memory 1g --reserve-cpu 3 app | --reserve-cpu 1.5
          no-room:s | node update --availability drain w1; + --replicas 4 --reserve-memory 5g app | --availability active w1
          no-replacement:s | + --replicas 2 --restart-condition none app | --restart-condition any
          addresses:n | network create -d overlay --subnet 10.9.0.0/28 n; + --replicas 5 --network name=n,alias=q app | name=n-large,alias=q
          update-stuck:s | + --replicas 6 --replicas-max-per-node 1 --update-order start-first app | --update-order stop-first
          update-stuck:s | + --mode global -p mode=host,published=80,target=80 --update-order start-first app | --update-order stop-first
          update-gap:s | + --replicas 4 --update-parallelism 0 app | --update-parallelism 2
          not-running:s | + --replicas 2 --constraint node.labels.gpu==yes app | --label-add gpu=yes
          not-running:s | + --replicas 2 app; node ls; service update -d --image ghost s | service rollback s
          not-spread:s | + --replicas 2 --constraint node.hostname==w1 app; node ls; service update -d --constraint-rm node.hostname==w1 s | --force s
          single-replica:s | + -p 80:80 --update-order start-first app | service scale s=2
          single-replica:s | + --label traefik.http.routers.s.rule=x --update-order start-first app | service scale s=2
          single-replica:s | + -p 80:80 --mount type=bind,source=/etc/traefik.yml,target=/traefik.yml --update-order start-first app | service scale s=2
          no-health-check:s | service create -d --name s redis | redis-cli ping
          certificate:swarm | swarm update --cert-expiry 48h; swarm ca --rotate --detach | --cert-expiry 2160h
          quorum:swarm | node demote m3 | node promote
          quorum-zone:zone=a | node promote w1; node demote m3 | node demote w1
          """)
  void plantedWeaknessIsTheOnlyFindingAndItsFixWorks(String id, String commands, String fix) {
    Rehearsal swarm = swarm(ZONED, commands);
    AuditReport report = check(swarm);

    assertEquals(List.of(id), ids(report));
    assertFixed(swarm, report.findings().getFirst(), fix);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
single-place:s | + --constraint node.hostname==w1 --mount source=data,target=/v,readonly app | copy the data there first
single-place:s | + --constraint node.hostname==w1 --mount source=data,target=/v app; service create -d --name backup --mount source=data,target=/v,readonly app | Also change backup
single-place:s | + --constraint node.hostname==w1 --mount source=data,target=/v,volume-subpath=a app | volume-subpath=a
not-running:s | + --constraint node.hostname==gone --mount source=data,target=/v,readonly app | The data of data must be on the other nodes
single-replica:s | + -p 80:80 --mount source=pages,target=/v,readonly app | The data of pages must be on the other nodes
""")
  void fixThatMovesATaskAccountsForItsVolume(String id, String commands, String expected) {
    AuditReport report = check(swarm("managers: 1, workers: 2", commands));

    Remedy remedy = report.findings().get(ids(report).indexOf(id)).fix().orElseThrow().remedy();

    assertTrue((remedy.condition() + remedy.commands()).contains(expected), remedy::toString);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "+ --replicas 3 -p 80:80 --reserve-memory 1g --update-order start-first app",
        "+ --replicas 6 --replicas-max-per-node 1 --reserve-memory 5g app",
        "+ --mode global --mount source=data,target=/v app",
        "+ --replicas 0 app",
        "service create -d --name s --restart-condition none migrations",
        "+ -p 6379:6379 redis",
        "+ --restart-condition none busybox true",
        "+ --mount source=data,target=/v,volume-opt=type=tmpfs,volume-opt=device=tmpfs app",
        "service create -d --name s --no-healthcheck app"
      })
  void soundServiceHasNoFinding(String commands) {
    assertEquals(List.of(), ids(check(swarm(ZONED, commands))));
  }

  @Test
  @Tag("slow")
  void pausedUpdateIsRolledBack() {
    Rehearsal first = swarm(ZONED, "+ --replicas 3 --update-delay 1m --update-monitor 2m app");
    SwarmPlayer.type(first, List.of("service", "update", "--image", "app:2", "s"));
    first.pass(TestSwarms.MINUTE_NANOS / 2);
    first.inject(new ContainerFault.Die(List.of("s"), 1));
    first.settle();
    Rehearsal swarm = first.reopen(first.scenario());
    AuditReport report = check(swarm);

    assertEquals(List.of("update-unfinished:s"), ids(report));
    assertFixed(swarm, report.findings().getFirst(), "service rollback s");
  }

  @Test
  void updateThatIsStuckNowIsFoundAndFinished() {
    Rehearsal swarm =
        swarm(
            ZONED,
            "+ --replicas 6 --replicas-max-per-node 1 --update-order start-first app; node ls; node"
                + " ls; service update -d --env-add A=1 s");
    AuditReport report = check(swarm);

    assertEquals(List.of("update-stuck:s", "update-unfinished:s"), ids(report));
    assertFixed(swarm, report.findings().getLast(), "--update-order stop-first");
  }

  @Test
  void copyKeepsTheRunningTasksOfANodeOnWhichAGlobalTaskWaits() {
    Rehearsal live =
        swarm(
            "managers: 1",
            "+ --reserve-cpu 3 app; node ls; service create -d --name g --mode global --reserve-cpu"
                + " 2 app");
    Rehearsal copy = Rehearsal.open(SwarmFile.of(TestSwarms.capture(live)).spec("imported"));

    assertEquals(
        List.of(TaskState.PENDING, TaskState.RUNNING),
        copy.state().store().all(ObjectKind.TASK).stream()
            .map(task -> task.getStatus().getState())
            .sorted()
            .toList());
  }

  @Test
  void missingHealthChecksAreOneEntryOfTheText() {
    AuditReport report =
        check(swarm(ZONED, "service create -d --name a app; service create -d --name b app"));

    assertEquals(List.of("no-health-check:a", "no-health-check:b"), ids(report));
    assertEquals(
        List.of(
            new Block.Heading("no-health-check (low)"),
            new Block.Heading("Everyday events"),
            new Block.Heading("Capacity")),
        report.advice("", _ -> "").blocks().stream()
            .filter(Block.Heading.class::isInstance)
            .toList());
  }

  @Test
  void weaknessThatNoCommandCuresHasNoFix() {
    AuditReport report = check(swarm("managers: 1, workers: 1", "node ls"));

    assertEquals(List.of("quorum:swarm"), ids(report));
    assertEquals(Optional.empty(), report.findings().getFirst().fix());
  }

  @Test
  @Tag("slow")
  void suspectThatItsRunClearsIsNotReported() {
    // The copy's certificates are still those of 90 days, and are not renewed for weeks.
    Rehearsal swarm = swarm(ZONED, "swarm update --cert-expiry 1h");

    assertEquals(1, SwarmRule.suspects(new AuditedSwarm(swarm, List.of())).size());
    assertEquals(List.of(), ids(check(swarm)));
  }

  @ParameterizedTest
  @CsvSource({"1, node-down:w1", "15, certificate:w1"})
  @Tag("slow")
  void nodeThatIsDownForLongRisksItsCertificate(int days, String id) {
    Rehearsal first = swarm(ZONED, "node ls");
    first.shutDown("w1");
    first.skip(TimeUnit.DAYS.toNanos(days));
    Rehearsal swarm = first.reopen(first.scenario());
    AuditReport report = check(swarm);

    assertEquals(List.of(id), ids(report));
    assertFixed(swarm, report.findings().getFirst(), "node rm w1");
  }

  @Test
  void rootNearItsEndIsRotated() {
    long nowNanos = Duration.between(VirtualClock.EPOCH, ROOT_END).minusDays(20).toNanos();
    SwarmCapture capture = TestSwarms.capture(swarm(ZONED, "node ls"));
    Rehearsal swarm =
        Rehearsal.open(
            SwarmFile.of(
                    new SwarmCapture(
                        capture.objects(),
                        nowNanos,
                        HiddenValues.NONE,
                        RootExpiry.note(ROOT, nowNanos).stream().toList()))
                .spec("imported"));
    AuditReport report = check(swarm);

    assertEquals(Optional.empty(), RootExpiry.note(ROOT, nowNanos - TimeUnit.DAYS.toNanos(365)));
    assertEquals(List.of("certificate:root-ca"), ids(report));
    assertTrue(report.hasFinding(Severity.CRITICAL));
    assertFixed(swarm, report.findings().getFirst(), "swarm ca --rotate");
  }

  @Test
  void autolockIsARiskOnlyWithSeveralManagers() {
    assertEquals(List.of("autolock:swarm"), ids(check(swarm(ZONED, "swarm update --autolock"))));
    assertEquals(
        List.of("quorum:swarm"), ids(check(swarm("managers: 1", "swarm update --autolock"))));
  }

  @Test
  void waiversHideFindingsAndNameThoseThatMatchNothing() {
    AuditReport report =
        check(
            swarm(ZONED, "service create -d --name a_web app; service create -d --name b_web app"),
            Waiver.parse("no-health-*:a_* has its own", List.of(SwarmRule.values())),
            Waiver.parse("quorum a test swarm", List.of(SwarmRule.values())));
    Map<String, Object> data = report.advice("", _ -> "").data();

    assertEquals(List.of("no-health-check:b_web"), ids(report));
    assertEquals(
        List.of(Map.of("id", "no-health-check:a_web", "reason", "has its own")),
        data.get("waived"));
    assertEquals(List.of("quorum"), data.get("unusedWaivers"));
  }

  @Test
  void changeReportsOnlyWhatIsNew() {
    Rehearsal before =
        swarm(ZONED, "service create -d --name old --replicas 2 --update-parallelism 0 app");
    Rehearsal after = before.fresh();
    SwarmPlayer.type(
        after,
        List.of(
            "service",
            "update",
            "--update-parallelism",
            "1",
            "--restart-condition",
            "none",
            "old"));
    after.settle();
    AuditReport report =
        auditor().checkChange(copy(before), copy(before.reopen(after.scenario())), List.of());

    assertEquals(List.of("no-replacement:old"), ids(report));
    assertTrue(
        report.advice("", _ -> "").verdict().endsWith("As before: 1. Resolved: update-gap:old."));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("dev.swarmsim.simulator.advice.swarm.rehearsal.TestSwarms#seeds")
  void exactlyAsManyReplicasFitAsTheCapacitySays(long seed) {
    var random = new SplittableRandom(seed);
    Rehearsal swarm =
        swarm(
            ZONED,
            "service create -d --name other --replicas %d --reserve-memory %dm app; + --replicas 2 --reserve-memory %dm --reserve-cpu %s %s app"
                .formatted(
                    random.nextInt(1, 8),
                    random.nextInt(500, 2000),
                    random.nextInt(700, 3000),
                    TestSwarms.pick(random, "0", "0.5", "1.5"),
                    TestSwarms.pick(
                        random,
                        "",
                        "--replicas-max-per-node 2",
                        "--constraint node.role==worker",
                        "-p mode=host,published=80,target=80")));
    var audited = new AuditedSwarm(swarm, List.of());
    Service service = audited.state().services().getLast();
    List<Loss<Node>> workers =
        audited.failures().stream().filter(loss -> loss.name().startsWith("w")).toList();
    Headroom.FitAfter worst =
        audited.headroom().afterWorst(List.of(service), workers).get(service.getId());
    Rehearsal failed = swarm.fresh();
    failed.crash(failed.upAmong(worst.loss().nodes()));
    failed.settle();

    assertEquals(2 + audited.headroom().now(service).replicas(), runningAtMost(swarm, service));
    assertEquals(2 + worst.replicas(), runningAtMost(failed, service));
  }

  @ParameterizedTest
  @CsvSource({"node.hostname==w1, true", "node.role==worker, false"})
  void onlyAConstraintKeepsReplicasAtTheirLocalVolume(String constraint, boolean pinned) {
    Rehearsal swarm =
        swarm(
            "managers: 1, workers: 2",
            "+ --replicas-max-per-node 3 --mount src=db,dst=/data --constraint "
                + constraint
                + " app");
    CapacityReport capacity = copy(swarm).capacity().orElseThrow();
    CapacityReport.WorkloadFit fit = capacity.workloads().getFirst();
    CapacityReport.AfterLoss after = fit.after().orElseThrow();
    Service service = swarm.state().services().getFirst();
    Rehearsal failed = swarm.fresh();
    failed.crash(List.of(after.loss()));
    failed.settle();

    assertEquals(1 + fit.more(), runningAtMost(swarm, service));
    assertEquals(1 + after.more(), runningAtMost(failed, service));
    assertEquals(pinned ? List.of() : List.of("s"), capacity.withoutData());
  }

  private static long runningAtMost(Rehearsal swarm, Service service) {
    SwarmPlayer.type(swarm, List.of("service", "scale", "s=80"));
    swarm.settle();
    return swarm.state().running(service).size();
  }
}
