package dev.swarmsim.simulator.report;

import static dev.swarmsim.simulator.report.Numbering.micros;
import static dev.swarmsim.simulator.report.Numbering.orNull;
import static dev.swarmsim.simulator.report.Numbering.row;

import dev.swarmsim.simulator.cause.Cause;
import dev.swarmsim.simulator.explain.ElectionHistory;
import dev.swarmsim.simulator.history.ClientOperation;
import dev.swarmsim.simulator.run.DockerEnd;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import dev.swarmsim.simulator.text.json.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Serializes a timeline as compact JSON for the page's {@code model.js}, its only reader. Times are
 * microseconds, machines and repeated texts are indexes, and long lists have no keys. Angle
 * brackets are escaped so that no text can close the enclosing element.
 */
final class TimelineJson {
  private static final String DOCKER = "docker ";

  private final RunTimeline timeline;
  private final Numbering numbers;

  private TimelineJson(RunTimeline timeline) {
    this.timeline = timeline;
    this.numbers = new Numbering(timeline);
  }

  /** Serializes the timeline of a report. */
  static String of(Report report) {
    return Json.escaped(new TimelineJson(report.timeline()).tree(report));
  }

  private Map<String, Object> tree(Report report) {
    long endNanos = report.result().virtualNanos();
    OptionalLong failedNanos = report.failure().stream().mapToLong(Failure::timeNanos).findFirst();
    var taskRows = new TaskRows(numbers);
    var tree = new LinkedHashMap<String, Object>();
    tree.put("end", micros(endNanos));
    tree.put("cursor", micros(failedNanos.orElse(endNanos)));
    tree.put("failure", orNull(failedNanos));
    tree.put("failureText", report.failure().map(TimelineJson::words).orElse(""));
    tree.put("chances", report.cause().map(TimelineJson::failureRates).orElse(null));
    tree.put("nodes", nodes());
    tree.put("changes", changes());
    tree.put(
        "parts",
        timeline.roles().stream()
            .filter(part -> numbers.knows(part.node()))
            .map(
                part ->
                    row(
                        numbers.time(part.timeNanos()),
                        numbers.node(part.node()),
                        part.role().name().substring(0, 1),
                        part.term(),
                        numbers.node(part.leader())))
            .toList());
    tree.put("logs", logs());
    tree.put(
        "seats",
        timeline.memberships().stream()
            .map(
                membership ->
                    row(
                        numbers.time(membership.timeNanos()),
                        membership.group(),
                        numbers.all(membership.voters()),
                        membership.quorum()))
            .toList());
    tree.put("elections", timeline.elections().stream().map(this::election).toList());
    tree.put("letterKinds", Arrays.stream(RaftMessageKind.values()).map(Enum::name).toList());
    tree.put("letters", messages());
    tree.put(
        "lettersTo",
        timeline.messagesToNanos().stream().mapToObj(numbers::time).findFirst().orElse(null));
    tree.put("bands", timeline.bands().stream().map(this::band).toList());
    tree.put("commands", commands());
    tree.put("requests", timeline.requests().stream().map(this::request).toList());
    tree.put("operations", timeline.operations().stream().map(this::operation).toList());
    tree.put("services", timeline.services().stream().map(taskRows::service).toList());
    tree.put("taskStates", TaskRows.states().stream().map(Enum::name).toList());
    tree.put("tasks", timeline.tasks().stream().map(taskRows::task).toList());
    tree.put("story", timeline.logLines().stream().map(this::line).toList());
    tree.put("kubernetes", timeline.kubernetes().phasesJson());
    tree.put("stage", new Json.Written(timeline.diagram()));
    tree.put("texts", numbers.texts());
    return tree;
  }

  private static String words(Failure failure) {
    return failure.text().isEmpty() ? failure.check() : failure.check() + ": " + failure.text();
  }

  /** Returns the failure rate of reseeded runs at each sampled time. */
  private static Object failureRates(Cause cause) {
    return row(
        orNull(cause.lastAvoidableNanos()),
        micros(cause.inevitableNanos()),
        cause.points().stream()
            .map(point -> row(micros(point.timeNanos()), point.failed(), point.runs()))
            .toList());
  }

  private List<Object> nodes() {
    var rows = new ArrayList<>();
    timeline
        .nodes()
        .forEach(node -> rows.add(row(node.name(), node.manager() ? 1 : 0, node.labels())));
    return rows;
  }

  /** A row has the time, the number and state of each machine that changed, and the cut links. */
  private List<Object> changes() {
    var rows = new ArrayList<>();
    // The page needs cut links only to find the quorum.
    var voters = new TreeSet<String>();
    timeline.memberships().forEach(membership -> voters.addAll(membership.voters()));
    List<WorldChange.CutLink> before = null;
    WorldChange last = WorldChange.NONE;
    for (WorldChange change : timeline.changes()) {
      var states = new ArrayList<>();
      for (String name : rows.isEmpty() ? numbers.nodeNames() : change.changedSince(last)) {
        if (numbers.knows(name)) {
          states.add(numbers.node(name));
          states.add(letter(change.machines().getOrDefault(name, MachineState.UP)));
        }
      }
      last = change;
      List<WorldChange.CutLink> links = change.cutAmong(voters);
      boolean same = links.equals(before);
      before = links;
      List<Object> cut =
          same
              ? null
              : links.stream()
                  .flatMap(
                      link -> Stream.<Object>of(numbers.node(link.from()), numbers.node(link.to())))
                  .toList();
      rows.add(row(numbers.time(change.timeNanos()), states, cut));
    }
    return rows;
  }

