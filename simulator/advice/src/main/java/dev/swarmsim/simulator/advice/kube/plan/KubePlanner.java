package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.PodAdmission;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Judge;
import dev.swarmsim.simulator.advice.kube.harm.KubeObservations;
import dev.swarmsim.simulator.advice.kube.harm.RouteWatch;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubectlErrors;
import dev.swarmsim.simulator.advice.kube.rehearsal.UserWrite;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadImpact;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plans a kubectl command by running it in a rehearsal. */
public final class KubePlanner {
  private static final List<String> READING =
      List.of(
          "get",
          "describe",
          "logs",
          "exec",
          "auth",
          "help",
          "rollout status",
          "rollout history",
          "events",
          "wait",
          "version",
          "cluster-info",
          "api-",
          "config",
          "attach",
          "cp",
          "edit");

  private static final Pattern UNCHANGED =
      Pattern.compile("(\\S+/\\S+) (?:unchanged|patched \\(no change\\))");

  private KubePlanner() {}

  static String noun(ApiKind kind) {
    return kind.resource().singular();
  }

  /**
   * Plans a command, which stays applied to the rehearsal. Some pods may have been replaced
   * afterwards.
   *
   * @throws RehearsalException if it is invalid or only reads
   */
  public static Plan plan(KubeRehearsal rehearsal, PlanRequest request) {
    List<String> words = line(request.words());
    boolean withValues = request.withValues();
    WorkloadWatch watch = rehearsal.watch();
    KubeState before = watch.before();
    KubeUnknowns unknowns = rehearsal.unknowns();
    var routes = new RouteWatch(rehearsal, watch);
    CommandEnd end = rehearsal.kubectl(words, request.files());
    KubeState submitted = rehearsal.state();
    var custom = new CustomChanges(rehearsal, before, words, request.files());
    List<UserWrite> writes = watch.writes();
    custom.createSecrets();
    List<String> assumed = rehearsal.releaseNodes(watch);
    rehearsal.settle();
    watch.close();
    KubeState after = rehearsal.state();
    var observations = new KubeObservations(rehearsal, watch).withRoutes(routes, custom.routes());
    KubectlErrors errors =
        KubectlErrors.of(
            words,
            end,
            writes,
            kind -> unknowns.unread().anywhere(kind),
            custom::listsDeletions,
            withValues);
    errors.undefined().forEach(custom::addUndefined);
    var written = new WrittenObjects(unknowns, before, submitted, observations, custom, withValues);
    writes.stream()
        .filter(write -> write.result().succeeded() && !write.isEviction())
        .forEach(written::add);
    var doubts = new TreeSet<>(watch.doubts(write -> custom.isUnchanged(write.result().body())));
    Stream.of(errors.doubts(), custom.doubts(), written.doubts()).forEach(doubts::addAll);
    var unchanged = new TreeSet<String>(NaturalOrder.INSTANCE);
    end.output()
        .lines()
        .map(UNCHANGED::matcher)
        .filter(Matcher::matches)
        .forEach(line -> unchanged.add(line.group(1)));
    Stream.of(custom.unchanged(), written.unchanged()).forEach(unchanged::addAll);
    var changes = new TreeMap<String, ObjectChange>(NaturalOrder.INSTANCE);
    written.changes().forEach(one -> changes.put(one.kind() + " " + one.name(), one));
    removedWith(before, after, observations)
        .forEach(one -> changes.putIfAbsent(one.kind() + " " + one.name(), one));
    for (WorkloadImpact impact : watch.impacts()) {
      String kind =
          impact.workload().builtIn().map(KubePlanner::noun).orElse(impact.workload().kind());
      if (before.isSteady(impact.workload()) && impact.levels().size() > 1) {
        changes.putIfAbsent(
            kind + " " + impact.name(),
            new ObjectChange(
                kind,
                impact.name(),
                ObjectChange.Operation.RESCHEDULE,
                List.of(),
                Optional.of(observations.rollout(impact.workload())),
                List.of(),
                false));
      }
    }
    List<ObjectChange> all =
        Stream.concat(changes.values().stream(), custom.changes().stream()).toList();
    ScenarioSpec run = rehearsal.scenario();
    List<Harm> harms = observations.finalHarms();
    doubts.addAll(Harm.doubts(harms));
    doubts.addAll(rehearsal.doubts());
    // Kinds that no import has decide the answer only if nothing else changes.
    if (all.stream().allMatch(one -> one.operation() == ObjectChange.Operation.UNKNOWN)) {
      doubts.addAll(written.unimported());
    }

    // kubectl has given up on evictions that the real cluster may allow.
    boolean mayDrain =
        writes.stream().filter(write -> !write.result().succeeded()).allMatch(UserWrite::isEviction)
            && !observations.evictions().isEmpty()
            && Judge.harms(observations.evictions()).stream().noneMatch(Harm::isCertain);
    return new Plan(
        all,
        mayDrain
            ? List.of()
            : Stream.concat(errors.lines().stream(), custom.errors().stream()).toList(),
        warnings(end, unknowns, withValues),
        List.copyOf(unchanged),
        harms,
        List.copyOf(doubts),
        new KubePlanWording(
            before, submitted, after, unknowns, assumed, custom.advice(), custom.doubted()),
        run);
  }

