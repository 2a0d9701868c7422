package dev.swarmsim.simulator.advice.plan;

import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words a {@link Forecast}. */
public final class PlanAdvice {
  private PlanAdvice() {}

  /** Returns the advice; its pictures and the run behind it are those of the worst plan. */
  public static Advice of(String title, Forecast forecast) {
    Plan plan = forecast.worst();
    PlanWording wording = plan.wording();
    PlanWording.Terms terms = wording.terms();
    var json = new LinkedHashMap<>(PlanJson.of(forecast));
    var blocks = new ArrayList<Block>();
    if (!forecast.changes().isEmpty()) {
      blocks.add(
          new Block.Diff(
              forecast.changes().stream()
                  .map(change -> ChangeText.entry(change, forecast))
                  .toList()));
    }
    blocks.addAll(
        forecast
            .runs()
            .findings(one ->
                one.furtherHarms().stream()
                    .map(harm -> Threshold.PLAN.finding(harm, harm.text()))
                    .toList()));
    blocks.addAll(wording.remarks(forecast, json));
    for (Runs<String> same : forecast.errors()) {
      same.results()
          .getFirst()
          .lines()
          .forEach(line ->
              blocks.add(
                  new Block.Paragraph(Tone.BAD, same.qualify(terms.client() + ": " + line))));
    }
    plan.warnings().stream()
        .limit(terms.maxWarnings())
        .forEach(text ->
            blocks.add(new Block.Paragraph(Tone.WARNING, terms.client() + " warns: " + text)));
    int more = plan.warnings().size() - terms.maxWarnings();
    if (more > 0) {
      blocks.add(
          new Block.Paragraph(
              Tone.PLAIN, "--format json has " + Prose.count(more, "more warning") + "."));
    }
    if (!plan.isInert()) {
      blocks.add(forecast.runs().basis());
    }
    blocks.add(Pictures.chartUntilDone(plan.rollouts().stream().map(Rollout::impact).toList()));
    blocks.add(wording.nodes());
    List<String> caveats = caveats(forecast);
    Tone tone = forecast.isBlocked() ? Tone.BAD : caveats.isEmpty() ? Tone.GOOD : Tone.WARNING;
    return new Advice(
            title,
            tone,
            Stream.concat(Stream.of(summary(forecast)), caveats.stream())
                    .collect(Collectors.joining(" "))
                + wording.limits(),
            blocks,
            json,
            Optional.of(plan.run()))
        .dependingOn(
            forecast.runs().results().stream().flatMap(one -> one.doubts().stream()).toList());
  }

  private static String summary(Forecast forecast) {
    Plan plan = forecast.worst();
    PlanWording.Terms terms = plan.wording().terms();
    Optional<Runs<String>> rejected = forecast.runs().having(Plan::error);
    if (rejected.filter(some -> some.isAll() || !terms.randomOrder()).isPresent()) {
      return forecast.changes().isEmpty()
          ? terms.server() + " would reject the command; nothing changes."
          : plan.wording().halfWay(forecast);
    }
    long unknown = count(forecast, ObjectChange.Operation.UNKNOWN);
    long rescheduled = count(forecast, ObjectChange.Operation.RESCHEDULE);
    return (forecast.changes().isEmpty()
            ? (plan.doubts().isEmpty() ? "No changes." : "No changes on the copy.")
            : "%s to add, %s to change, %s to remove."
                .formatted(
                    count(forecast, ObjectChange.Operation.ADD),
                    count(forecast, ObjectChange.Operation.CHANGE),
                    count(forecast, ObjectChange.Operation.REMOVE)))
        + (unknown == 0 ? "" : " " + Prose.count(unknown, "object") + " cannot be compared.")
        + (rescheduled == 0
            ? ""
            : " %ss of %s stop or start."
                .formatted(
                    Prose.capitalized(plan.run().orchestrator().words().unit()),
                    Prose.count(rescheduled, "unchanged " + terms.workload())))
        + rejected
            .map(some ->
                " "
                    + terms.server()
                    + " deploys in random order, and would fail "
                    + some.share()
                    + ".")
            .orElse("");
  }

  /** Returns the sentences of the verdict on harm, and on what the plan cannot promise. */
  private static List<String> caveats(Forecast forecast) {
    var sentences = new ArrayList<String>();
    addList(
        sentences,
        "Harm: ",
        forecast.runs().grouped(Plan::furtherHarms, Harm::key).stream()
            .map(same -> withShare(same.results().getFirst().effect(), same))
            .toList());
    var interrupted = new ArrayList<String>();
    var problems = new ArrayList<String>();
    PlanWording wording = forecast.worst().wording();
    for (Runs<ObjectChange> change : forecast.changes()) {
      ObjectChange shown = Forecast.shown(change);
      change
          .having(one -> one.rollout().filter(Rollout::isInterrupted))
          .ifPresent(gaps -> interrupted.add(withShare(shown.name(), gaps)));
      change
          .grouped(
              one ->
                  one
                      .rollout()
                      .filter(rollout -> rollout.ending() != Rollout.Ending.CONVERGED)
                      .stream()
                      .toList(),
              Rollout::ending)
          .forEach(same ->
              problems.add(
                  withShare(
                      shown.name()
                          + ": "
                          + ChangeText.ending(same.worst(Rollout.BY_HARM), forecast),
                      same)));
    }
    addList(sentences, "Interrupted: ", interrupted);
    addList(sentences, "", problems);
    sentences.addAll(wording.caveats(forecast));
    addList(sentences, "Effect not judged: ", forecast.unjudged(false));
    return sentences;
  }

  /** Adds the share of some runs to a text, unless they are all. */
  private static String withShare(String text, Runs<?> runs) {
    return runs.isAll() ? text : text + " (" + runs.share() + ")";
  }

  /** Adds a sentence with a list, unless that is empty. */
  public static void addList(List<String> sentences, String start, Collection<String> items) {
    if (!items.isEmpty()) {
      sentences.add(start + Prose.list(items) + ".");
    }
  }

  private static long count(Forecast forecast, ObjectChange.Operation operation) {
    return forecast.changes().stream()
        .filter(change -> Forecast.shown(change).operation() == operation)
        .count();
  }

  /** Returns the sentence on images that nothing has run; none without such images. */
  public static List<String> untried(Stream<String> images) {
    var sentences = new ArrayList<String>();
    addList(
        sentences,
        "Assumed to exist and start: ",
        images.map(ObjectChange::withShortDigests).distinct().sorted().toList());
    return sentences;
  }
}
