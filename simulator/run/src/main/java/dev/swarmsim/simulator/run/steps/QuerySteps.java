package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.cluster.RequestOutcome;
import dev.swarmsim.simulator.run.explain.NoSuchSubjectException;
import dev.swarmsim.simulator.run.stored.FirstWording;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the steps that are neither faults nor commands. */
final class QuerySteps {

  private final StepContext context;

  QuerySteps(StepContext context) {
    this.context = context;
  }

  /** Runs an action whose targets are resolved, and decides its verdict. */
  void run(Action action, StepVerdict verdict) {
    switch (action) {
      case Action.Explain question -> explain(question, verdict);
      case Action.Request request -> request(request, request.on().names().getFirst(), verdict);
      case Action.Resolve lookup -> resolve(lookup, lookup.on().names().getFirst(), verdict);
      case Action.Shuffle(var continuation) -> {
        context.cluster().shuffle(continuation);
        verdict.checked(Optional.empty());
      }
      case Action.Skip skip ->
          verdict.failed(
              "skip works only in a run of a scenario; this cluster takes input at any time, so its"
                  + " time cannot jump");
      case Action.Command command -> throw new IllegalArgumentException("not a query: " + action);
      case Fault fault -> throw new IllegalArgumentException("not a query: " + action);
    }
  }

  /** Logs an explanation and checks its text. */
  private void explain(Action.Explain question, StepVerdict verdict) {
    List<String> lines;
    try {
      lines = context.explainer().of(question.subject());
    } catch (NoSuchSubjectException unknown) {
      verdict.failed(unknown.getMessage());
      return;
    }
    context.log(RunLogLine.Kind.COMMAND, "", question.toString());
    for (String line : lines) {
      context.log(RunLogLine.Kind.OUTPUT, "", line);
    }
    String output = String.join("\n", lines);
    verdict.checked(
        question.shows().stream()
            .filter(text -> !FirstWording.contains(output, text))
            .findFirst()
            .map(text -> "the output does not contain \"%s\": %s".formatted(text, output)));
  }

  /** Sends the requests and checks the responses. */
  private void request(Action.Request request, String node, StepVerdict verdict) {
    var responses = new ArrayList<String>();
    int served = 0;
    for (int time = 0; time < request.times(); time++) {
      RequestOutcome response =
          context.cluster().containers().request(node, request.protocol(), request.port());
      responses.add(response.text());
      served += response.served() ? 1 : 0;
    }
    check(request, responses, served, request.shows(), request.lacks(), verdict);
  }

  /** Looks up the name and checks the result. */
  private void resolve(Action.Resolve lookup, String node, StepVerdict verdict) {
    List<String> response;
    try {
      response = context.cluster().containers().resolve(node, lookup.from(), lookup.name());
    } catch (IllegalArgumentException noContainer) {
      verdict.failed(noContainer.getMessage());
      return;
    }
    boolean known = !response.isEmpty();
    check(
        lookup,
        known ? response : List.of("no such name"),
        response.size(),
        lookup.shows(),
        lookup.lacks(),
        verdict);
  }

  private void check(
      Action action,
      List<String> responses,
      int successes,
      List<String> shows,
      List<String> lacks,
      StepVerdict verdict) {
    context.log(RunLogLine.Kind.COMMAND, "", action.toString());
    responses.forEach(line -> context.log(RunLogLine.Kind.OUTPUT, "", line));
    String output = String.join("; ", responses);
    boolean good = successes == responses.size();
    Optional<String> missing =
        shows.stream()
            .filter(text -> !FirstWording.contains(output, text))
            .findFirst()
            .map(text -> "no response contains \"%s\": %s".formatted(text, output));
    Optional<String> forbidden =
        lacks.stream()
            .filter(text -> FirstWording.contains(output, text))
            .findFirst()
            .map(text -> "responses must not contain \"%s\": %s".formatted(text, output));
    Optional<String> mismatch =
        missing
            .or(() -> forbidden)
            .or(() -> Optional.of(output).filter(_ -> !good && shows.isEmpty()));
    if (verdict.mayFail() && !good && mismatch.isPresent() && forbidden.isEmpty()) {
      verdict.excused(mismatch.get(), missing.isPresent() || (successes == 0 && !lacks.isEmpty()));
    } else {
      verdict.checked(mismatch);
    }
  }
}
