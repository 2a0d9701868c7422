package dev.swarmsim.cli.testing.answers;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.scenario.Exercise;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Marks all answers to an exercise, and reports a row for each. */
public final class Marking {
  private static final int MAX_NAME_LENGTH = 60;
  private static final int MAX_REMARK_LENGTH = 300;

  private record Row(String place, String name, Marker.Mark mark, List<String> remarks) {}

  private final ScenarioSpec scenario;
  private final Marker marker;
  private final CliContext context;
  private final List<Row> rows = new ArrayList<>();
  private final List<String> headings = new ArrayList<>();

  /**
   * Prepares the marking of one exercise.
   *
   * @param scenario the teacher's scenario, which must have an exercise
   */
  public Marking(ScenarioSpec scenario, ScenarioReader reader, CliContext context) {
    this.scenario = scenario;
    this.marker = new Marker(scenario, reader, Marker.MAX_EVENTS);
    this.context = context;
  }

  /** Marks the answers at a path, prints the report, and returns the exit code. */
  public int run(Path answers, boolean asJson, ReportSink sink) {
    for (AnswerFiles.HandedIn handedIn : AnswerFiles.read(answers, this::note)) {
      Marker.Mark mark = marker.mark(handedIn, context.interrupted());
      if (context.interrupted().getAsBoolean()) {
        return ExitCode.INTERRUPTED;
      }
      rows.add(row(handedIn, mark));
      if (!asJson) {
        print(rows.getLast(), sink);
      }
    }
    if (!asJson) {
      headings.forEach(heading -> sink.line("taken as a heading or title: " + heading));
    }
    sink.line(asJson ? json() : "\n" + total());
    sink.commit();
    return count(Marker.Result.PASSED) == rows.size() ? ExitCode.SUCCESS : ExitCode.CHECK_FAILED;
  }

  private void note(AnswerFiles.Heading heading) {
    headings.add(
        Prose.oneLine(heading.place()) + ": " + shortened(heading.text(), MAX_NAME_LENGTH));
  }

  private Row row(AnswerFiles.HandedIn handedIn, Marker.Mark mark) {
    var remarks = new ArrayList<>(mark.remarks());
    String signed = shortened(mark.answer().map(Exercise.Answer::by).orElse(""), MAX_NAME_LENGTH);
    String label = shortened(handedIn.label(), MAX_NAME_LENGTH);
    String name = label.isEmpty() ? signed : label;
    if (!name.contains(signed)) {
      remarks.add("the name in the link is " + signed);
    }
    // Flag a copied answer: two students never type at the same nanoseconds.
    rows.stream()
        .filter(other -> !lines(mark).isEmpty() && lines(other.mark()).equals(lines(mark)))
        .filter(_ -> lines(mark).getLast().atNanos() > exercise().startNanos())
        .findFirst()
        .ifPresent(other -> remarks.add("it has the same lines and times as " + other.place()));
    remarks.replaceAll(remark -> shortened(remark, MAX_REMARK_LENGTH));
    return new Row(Prose.oneLine(handedIn.place()), name, mark, remarks);
  }

  private static List<Exercise.Line> lines(Marker.Mark mark) {
    return mark.answer().map(Exercise.Answer::lines).orElse(List.of());
  }

  private static String shortened(String foreign, int length) {
    String text = Prose.oneLine(foreign);
    return text.length() <= length ? text : Prose.oneLine(text.substring(0, length - 3)) + "...";
  }

  private Exercise exercise() {
    return scenario.exercise().orElseThrow();
  }

  private void print(Row row, ReportSink sink) {
    Marker.Mark mark = row.mark();
    Paint paint = sink.paint(context);
    String word = "%-10s".formatted(Prose.word(mark.result()));
    String goals = Prose.count(scenario.goals().size(), "goal");
    String figures =
        mark.answer()
            .map(answer ->
                "%s%s, %s"
                    .formatted(
                        mark.met().map(met -> met.size() + " of " + goals + ", ").orElse(""),
                        Prose.count(answer.lines().size(), "line"),
                        Prose.count(answer.hints(), "hint")))
            .orElse("");
    sink.line(
        "%s %-24s %-34s %s"
            .formatted(
                mark.result() == Marker.Result.PASSED ? paint.good(word) : paint.bad(word),
                row.name(),
                figures,
                row.place()));
    row.remarks().forEach(remark -> sink.line("             " + remark));
  }

  private long count(Marker.Result result) {
    return rows.stream().filter(row -> row.mark().result() == result).count();
  }

  private String total() {
    return Stream.of(Marker.Result.values())
        .filter(result -> count(result) > 0 || result == Marker.Result.PASSED)
        .map(result -> count(result) + " " + Prose.word(result))
        .collect(
            Collectors.joining(
                ", ", Prose.count(rows.size(), "answer") + " to " + scenario.name() + ": ", ""));
  }

  private String json() {
    return JsonOutput.text(
        JsonOutput.by(Version.build())
            .put("exercise", scenario.name())
            .put("goals", scenario.goals().size())
            .put("headings", headings)
            .put("answers", rows.stream().map(Marking::json).toList()));
  }

  private static Map<String, Object> json(Row row) {
    return new JsonObject()
        .put("name", row.name())
        .put("place", row.place())
        .put("result", Prose.word(row.mark().result()))
        .put("met", row.mark().met().orElse(List.of()))
        .put("lines", lines(row.mark()).size())
        .put("hints", row.mark().answer().map(Exercise.Answer::hints).orElse(0))
        .put("remarks", row.remarks())
        .build();
  }
}
