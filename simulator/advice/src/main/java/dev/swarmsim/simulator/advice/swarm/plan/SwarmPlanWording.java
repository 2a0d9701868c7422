package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.plan.ChangeText;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.PlanWording;
import dev.swarmsim.simulator.advice.plan.Rollout;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.SteppedRun;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words the plan of a docker command.
 *
 * @param orphans the services of the stack that its file no longer has, and that stay
 * @param keptNetworks the settings of the stack file that have no effect, by existing network
 * @param portHolders the orphans whose ports make Docker reject a service of the file
 */
record SwarmPlanWording(
    SwarmState before,
    SwarmState after,
    ScenarioSpec run,
    List<String> orphans,
    SortedMap<String, List<String>> keptNetworks,
    UnsetVariables unset,
    List<String> portHolders)
    implements PlanWording {
  private static final Terms TERMS =
      new Terms(
          "docker",
          "Docker",
          "service",
          List.of("cluster", "node", "network", "secret", "config", "service"),
          true,
          Integer.MAX_VALUE);

  /** The settings whose effect the copy shows. What any other does depends on the program. */
  private static final Pattern JUDGED =
      Pattern.compile(
          "(image|replicas|force_update|placement|reservations|restart|update|rollback|stop_grace_period|health_check|networks|endpoint|\\w+_job)\\b.*|mounts\\[.*](\\.(source|type|volume\\..*))?");

  @Override
  public Terms terms() {
    return TERMS;
  }

  @Override
  public String ending(Rollout rollout) {
    return switch (rollout.ending()) {
      case CONVERGED -> "it would converge";
      case ROLLED_BACK -> "the update would be rolled back";
      case PAUSED -> "the update would pause";
      case UNFINISHED ->
          "the update would be stuck or take more than "
              + Prose.duration(SteppedRun.MAX_SETTLE_NANOS);
      case PENDING -> Prose.count(rollout.pending(), "task") + " would stay pending";
      case FAILING -> "tasks would keep failing";
    };
  }

  @Override
  public Optional<String> course(Runs<Rollout> runs, ObjectChange.Operation operation) {
    Rollout rollout = runs.worst(Rollout.BY_HARM);
    Impact impact = Impact.of(rollout.impact());
    Service service = impact.service();
    if (service.hasJobStatus() && operation != ObjectChange.Operation.REMOVE) {
      return Optional.of(
          operation == ObjectChange.Operation.ADD ? "the job runs" : "the job runs again");
    }
    List<String> parts = ChangeText.counts(rollout);
    if (rollout.replaced() > 1
        && operation == ObjectChange.Operation.CHANGE
        && rollout.ending() == Rollout.Ending.CONVERGED
        && service.getUpdateStatus().getState() == UpdateStatus.State.COMPLETED) {
      long parallelism = Defaults.update(service.getSpec()).getParallelism();
      parts.add(1, parallelism == 0 ? "all together" : parallelism + " at a time");
    }
    if (rollout.ending() == Rollout.Ending.FAILING) {
      // The failures and the time of a loop show only how long it was watched.
      List<Long> running = runs.range(one -> one.impact().after());
      parts.add(
          running.stream().distinct().map(Object::toString).collect(Collectors.joining(" to "))
              + " of "
              + rollout.desired()
              + " running in the end");
      return Optional.of(String.join(", ", parts));
    }
    ChangeText.addCount(parts, impact.failed(), "task", "failed");
    if (parts.isEmpty()) {
      return Optional.of(impact.before() == 0 ? "no task runs" : "no task restarts");
    }
    return Optional.of(ChangeText.course(runs, parts, Unknowns.of(run).startTime(service)));
  }

  @Override
  public String withoutImage(Rollout rollout) {
    return "%s, with %s of %s running"
        .formatted(ending(rollout), rollout.impact().after(), rollout.desired());
  }

  @Override
  public String halfWay(Forecast forecast) {
    List<String> uncertain =
        forecast.changes().stream()
            .filter(change -> !change.isAll())
            .map(change -> change.results().getFirst().name())
            .toList();
    int certain = forecast.changes().size() - uncertain.size();
    return "Docker would fail half way"
        + (certain == 0 ? "." : ", after changing " + Prose.count(certain, "object") + ".")
        + (uncertain.isEmpty()
            ? ""
            : " It deploys in random order, so any of these may have changed by then: "
                + Prose.list(uncertain)
                + ".");
  }

  @Override
  public List<String> settings(ObjectChange change) {
    return change.operation() == ObjectChange.Operation.CHANGE && change.settings().isEmpty()
        ? List.of(
            "only the order of a list or an explicit default differs, which Swarm counts as a"
                + " change")
        : PlanWording.super.settings(change);
  }

  @Override
  public List<String> assumptions(Runs<ObjectChange> change) {
    // The worst run may start no task, and then assumes less than the best.
    return Stream.of(Forecast.shown(change), change.worst(Forecast.BY_ROLLOUT.reversed()))
        .flatMap(one -> Assumptions.of(this, one).stream())
        .distinct()
        .toList();
  }

  @Override
  public List<Block.Paragraph> warnings(Runs<ObjectChange> change) {
    var warnings = new ArrayList<Block.Paragraph>();
    keptVolumes(Forecast.shown(change))
        .forEach(text -> warnings.add(new Block.Paragraph(Tone.WARNING, text)));
    return warnings;
  }

  static Optional<Impact> impact(ObjectChange change) {
    return change.rollout().map(Rollout::impact).map(Impact::of);
  }

  private List<String> keptVolumes(ObjectChange change) {
    return impact(change).map(impact -> KeptVolumes.of(before, impact.service())).orElse(List.of());
  }

  @Override
  public List<String> remarks(Runs<ObjectChange> change) {
    var remarks = new ArrayList<String>();
    if (Forecast.shown(change)
        .rollout()
        .filter(rollout ->
            rollout.reason().is(HarmCause.PROGRAM)
                && hasScript(Impact.of(rollout.impact()).service()))
        .isPresent()) {
      remarks.add(
          "commands and health checks run in a simulated shell without the image's files; if that"
              + " is the cause, see docs/reference/advice.md");
    }
    assumptions(change).forEach(text -> remarks.add("assumed: " + text));
    return remarks;
  }

  @Override
  public List<Block> remarks(Forecast forecast, Map<String, Object> json) {
    List<String> unchanged = forecast.unchanged();
    List<String> assumptions = Assumptions.ofUnchanged(this, unchanged);
    json.putAll(
        Map.of("assumptions", assumptions, "keptNetworks", keptNetworks, "notInFile", orphans));
    json.put("unsetVariables", unset.json(forecast));
    var blocks = new ArrayList<>(unset.blocks(forecast));
    addList(blocks, Tone.PLAIN, "Unchanged, no task restarts: ", unchanged);
    assumptions.forEach(text -> blocks.add(new Block.Paragraph(Tone.PLAIN, "assumed: " + text)));
    keptNetworks.forEach((name, settings) ->
        blocks.add(
            new Block.Paragraph(
                Tone.WARNING,
                "Network %s exists, so the file's %s would have no effect; give it a new name, or remove the stack first."
                    .formatted(name, String.join(", ", settings)))));
    addList(blocks, Tone.WARNING, "Not in the file, but kept without --prune: ", orphans);
    addList(
        blocks,
        Tone.WARNING,
        "Short of tasks before and after: ",
        unchanged.stream().filter(this::isShort).toList());
    return blocks;
  }

  private static void addList(List<Block> blocks, Tone tone, String start, List<String> names) {
    if (!names.isEmpty()) {
      blocks.add(new Block.Paragraph(tone, start + Prose.list(names)));
    }
  }

  private boolean isShort(String name) {
    return after
        .store()
        .named(ObjectKind.SERVICE, name)
        .filter(
            service -> after.isRestarting(service) || !Shortfalls.pending(after, service).isEmpty())
        .isPresent();
  }

  private static boolean hasScript(Service service) {
    return Stream.of(service.getSpec(), service.getPreviousSpec())
        .map(spec -> spec.getTask().getContainer())
        .flatMap(container ->
            Stream.of(
                container.getCommandList(),
                container.getArgsList(),
                container.getHealthCheck().getTestList()))
        .anyMatch(words -> !words.isEmpty() && words.stream().noneMatch(HiddenValues::isHidden));
  }

  @Override
  public List<String> caveats(Forecast forecast) {
    List<ObjectChange> changes = forecast.changes().stream().map(Forecast::shown).toList();
    var sentences = new ArrayList<>(unset.caveats(forecast));
    PlanAdvice.addList(
        sentences, "--prune would first remove the service that holds the port: ", portHolders);
    PlanAdvice.addList(
        sentences,
        "A change of a volume has no effect: ",
        changes.stream()
            .filter(one -> !keptVolumes(one).isEmpty())
            .map(ObjectChange::name)
            .toList());
    PlanAdvice.addList(sentences, "A change of a network has no effect: ", keptNetworks.keySet());
    sentences.addAll(
        PlanAdvice.untried(
            changes.stream()
                .filter(one -> impact(one).filter(tasks -> !tasks.started().isEmpty()).isPresent())
                .flatMap(one -> one.untried().stream())
                .map(image -> image.replaceFirst("@.*", ""))));
    return sentences;
  }

  @Override
  public String limits() {
    return Unknowns.of(run).forVerdict();
  }

  @Override
  public Block nodes() {
    return SwarmState.picture(before, after);
  }

  @Override
  public List<String> unjudged(ObjectChange change) {
    if (!change.kind().equals("service")) {
      return List.of();
    }
    var parts = new TreeSet<String>();
    for (ObjectChange.Setting setting : change.settings()) {
      if (!JUDGED.matcher(setting.name()).matches()) {
        parts.add(setting.name().split("[.\\[]", 2)[0]);
      }
    }
    if (change
        .rollout()
        .filter(rollout -> rollout.desired() == 0 && rollout.impact().before() > 0)
        .isPresent()) {
      parts.add("what uses it");
    }
    return List.copyOf(parts);
  }
}
