package dev.swarmsim.simulator.runner.exercise;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.cluster.Asset;
import dev.swarmsim.simulator.run.cluster.ClusterAudit;
import dev.swarmsim.simulator.run.cluster.ClusterAudit.Defect;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Criterion;
import dev.swarmsim.simulator.scenario.Goal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Judges the goals that examine the cluster's state directly, and not through a condition. */
public final class StateGoals {
  private static final Set<WorldPart> STORED = EnumSet.of(WorldPart.MACHINES, WorldPart.OBJECTS);
  private static final Set<WorldPart> ALL = EnumSet.allOf(WorldPart.class);

  /** How much of an output a reason quotes. */
  private static final int MAX_SHOWN = 200;

  private final SimCluster cluster;
  private final ClusterAudit audit;
  private final List<String> gone;
  private final HomeFiles files;
  private final List<Asset> atStart;

  /** Call it at the start of the exercise. */
  StateGoals(SimCluster cluster, List<String> gone) {
    this.cluster = cluster;
    this.audit = cluster.audit();
    this.gone = gone;
    this.files = new HomeFiles(cluster, gone);
    this.atStart = withSharedAssets(audit.lastAssets());
  }

  /** Returns what the cluster has now. */
  public List<Asset> assets() {
    return withSharedAssets(audit.assets());
  }

  private List<Asset> withSharedAssets(List<Asset> assets) {
    var all = new ArrayList<>(assets);
    all.addAll(files.assets());
    all.add(
        Asset.of(
            "",
            ClusterHealth.managers(cluster),
            Asset.Aspect.NUMBER,
            cluster.facts().managersUp()));
    return all;
  }

  /**
   * Returns a supplier of the reason why a goal is not met; the reason is empty while it is met.
   */
  Supplier<Optional<String>> obstacleOf(Goal goal) {
    ChangeCounter changes = cluster.infrastructure().changes();
    return switch (goal) {
      case Goal.Healthy healthy -> changes.keep(ALL, () -> defect(healthy));
      case Goal.Keeps keeps -> {
        List<Asset> demanded = demandedBy(keeps);
        yield changes.keep(ALL, () -> loss(demanded));
      }
      case Goal.Reads reads -> changes.keep(STORED, () -> mismatch(reads));
      case Criterion _ -> throw new IllegalArgumentException("a condition has a watch of its own");
    };
  }

  private Optional<String> defect(Goal.Healthy goal) {
    return ClusterHealth.firstDefect(
            cluster, subject -> !gone.contains(subject) && !isExcepted(goal, subject))
        .map(Defect::text);
  }

  /**
   * Returns whether {@code except} names the subject of a defect. A defect has no kind, so any kind
   * in the entry is accepted, as in "deployment shop".
   */
  private boolean isExcepted(Goal.Healthy goal, String subject) {
    return goal.except().stream()
        .anyMatch(exception ->
            Asset.of(
                    exception.toLowerCase(Locale.ROOT).replaceFirst("[ /].*", ""),
                    subject,
                    Asset.Aspect.IDENTITY,
                    0)
                .isNamedBy(exception));
  }

  private List<Asset> demandedBy(Goal.Keeps goal) {
    return atStart.stream()
        .filter(asset -> goal.except().stream().noneMatch(asset::isNamedBy))
        .filter(asset -> !isOfGoneMachine(asset))
        .toList();
  }

  private boolean isOfGoneMachine(Asset asset) {
    return gone.stream()
        .anyMatch(machine ->
            asset.kind().equals("node")
                ? asset.name().equals(machine)
                : asset.name().startsWith(machine + "/"));
  }

  private Optional<String> loss(List<Asset> demanded) {
    var present = new HashMap<String, Asset>();
    assets().forEach(asset -> present.put(keyOf(asset), asset));
    for (Asset asset : demanded) {
      Asset later = present.get(keyOf(asset));
      if (asset.kind().equals(HomeFiles.KIND) && !asset.equals(later)) {
        if (files.hasContentOf(asset)) {
          continue;
        }
        String place = asset.name().replaceFirst("/", ":/");
        return Optional.of(
            "the file %s %s".formatted(place, later == null ? "is missing" : "was overwritten"));
      }
      Optional<String> loss =
          later == null ? Optional.of(asset.subject() + " is missing") : asset.lossIn(later);
      if (loss.isPresent()) {
        return loss;
      }
    }
    return Optional.empty();
  }

