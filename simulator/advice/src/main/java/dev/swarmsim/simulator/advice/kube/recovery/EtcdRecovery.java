package dev.swarmsim.simulator.advice.kube.recovery;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.recovery.RecoveryWay;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.etcd.EtcdGroups;
import dev.swarmsim.simulator.kube.etcd.EtcdMember;
import dev.swarmsim.simulator.kube.explain.EmptyStart;
import dev.swarmsim.simulator.run.explain.Conclusion;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Tries the ways to restore etcd's lost quorum, each on its own copy of the cluster. */
public final class EtcdRecovery {
  private static final String TITLE = "How does the cluster get its quorum back?";
  private static final String LAYOUT =
      "The steps assume kubeadm's layout: etcd is a static pod on each control plane, with its data"
          + " in /var/lib/etcd. They do not fit k3s, RKE2, Talos, OpenShift or an external etcd,"
          + " which have their own commands. To practise them, serve the cluster with"
          + " --static-pods.";

  private final KubeRehearsal rehearsal;
  private final List<String> lost;
  private final KubeState state;
  private final List<String> up;
  private final List<String> down;
  private final JsonObject data;

  private EtcdRecovery(KubeRehearsal rehearsal, List<String> lost) {
    this.rehearsal = rehearsal;
    this.lost = lost;
    this.state = crash(rehearsal).state();
    this.up =
        state.controlPlanes().stream()
            .filter(rehearsal.software().liveMembers()::contains)
            .toList();
    this.down = state.controlPlanes().stream().filter(name -> !up.contains(name)).toList();
    this.data =
        new JsonObject()
            .put("quorum", hasQuorum())
            .put("managersUp", up)
            .put("managersDown", down)
            .put("ways", List.of());
  }

  /**
   * Returns the steps and losses of each way. The tone is good if there is a quorum already, and
   * bad if no way works.
   *
   * @param lost machines that lose power first
   * @param survivor the control plane whose data is kept; empty for the one with the newest
   * @param runs empty for {@link Runs#usualCount}
   * @throws RehearsalException if a provider manages the control plane
   */
  public static Advice of(
      KubeRehearsal rehearsal, List<String> lost, Optional<String> survivor, OptionalInt runs) {
    if (rehearsal.software().nodes().stream().anyMatch(KubeNode::isManaged)) {
      throw new RehearsalException(
          "this cluster has no control-plane node, so its provider manages etcd, and only the"
              + " provider can restore it; ask its support, or deploy your manifests and backups to"
              + " a new cluster");
    }
    return new EtcdRecovery(rehearsal, lost).advise(survivor, runs);
  }

  private KubeRehearsal crash(KubeRehearsal run) {
    KubeState now = run.state();
    // An etcd that was started without data has no object for any node.
    List<String> names =
        lost.stream()
            .map(name ->
                run.software().controlPlanes().contains(name) ? name : now.name(now.node(name)))
            .filter(name -> run.software().infrastructure().machine(name).up())
            .distinct()
            .toList();
    if (!names.isEmpty()) {
      run.crash(names);
      run.settle();
    }
    return run;
  }

