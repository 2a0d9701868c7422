package dev.swarmsim.simulator.plan;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.imported.HiddenValues;
import dev.swarmsim.simulator.rehearsal.Impact;
import dev.swarmsim.simulator.rehearsal.Pictures;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.Shortfalls;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.scenario.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words a {@link DeploymentPlan}. */
public final class PlanAdvice {
  private static final Pattern DIGEST = Pattern.compile("(@sha256:\\p{XDigit}{12})\\p{XDigit}{52}");

  private PlanAdvice() {}

  /**
   * Returns the advice for the first plan.
   *
   * @param plans one plan, or the runs of {@link Planner#planFailing}
   */
  public static Advice of(String title, List<DeploymentPlan> plans) {
    DeploymentPlan plan = plans.getFirst();
    var blocks = new ArrayList<Block>();
    if (plans.size() > 1 && !plan.rollouts().isEmpty()) {
      blocks.add(endings(plans));
      blocks.add(new Block.Heading("The worst of " + plans.size() + " runs"));
    }
    if (!plan.changes().isEmpty()) {
      blocks.add(
          new Block.Diff(plan.changes().stream().map(change -> entry(change, plan)).toList()));
    }
    if (!plan.unchanged().isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN, "Unchanged, no task restarts: " + Prose.list(plan.unchanged())));
    }
    if (!plan.orphans().isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING,
              "Not in the file, but kept without --prune: " + Prose.list(plan.orphans())));
    }
    List<String> stillShort = stillShort(plan);
    if (!stillShort.isEmpty()) {
      blocks.add(
          new Block.Paragraph(
              Tone.WARNING, "Short of tasks before and after: " + Prose.list(stillShort)));
    }
    plan.warnings()
        .forEach(text -> blocks.add(new Block.Paragraph(Tone.WARNING, "docker warns: " + text)));
    plan.error()
        .ifPresent(
            text ->
                text.lines()
                    .forEach(line -> blocks.add(new Block.Paragraph(Tone.BAD, "docker: " + line))));
    blocks.add(Pictures.chart(plan.rollouts().stream().map(Rollout::impact).toList()));
    blocks.add(Pictures.nodes(plan.before(), plan.after()));
    Tone tone =
        plan.isBlocked() ? Tone.BAD : interrupted(plan).isEmpty() ? Tone.GOOD : Tone.WARNING;
    return new Advice(
        title, tone, verdict(plan), blocks, PlanJson.of(plans), Optional.of(plan.run()));
  }

  private static List<String> stillShort(DeploymentPlan plan) {
    SwarmState after = plan.after();
    return plan.unchanged().stream()
        .filter(
            name ->
                after
                    .store()
                    .named(ObjectKind.SERVICE, name)
                    .filter(
                        service ->
                            after.isRestarting(service)
                                || !Shortfalls.pending(after, service).isEmpty())
                    .isPresent())
        .toList();
  }

  private static Block endings(List<DeploymentPlan> plans) {
    var byService = new TreeMap<String, Map<Rollout.Ending, List<Impact>>>(NaturalOrder.INSTANCE);
    plans.stream()
        .flatMap(plan -> plan.rollouts().stream())
        .forEach(
            rollout ->
                byService
                    .computeIfAbsent(
                        rollout.impact().name(), name -> new TreeMap<>(Comparator.reverseOrder()))
                    .computeIfAbsent(rollout.ending(), ending -> new ArrayList<>())
                    .add(rollout.impact()));
    var rows = new ArrayList<Block.Row>();
    byService.forEach(
        (name, endings) ->
            endings.forEach(
                (ending, impacts) ->
                    rows.add(
                        new Block.Row(
                            ending == Rollout.Ending.CONVERGED ? Tone.GOOD : Tone.BAD,
                            List.of(
                                name,
                                Prose.word(ending),
                                impacts.size() + " of " + plans.size(),
                                Integer.toString(
                                    impacts.stream()
                                        .mapToInt(Impact::fewest)
                                        .min()
                                        .orElseThrow()))))));
    return new Block.Table(List.of("service", "ends", "runs", "fewest running"), rows);
  }

  private static Block.Entry entry(ObjectChange change, DeploymentPlan plan) {
    String sign =
        switch (change.operation()) {
          case ADD -> "+";
          case REMOVE -> "-";
          case CHANGE -> "~";
          case RESCHEDULE -> ">";
        };
    List<String> settings =
        change.operation() == ObjectChange.Operation.CHANGE && change.settings().isEmpty()
            ? List.of(
                "only the order of a list or an explicit default differs, which Swarm counts as a"
                    + " change")
            : change.settings().stream().map(PlanAdvice::setting).toList();
    return new Block.Entry(
        sign,
        change.kind() + " " + change.name(),
        settings,
        change
            .rollout()
            .map(rollout -> effects(rollout, change.operation(), plan))
            .orElse(List.of()));
  }

  private static String setting(ObjectChange.Setting setting) {
    String sign = setting.before().isEmpty() ? "+ " : setting.after().isEmpty() ? "- " : "~ ";
    return Stream.concat(setting.before().stream(), setting.after().stream())
        .map(value -> value.isEmpty() ? "\"\"" : DIGEST.matcher(value).replaceAll("$1..."))
        .collect(Collectors.joining(" -> ", sign + setting.name() + ": ", ""));
  }

  private static List<Block.Paragraph> effects(
      Rollout rollout, ObjectChange.Operation operation, DeploymentPlan plan) {
    var effects = new ArrayList<Block.Paragraph>();
    effects.add(
        new Block.Paragraph(
            isInterrupted(rollout) ? Tone.WARNING : Tone.PLAIN, tasks(rollout, operation)));
    rollout
        .impact()
        .dataLeftBehind(plan.before())
        .ifPresent(text -> effects.add(new Block.Paragraph(Tone.WARNING, text)));
    if (rollout.ending() != Rollout.Ending.CONVERGED) {
      effects.add(new Block.Paragraph(Tone.BAD, ending(rollout) + ": " + rollout.reason()));
    }
    if (rollout.reason().contains("non-zero exit") && hasScript(rollout.impact().service())) {
      effects.add(
          new Block.Paragraph(
              Tone.PLAIN,
              "commands and health checks run in a simulated shell without the image's files; if"
                  + " that is the cause, see docs/your-swarm.md"));
    }
    return effects;
  }

  private static boolean hasScript(Service service) {
    return Stream.of(service.getSpec(), service.getPreviousSpec())
        .map(spec -> spec.getTask().getContainer())
        .flatMap(
            container ->
                Stream.of(
                    container.getCommandList(),
                    container.getArgsList(),
                    container.getHealthCheck().getTestList()))
        .anyMatch(words -> !words.isEmpty() && words.stream().noneMatch(HiddenValues::isHidden));
  }

  private static String tasks(Rollout rollout, ObjectChange.Operation operation) {
    Impact impact = rollout.impact();
    if (impact.service().hasJobStatus() && operation != ObjectChange.Operation.REMOVE) {
      return operation == ObjectChange.Operation.ADD ? "the job runs" : "the job runs again";
    }
    var parts = new ArrayList<String>();
    addCount(parts, rollout.replaced(), "replaced");
    if (rollout.replaced() > 1
        && operation == ObjectChange.Operation.CHANGE
        && rollout.ending() == Rollout.Ending.CONVERGED
        && impact.service().getUpdateStatus().getState() == UpdateStatus.State.COMPLETED) {
      long parallelism = Defaults.update(impact.service().getSpec()).getParallelism();
      parts.add(parallelism == 0 ? "all together" : parallelism + " at a time");
    }
    addCount(parts, impact.started().size() - rollout.replaced(), "started");
    addCount(parts, impact.stopped().size() - rollout.replaced(), "stopped");
    addCount(parts, impact.failed(), "failed");
    if (parts.isEmpty()) {
      return impact.before() == 0 ? "no task runs" : "no task restarts";
    }
    addCount(parts, impact.before() - impact.stopped().size(), "untouched");
    parts.add("about " + Prose.duration(impact.durationNanos()));
    if (!impact.stopped().isEmpty() && rollout.desired() > 0) {
      parts.add(impact.lowPoint());
    }
    return String.join(", ", parts);
  }

  private static void addCount(List<String> parts, int tasks, String what) {
    if (tasks > 0) {
      parts.add(
          (parts.isEmpty() ? Prose.count(tasks, "task") : Integer.toString(tasks)) + " " + what);
    }
  }

  private static String ending(Rollout rollout) {
    return switch (rollout.ending()) {
      case CONVERGED -> "it would converge";
      case ROLLED_BACK -> "the update would be rolled back";
      case PAUSED -> "the update would pause";
      case UNFINISHED ->
          "the update would be stuck or take more than "
              + Prose.duration(Rehearsal.MAX_SETTLE_NANOS);
      case PENDING -> Prose.count(rollout.pending(), "task") + " would stay pending";
      case FAILING -> "tasks would keep failing";
    };
  }

  private static boolean isInterrupted(Rollout rollout) {
    return rollout.impact().hasGap() && rollout.desired() > 0;
  }

  private static List<String> interrupted(DeploymentPlan plan) {
    return plan.rollouts().stream()
        .filter(PlanAdvice::isInterrupted)
        .map(rollout -> rollout.impact().name())
        .toList();
  }

  private static String verdict(DeploymentPlan plan) {
    if (plan.error().isPresent()) {
      return plan.changes().isEmpty()
          ? "Docker would reject the command; nothing changes."
          : "Docker would fail half way, after changing "
              + Prose.count(plan.changes().size(), "object")
              + ".";
    }
    var sentences = new ArrayList<String>();
    sentences.add(
        plan.changes().isEmpty()
            ? "No changes."
            : count(plan, ObjectChange.Operation.ADD)
                + " to add, "
                + count(plan, ObjectChange.Operation.CHANGE)
                + " to change, "
                + count(plan, ObjectChange.Operation.REMOVE)
                + " to remove.");
    long rescheduled = count(plan, ObjectChange.Operation.RESCHEDULE);
    if (rescheduled > 0) {
      sentences.add(
          "Tasks of " + Prose.count(rescheduled, "unchanged service") + " stop or start.");
    }
    if (!plan.after().hasQuorum()) {
      sentences.add("The swarm would have no quorum.");
    }
    if (!interrupted(plan).isEmpty()) {
      sentences.add("Interrupted: " + Prose.list(interrupted(plan)) + ".");
    }
    List<String> problems =
        plan.rollouts().stream()
            .filter(rollout -> rollout.ending() != Rollout.Ending.CONVERGED)
            .map(rollout -> rollout.impact().name() + ": " + ending(rollout))
            .toList();
    if (!problems.isEmpty()) {
      sentences.add(Prose.list(problems) + ".");
    }
    return String.join(" ", sentences);
  }

  private static long count(DeploymentPlan plan, ObjectChange.Operation operation) {
    return plan.changes().stream().filter(change -> change.operation() == operation).count();
  }
}
