package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.text.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A run with its recorded timeline.
 *
 * @param scenario the scenario that ran
 * @param result the result of the run
 * @param timeline the recording
 */
record RecordedTimeline(Scenario scenario, RunResult result, RunTimeline timeline) {

  /** Runs what happens to a cluster, for two minutes. */
  static RecordedTimeline of(String cluster, String steps) {
    return run(scenario(cluster, steps));
  }

  static Scenario scenario(String cluster, String steps) {
    String text =
        """
        scenario: 1
        name: filmed
        cluster: {%s}
        steps:
        %s  - {at: 2m, on: m1, docker: version}
        """
            .formatted(cluster, steps);
    try {
      return ScenarioRunner.reader().read("filmed.yaml", text);
    } catch (ScenarioException error) {
      throw new IllegalArgumentException(error.getMessage(), error);
    }
  }

  static RecordedTimeline run(Scenario scenario) {
    var recorder = new TimelineRecorder(scenario);
    RunResult result = ScenarioRunner.run(scenario, recorder.on(RunOptions.DEFAULT));
    return new RecordedTimeline(scenario, result, recorder.timeline());
  }

  String page() {
    return page("swarmsim run filmed.yaml --seed 42");
  }

  String page(String repeat) {
    var page = new StringBuilder();
    try {
      ReportPage.write(
          new Report(scenario, result, timeline, repeat, "42", "test", "", Optional.empty()), page);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return page.toString();
  }

  /** The data inside a page. */
  static Map<?, ?> data(String page) {
    String opening = "<script type=\"application/json\" id=\"film\">";
    int from = page.indexOf(opening) + opening.length();
    assertTrue(from > opening.length(), "the page has no recording");
    return (Map<?, ?>) Json.parse(page.substring(from, page.indexOf("</script>", from)));
  }

  TimelineFrame at(long seconds) {
    return new TimelineFrame(timeline, TimeUnit.SECONDS.toNanos(seconds));
  }
}
