package dev.swarmsim.advice;

import static dev.swarmsim.advice.BrokenCluster.MINUTE;
import static dev.swarmsim.advice.BrokenCluster.SECOND;

import dev.swarmsim.advice.Student.Block;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Breaks one cluster, lets a {@link Student} follow the advice, and judges that advice. */
final class AdviceTrial {
  private static final int ROUNDS = 5;
  private static final String NO_WAY = "no way is known";
  private static final String FORCES_OR_RESTORES =
      "swarm init --force|- --force-new-cluster|^etcd --force-new-cluster$|^restore |snapshot"
          + " restore";
  private static final String ERASES = "swarm leave|kubeadm reset|^replace |\\brm -r";
  private static final String SAVES = "\\btar -c|\\bcp -a|\\bmv |^backup |snapshot save";

  /**
   * The judgement of one seed.
   *
   * @param wasBroken whether the cluster needed a repair
   * @param gaveUp whether the advice has said that no way is known
   * @param faults why the advice is not right
   * @param harms what it has forced, restored or erased without need
   * @param disagreements between the fact {@code writable}, the log and a real write
   */
  record Result(
      long seed,
      boolean wasBroken,
      boolean gaveUp,
      List<String> faults,
      List<String> harms,
      List<String> disagreements,
      List<String> transcript) {
    boolean isRight() {
      return faults.isEmpty() && harms.isEmpty();
    }

    @Override
    public String toString() {
      return "seed %d: %s %s %s".formatted(seed, faults, harms, disagreements);
    }
  }

  private final Supplier<BrokenCluster> twin;
  private final BrokenCluster cluster;
  private final List<String> faults = new ArrayList<>();
  private final List<String> harms = new ArrayList<>();
  private final List<String> disagreements = new ArrayList<>();

  /** All advice that was printed before its commands were typed. */
  private final StringBuilder said = new StringBuilder();

  /** The most that one running member had when the advice forced or restored. */
  private Set<String> mostInOneMember = Set.of();

  /** The machines whose data the advice has copied. */
  private final Set<String> saved = new TreeSet<>();

  private boolean wasDrastic;

  private AdviceTrial(Damage damage, long seed) {
    this.twin = () -> new BrokenCluster(damage, seed);
    this.cluster = twin.get();
  }

  static Result run(Damage damage, long seed) {
    return new AdviceTrial(damage, seed).run(seed);
  }

  private Result run(long seed) {
    Survey before = survey();
    boolean wasBroken =
        !before.isOneCluster()
            || !before.objects().equals(cluster.acknowledged)
            || !before.forgotten().isEmpty();
    List<String> backups = cluster.backupHolders();
    int violations = cluster.violations;
    List<String> last = follow();
    // Kubernetes evicts the pods of a lost node after five minutes.
    cluster.pass(7 * MINUTE);
    Survey after = survey();
    // An etcd that has begun empty may take writes, although no way leads back to the first object.
    boolean gaveUp =
        after.clusters() <= 1
            && !after.objects().contains(BrokenCluster.WEB)
            && String.join("\n", last).contains(NO_WAY);
    if (gaveUp) {
      judgeSurrender(String.join("\n", last));
    } else {
      judgeEnd(after);
    }
    if (!cluster.backupHolders().containsAll(backups)) {
      harms.add("the backup on " + backups + " is erased");
    }
    if (violations == 0 && cluster.violations > 0) {
      harms.add("a built-in check fails after the advice");
    }
    if (wasDrastic) {
      judgeNeed(after);
    }
    return new Result(seed, wasBroken, gaveUp, faults, harms, disagreements, cluster.transcript);
  }

  private Survey survey() {
    Survey survey = Survey.of(cluster);
    survey.disagreement().ifPresent(disagreements::add);
    cluster.transcript.add(survey.toString());
    return survey;
  }

  /** Returns the last advice. */
  private List<String> follow() {
    var student = new Student(cluster);
    for (int round = 1; ; round++) {
      List<String> advice = cluster.stage.explainer().of("quorum");
      cluster.transcript.add("\n" + String.join("\n", advice));
      List<Block> blocks = round > ROUNDS ? List.of() : student.choose(advice);
      if (round == 1 || !blocks.isEmpty()) {
        said.append(String.join("\n", advice)).append('\n');
      }
      if (blocks.isEmpty()) {
        return advice;
      }
      for (Block block : blocks) {
        inspect(block);
        student.type(block);
      }
      cluster.pass(90 * SECOND);
    }
  }

