package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** A run with the recording of its report. */
record RecordedRun(ScenarioSpec scenario, RunResult result, ReportRecorder recorder) {
  /** A row of the recording. */
  record Row(long micros, Object key, Object value) {
    Object field(int index) {
      return ((List<?>) value).get(index);
    }

    Object field(String name) {
      return ((Map<?, ?>) value).get(name);
    }
  }

  /** Runs what happens to a cluster, for two minutes. */
  static RecordedRun of(String cluster, String steps) {
    return run(scenario(cluster, steps));
  }

  static ScenarioSpec scenario(String cluster, String steps) {
    String text =
        """
        scenario: 1
        name: recorded
        cluster: {%s}
        steps:
        %s  - {at: 2m, on: m1, docker: version}
        """
            .formatted(cluster, steps);
    try {
      return ScenarioRunner.reader().read("recorded.yaml", text);
    } catch (ScenarioException error) {
      throw new IllegalArgumentException(error.getMessage(), error);
    }
  }

  static RecordedRun run(ScenarioSpec scenario) {
    var recorder = new ReportRecorder(scenario);
    return new RecordedRun(
        scenario, ScenarioRunner.run(scenario, recorder.on(RunOptions.DEFAULT)), recorder);
  }

  String page() {
    return page("swarmsim run recorded.yaml --seed 42");
  }

  String page(String repeat) {
    var page = new StringBuilder();
    try {
      ReportPage.write(
          new Report(
              scenario, result, recorder, repeat, "42", "test", "", Optional.empty(), List.of()),
          page);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return page.toString();
  }

  /** Returns the data inside a page: an object, or a string if it is compressed. */
  static Object data(String page) {
    String opening = "<script type=\"application/json\" id=\"data\">";
    int from = page.indexOf(opening) + opening.length();
    return Json.parse(page.substring(from, page.indexOf("</script>", from)));
  }

  List<Row> rows(String kind) {
    return ((List<?>) Json.parse(Json.compact(recorder.recording().get("rows"))))
        .stream()
            .<List<?>>map(row -> (List<?>) row)
            .filter(row -> row.get(1).equals(kind))
            .map(row -> new Row((Long) row.get(0), row.get(2), row.get(3)))
            .toList();
  }

  String picture(long seconds) {
    return StillPicture.svg(recorder, TimeUnit.SECONDS.toNanos(seconds));
  }
}