  private static String keyOf(Asset asset) {
    return asset.aspect() + " " + asset.subject();
  }

  private Optional<String> mismatch(Goal.Reads goal) {
    String line = goal.client() + " " + goal.command();
    Optional<CommandClient.Result> result = audit.read(goal.command());
    if (result.isEmpty()) {
      return Optional.of(line + " gets no response");
    }
    String output = result.get().output();
    if (result.get().exitCode() != 0) {
      return Optional.of(
          line + " fails: " + result.get().stderr().strip().lines().findFirst().orElse(""));
    }
    if (output.contains("<no value>")) {
      return Optional.of(
          line + " prints <no value>, so its template names a field that does not exist");
    }
    return Stream.concat(
            goal.shows().stream()
                .filter(text -> !output.contains(text))
                .map(text -> "does not show \"" + text),
            goal.lacks().stream().filter(output::contains).map(text -> "shows \"" + text))
        .findFirst()
        .map(problem -> "%s %s\"; it prints: %s".formatted(line, problem, brief(output)));
  }

  private static String brief(String output) {
    String text = Prose.oneLine(output).replaceAll("\\s+", " ").strip();
    return text.isEmpty()
        ? "(nothing)"
        : text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "...";
  }

  /** Returns the texts under {@code lacks} that the output lacks now. They may be mistyped. */
  public List<String> absentTexts(Goal.Reads goal) {
    return audit
        .read(goal.command())
        .filter(result -> result.exitCode() == 0)
        .map(result ->
            goal.lacks().stream().filter(text -> !result.output().contains(text)).toList())
        .orElse(List.of());
  }

  /** Returns what the cluster had at the start. */
  public List<Asset> atStart() {
    return atStart;
  }

  /** Returns an error for each entry of {@code except} that matches nothing or is ambiguous. */
  public List<String> wrongExceptions(Goal goal) {
    var known = new ArrayList<>(atStart);
    if (goal instanceof Goal.Healthy) {
      known.addAll(audit.assets());
      cluster
          .view()
          .names()
          .forEach(name -> known.add(Asset.of("node", name, Asset.Aspect.IDENTITY, 0)));
      audit.programs().forEach(name -> known.add(Asset.of("", name, Asset.Aspect.IDENTITY, 0)));
      known.removeIf(
          asset -> asset.kind().equals(HomeFiles.KIND) || !asset.title().equals(asset.name()));
    }
    var errors = new ArrayList<String>();
    for (String exception : goal.except()) {
      List<Asset> named = known.stream().filter(asset -> asset.isNamedBy(exception)).toList();
      if (named.isEmpty()) {
        errors.add(
            "the exception \"%s\" names nothing that this goal examines%s"
                .formatted(exception, suggestion(exception, known)));
      } else if (goal instanceof Goal.Keeps
          && named.stream().map(Asset::kind).distinct().count() > 1) {
        List<String> subjects = named.stream().map(Asset::subject).distinct().toList();
        errors.add(
            "the exception \"%s\" could mean %s; add the kind"
                .formatted(exception, String.join(" or ", subjects)));
      }
    }
    return errors;
  }

  private static String suggestion(String exception, List<Asset> known) {
    String lastWord = exception.replaceFirst(".*[ /]", "");
    return Suggestions.nearest(exception, known.stream().map(Asset::title).toList())
        .or(() ->
            known.stream()
                .filter(asset -> asset.isNamedBy(lastWord))
                .map(asset -> (exception.contains(" of ") ? "settings of " : "") + asset.subject())
                .distinct()
                .reduce((one, other) -> one + " or " + other))
        .map("; did you mean: "::concat)
        .orElse("");
  }
}