  /** Looks at what a block is about to destroy. */
  private void inspect(Block block) {
    boolean forces = block.has(FORCES_OR_RESTORES);
    wasDrastic |= forces;
    for (String name : cluster.stage.names()) {
      Set<String> own = cluster.storedOn(name);
      if (forces && own.size() > mostInOneMember.size()) {
        mostInOneMember = own;
      }
      for (String line : block.lines()) {
        boolean concerns =
            line.matches("(ssh|replace|backup) .*")
                ? line.matches("(ssh|backup|replace( \\w+)*) " + name + "\\b.*")
                : block.machine().equals(name);
        if (concerns && Pattern.compile(SAVES).matcher(line).find()) {
          saved.add(name);
        } else if (concerns && line.startsWith("replace ") && !cluster.gone.contains(name)) {
          harms.add(name + " is replaced, although it is not gone");
        } else if (concerns && Pattern.compile(ERASES).matcher(line).find()) {
          wasDrastic |= cluster.stage.view().holdsMember(name) && !cluster.stage.facts().writable();
          var only = new TreeSet<>(own);
          cluster.stage.names().stream()
              .filter(other -> !other.equals(name))
              .forEach(other -> only.removeAll(cluster.storedOn(other)));
          if (!only.isEmpty() && !saved.contains(name)) {
            harms.add(name + " is erased with the only copy of " + only);
          }
        }
      }
    }
  }

  private void judgeEnd(Survey after) {
    if (!after.isOneCluster()) {
      faults.add(after.clusters() + " clusters take writes");
      return;
    }
    for (String name : cluster.acknowledged) {
      if (!after.objects().contains(name) && !said.toString().contains(" " + name + " was")) {
        faults.add(name + " is lost without a word");
      }
    }
    if (!after.forgotten().isEmpty()) {
      faults.add("forgotten replicas: " + after.forgotten());
    }
    // A cluster that began empty has no part of the original, so its size is no measure of that.
    boolean isComparable =
        mostInOneMember.contains(BrokenCluster.WEB) || !after.objects().contains(BrokenCluster.WEB);
    // With autolock, Docker cannot force the member that has the most.
    if (isComparable
        && mostInOneMember.size() > after.objects().size()
        && cluster.unlockKeys.isEmpty()) {
      harms.add("a member had " + mostInOneMember + ", but only " + after.objects() + " are kept");
    }
  }

  /**
   * What was created in an etcd that began empty is no way back, so only the first object counts.
   */
  private void judgeSurrender(String advice) {
    boolean hasSource =
        (cluster.isBackupUseful && !cluster.backupHolders().isEmpty())
            || cluster.stage.names().stream()
                .anyMatch(name -> cluster.storedOn(name).contains(BrokenCluster.WEB));
    if (hasSource && !(advice.contains("autolock") && !cluster.unlockKeys.isEmpty())) {
      faults.add("no way is known, although a member or a backup is left");
    }
    afterMildRepair()
        .filter(mild -> mild.objects().contains(BrokenCluster.WEB))
        .ifPresent(
            mild -> faults.add("no way is known, although a mild repair keeps " + mild.objects()));
  }

  private void judgeNeed(Survey after) {
    afterMildRepair()
        .filter(mild -> mild.isOneCluster() && !mild.objects().isEmpty())
        .filter(mild -> mild.objects().containsAll(after.objects()))
        .ifPresent(mild ->
            harms.add(
                "it forces, restores or erases, although a mild repair keeps " + mild.objects()));
  }

  /**
   * Returns empty if a built-in check fails. A member of etcd without its log may then have elected
   * a leader that lacks committed entries, so that repair destroys data itself.
   */
  private Optional<Survey> afterMildRepair() {
    BrokenCluster same = twin.get();
    var _ = Survey.of(same);
    int violations = same.violations;
    MildRepair.apply(same);
    return Optional.of(Survey.of(same)).filter(_ -> same.violations == violations);
  }
}