  /**
   * The secrets of a copy are stand-ins, so a missing annotation says nothing about the real ones.
   */
  private static List<String> warnings(CommandEnd end, KubeUnknowns unknowns, boolean withValues) {
    boolean standIns = !unknowns.unread().knows(ApiKind.SECRET);
    return KubectlErrors.warnings(end, withValues).stream()
        .filter(text -> !(standIns && text.startsWith("resource secrets/")))
        .toList();
  }

  /**
   * Returns what has gone with a namespace or a workload, except what Kubernetes itself had created
   * and has no data.
   */
  private static List<ObjectChange> removedWith(
      KubeState before, KubeState after, KubeObservations observations) {
    var removed = new ArrayList<ObjectChange>();
    for (ApiKind kind : ImportedKinds.ALL) {
      for (Tree old : before.objects().unsorted(kind)) {
        if (after.has(kind, old)) {
          continue;
        }
        boolean withNamespace =
            kind.isNamespaced()
                && after
                    .objects()
                    .find(ApiKind.NAMESPACE, "", old.namespace())
                    .map(Tree::isDeleting)
                    .orElse(true);
        boolean own =
            Owners.controller(old).isEmpty()
                && !old.name()
                    .equals(kind == ApiKind.SERVICE_ACCOUNT ? "default" : PodAdmission.ROOT_CA);
        if ((withNamespace && own) || (kind == ApiKind.CLAIM && !ApiKind.POD.controls(old))) {
          removed.add(
              new ObjectChange(
                  noun(kind),
                  old.key(),
                  ObjectChange.Operation.REMOVE,
                  List.of(),
                  Optional.of(new KubeWorkload(kind.kind(), old.namespace(), old.name()))
                      .filter(one -> one.builtIn().isPresent())
                      .map(observations::rollout),
                  List.of(),
                  false));
        }
      }
    }
    return removed;
  }

  /** Returns a line that ends: kubectl would wait for ever for a finalizer or a budget. */
  private static List<String> line(List<String> words) {
    KubectlCli.validate(DockerCommandLine.ofStep(words))
        .ifPresent(error -> {
          throw new RehearsalException(error);
        });
    String name = KubectlCli.command(words);
    List<String> options = options(words);
    if (options.stream().anyMatch(word -> word.matches("--dry-run(=(?!none$).*)?"))) {
      throw new RehearsalException(
          "omit --dry-run: plan runs the command only on a copy, where it must take effect");
    } else if (name.isEmpty()
        || options.contains("--help")
        || options.contains("-h")
        || READING.stream().anyMatch(name::startsWith)) {
      throw new RehearsalException(
          "only a kubectl command that changes the cluster can be planned, such as apply, scale or"
              + " drain");
    } else if (options.stream().anyMatch(word -> word.matches("--context(=.*)?"))) {
      throw new RehearsalException(
          "omit --context: the command runs on the cluster that --on names");
    }
    var line = new ArrayList<>(words);
    if (name.equals("delete")) {
      line.add(options.size(), "--wait=false");
    } else if (name.equals("drain")
        && options.stream().noneMatch(word -> word.startsWith("--timeout"))) {
      line.add(options.size(), "--timeout=9m");
    }
    return line;
  }

  /** Returns the words before a container's command or a text for standard input. */
  private static List<String> options(List<String> words) {
    return words.stream().takeWhile(word -> !word.matches("--|<<<")).toList();
  }
}