  private static String letter(MachineState state) {
    return switch (state) {
      case UP -> "U";
      case PAUSED -> "P";
      case WITHOUT_ENGINE -> "K";
      case OFF -> "O";
    };
  }

  private List<Object> logs() {
    var flat = new ArrayList<>();
    for (RunTimeline.LogState log : timeline.logs()) {
      flat.addAll(
          row(numbers.time(log.timeNanos()), numbers.node(log.node()), log.commit(), log.last()));
    }
    return flat;
  }

  private Object election(ElectionHistory election) {
    return row(
        numbers.time(election.startedNanos()),
        numbers.node(election.candidate()),
        election.term(),
        election.preVote(),
        election.cause(),
        election.quorum(),
        election.votes().stream()
            .map(
                vote ->
                    row(
                        numbers.time(vote.timeNanos()),
                        numbers.node(vote.voter()),
                        vote.granted(),
                        vote.reason()))
            .toList(),
        election.silent().stream().filter(numbers::knows).map(numbers::node).toList(),
        election
            .outcome()
            .map(outcome -> row(numbers.time(outcome.timeNanos()), outcome.won(), outcome.how()))
            .orElse(null));
  }

  private List<Object> messages() {
    var flat = new ArrayList<>();
    long before = 0;
    for (RunTimeline.SentMessage letter : timeline.messages()) {
      if (!numbers.knows(letter.from()) || !numbers.knows(letter.to())) {
        continue;
      }
      long sent = numbers.time(letter.sentNanos());
      long way =
          letter.arrivedNanos().isPresent()
              ? numbers.time(letter.arrivedNanos().getAsLong()) - sent
              : -1;
      flat.addAll(
          row(
              sent - before,
              way,
              numbers.node(letter.from()),
              numbers.node(letter.to()),
              Arrays.asList(RaftMessageKind.values()).indexOf(letter.kind()),
              letter.term(),
              letter.first(),
              letter.second()));
      before = sent;
    }
    return flat;
  }

  private Object band(RunTimeline.Band band) {
    return row(
        numbers.time(band.fromNanos()),
        numbers.timeOrNever(band.toNanos()),
        band.id(),
        band.text(),
        numbers.all(band.nodes()),
        band.effect(),
        band.lasting());
  }

  /** Returns finished and unfinished commands, ordered by start time. */
  private List<Object> commands() {
    var rows = new TreeMap<Long, List<Object>>();
    timeline.commands().forEach(end -> at(rows, end.startNanos()).add(command(end)));
    for (RunLogLine line : timeline.logLines()) {
      boolean typed = line.kind() == RunLogLine.Kind.COMMAND && line.text().startsWith(DOCKER);
      if (typed && timeline.commands().stream().noneMatch(end -> began(end, line))) {
        String words = line.text().substring(DOCKER.length());
        at(rows, line.timeNanos())
            .add(row(numbers.time(line.timeNanos()), -1, numbers.node(line.node()), words, 0, ""));
      }
    }
    return rows.values().stream().flatMap(List::stream).toList();
  }

  private static List<Object> at(Map<Long, List<Object>> rows, long timeNanos) {
    return rows.computeIfAbsent(timeNanos, unused -> new ArrayList<>());
  }

  private static boolean began(DockerEnd end, RunLogLine line) {
    return end.startNanos() == line.timeNanos()
        && end.node().equals(line.node())
        && line.text().equals(DOCKER + end.line());
  }

  private Object command(DockerEnd end) {
    return row(
        numbers.time(end.startNanos()),
        numbers.time(end.endNanos()),
        numbers.node(end.node()),
        end.line(),
        end.exitCode(),
        end.output());
  }

  private Object request(RunTimeline.Request request) {
    return row(
        numbers.time(request.requestNanos()),
        numbers.timeOrNever(request.responseNanos()),
        numbers.node(request.node()),
        numbers.text(request.line()),
        request.status(),
        numbers.text(request.error()));
  }

  private Object operation(ClientOperation operation) {
    return row(
        numbers.time(operation.calledNanos()),
        numbers.time(operation.answeredNanos()),
        operation.client(),
        numbers.text(operation.operation() + " " + operation.key()),
        numbers.text(operation.request()),
        operation.outcome().toString(),
        numbers.text(operation.answer()),
        numbers.node(operation.node()),
        operation.attempts());
  }

  private Object line(RunLogLine line) {
    String kind =
        switch (line.kind()) {
          case FAULT -> "F";
          case COMMAND, LATE -> "C";
          case OUTPUT -> "O";
          case RAFT -> "R";
          case NODE -> "N";
          case TASK -> "T";
          case CHECK -> "K";
        };
    return row(
        numbers.time(line.timeNanos()), kind, numbers.node(line.node()), numbers.text(line.text()));
  }
}