  private Advice advise(Optional<String> survivor, OptionalInt runs) {
    Facts facts = rehearsal.software().facts();
    String count =
        facts.managersUp() + " of " + Prose.count(facts.managers(), "etcd member") + " up";
    Optional<EmptyStart> emptyStart = EmptyStart.of(rehearsal.software());
    if (emptyStart.filter(this::comesFirst).isPresent()) {
      return answer(
          Tone.WARNING, describe(emptyStart.get()) + " Then run recover again, if it is needed.");
    } else if (state.hasQuorum()) {
      return answer(
          Tone.GOOD,
          "The cluster has a quorum (%s). If machines have failed since the import, name them with --down.%s"
              .formatted(count, emptyStart.map(found -> " " + describe(found)).orElse("")));
    } else if (state.spareManagers() >= 0) {
      String cause =
          rehearsal
              .software()
              .writeObstacle()
              .map(found -> found.clause(state.words()))
              .orElseThrow();
      return answer(
          Tone.BAD,
          "No write succeeds despite %s, because %s. Repair that; do not force a new cluster."
              .formatted(count, cause));
    }
    String base = survivor(survivor);
    int runCount = runs.orElseGet(() -> Runs.usualCount(state, 3));
    List<RecoveryWay> ways = ways(base, runCount);

    var blocks = new ArrayList<Block>();
    blocks.add(
        new Block.Paragraph(
            Tone.PLAIN,
            "No quorum: %s%s. Running containers continue, but nothing can be read or changed. Do not restart the nodes that are up: without the API, a kubelet starts no pod."
                .formatted(count, down.isEmpty() ? "" : "; down: " + Prose.list(down))));
    emptyStart.ifPresent(found -> blocks.add(new Block.Paragraph(Tone.WARNING, describe(found))));
    blocks.add(new Block.Paragraph(Tone.WARNING, LAYOUT));
    if (up.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.BAD,
              "Without the disk of a control plane, or a snapshot and /etc/kubernetes/pki, all"
                  + " objects are lost: create a new cluster and deploy again."));
    }
    ways.forEach(way -> blocks.addAll(way.blocks("Nothing is lost, and no running pod stops.")));
    blocks.add(ways.getFirst().runs().basis());
    data.put("ways", ways.stream().map(RecoveryWay::json).toList())
        .put("runCount", runCount)
        .put("assumes", LAYOUT);
    boolean works = ways.stream().anyMatch(RecoveryWay::works);
    return new Advice(
        TITLE,
        works ? Tone.WARNING : Tone.BAD,
        works ? verdict(base, ways) : "No way restores the quorum in the simulation.",
        blocks,
        data.build(),
        Optional.of(ways.getLast().worst().run()));
  }

  /** A cluster that began empty takes writes too, but that is not the quorum that was lost. */
  private boolean hasQuorum() {
    EtcdGroups etcd = rehearsal.software().etcd();
    return state.hasQuorum()
        && (EmptyStart.of(rehearsal.software()).isEmpty()
            || (!etcd.shown().history().beganEmpty() && etcd.leaderOf(etcd.shown()).isPresent()));
  }

  /** Returns whether each way would keep or copy an empty directory in place of the real one. */
  private boolean comesFirst(EmptyStart start) {
    KubeSoftware software = rehearsal.software();
    return !hasQuorum()
        && (up.isEmpty()
            || software.etcd().shown().history().beganEmpty()
            || start.machines().stream()
                .anyMatch(name -> software.node(name).inaccessible().isEmpty()));
  }

  private static String describe(EmptyStart start) {
    Conclusion found = start.conclusion();
    return "%s. To repair that, %s.".formatted(found.effect(), found.remedy());
  }

  private Advice answer(Tone tone, String verdict) {
    return new Advice(
        TITLE, tone, verdict, List.of(), data.build(), Optional.of(rehearsal.scenario()));
  }

  private String survivor(Optional<String> named) {
    KubeSoftware software = rehearsal.software();
    List<String> withData =
        state.controlPlanes().stream()
            .filter(name -> software.node(name).etcdPod().isVoterOf(software.etcd().shown()))
            .toList();
    List<String> running = withData.stream().filter(up::contains).toList();
    List<String> candidates = running.isEmpty() ? withData : running;
    if (candidates.isEmpty()) {
      List<String> copies = software.etcd().copiesOfCluster();
      throw new RehearsalException(
          copies.isEmpty()
              ? "no control plane of this cluster has data of etcd; only a snapshot can bring it"
                  + " back"
              : "no control plane uses data of etcd, but the cluster's data is in %s; delete nothing, and restore from one of these"
                  .formatted(Prose.list(copies)));
    }
    Optional<String> chosen = named.map(state::node).map(state::name);
    if (chosen.filter(name -> !candidates.contains(name)).isPresent()) {
      throw new RehearsalException(
          "--from must be a surviving control plane: " + Prose.list(candidates));
    }
    return chosen.orElseGet(() ->
        Collections.max(
            candidates,
            Comparator.comparing(
                name -> software.node(name).etcd().map(EtcdMember::appliedIndex).orElse(0L))));
  }

  /** Returns the cluster as the steps assume it, with a new machine for each lost one. */
  private ClusterLayout withStaticPods() {
    ClusterLayout given = rehearsal.scenario().cluster().withStaticPods(true);
    ClusterLayout grown =
        given.withSpares(given.spares().times(given.spares().count() + down.size()));
    // An imported node may have the name of a spare machine.
    return Set.copyOf(grown.names()).size() == grown.names().size() ? grown : given;
  }

  /**
   * Begins an attempt. An etcd that a scenario has killed stays down, although it is a static pod
   * now.
   */
  private EtcdAttempt attempt(KubeRehearsal run) {
    crash(run);
    List<String> restarted = down.stream().filter(run.software().liveMembers()::contains).toList();
    if (!restarted.isEmpty()) {
      run.inject(new NodeFault.Kill(Target.named(restarted)));
      run.settle();
    }
    List<String> names = run.software().infrastructure().names();
    return new EtcdAttempt(
        run, names.subList(rehearsal.software().infrastructure().names().size(), names.size()));
  }

  private List<RecoveryWay> ways(String base, int runCount) {
    var ways = new ArrayList<RecoveryWay>();
    KubeRehearsal first = rehearsal.freshOn(withStaticPods());
    if (!down.isEmpty()) {
      ways.add(
          new RecoveryWay(
              "restart",
              "If control planes can be started again",
              Runs.of(first.fresh(), runCount, run -> EtcdRoutes.restart(attempt(run), down)),
              List.of()));
    }
    var behind =
        new Block.Paragraph(
            Tone.WARNING,
            "Writes that had not reached %s are lost; swarmsim cannot know how far the real member was behind.%s"
                .formatted(
                    base,
                    up.size() > 1
                        ? " Compare the survivors with etcdctl endpoint status, and name the one"
                            + " with the highest index in --from."
                        : ""));
    if (rehearsal.software().facts().managers() > 1) {
      ways.add(
          new RecoveryWay(
              "force-new-cluster",
              "If they are gone for good",
              Runs.of(first.fresh(), runCount, run -> new EtcdRoutes(attempt(run), base).force()),
              List.of(behind)));
    }
    var backup =
        new Block.Paragraph(
            Tone.WARNING,
            "The simulation restored the database on the disk of %s. A backup also loses all that was written after it: newer pods are stopped, and deleted ones return."
                .formatted(base));
    ways.add(
        new RecoveryWay(
            "restore",
            "If that fails, or only a backup is left",
            Runs.of(first, runCount, run -> new EtcdRoutes(attempt(run), base).restore()),
            ways.stream().anyMatch(way -> !way.caveats().isEmpty())
                ? List.of(behind, backup)
                : List.of(backup)));
    return ways;
  }

  private String verdict(String base, List<RecoveryWay> ways) {
    List<String> working = ways.stream().filter(RecoveryWay::works).map(RecoveryWay::name).toList();
    String lastResort =
        (working.contains("force-new-cluster") ? "force a new cluster on " : "restore etcd on ")
            + base
            + ".";
    if (!working.contains("restart")) {
      return Character.toUpperCase(lastResort.charAt(0)) + lastResort.substring(1);
    }
    return RecoveryWay.start(-state.spareManagers(), down)
        + (working.size() > 1 ? " Only if that is impossible, " + lastResort : "");
  }
}
