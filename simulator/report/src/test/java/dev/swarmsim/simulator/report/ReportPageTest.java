package dev.swarmsim.simulator.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ReportPageTest {
  private static final String HOSTILE = "</script><img src=x onerror=alert(1)>{{data}}";

  @Test
  void verdictChecksAndCommandAreShownWithoutAScript() {
    String page = RecordedRun.of("managers: 3", "  - {at: 30s, crash: m1, for: 20s}\n").page();

    String plain = page.substring(0, page.indexOf("<script"));
    assertTrue(plain.contains("<span class=\"verdict passed\">passed</span>"), plain);
    assertTrue(plain.contains("always one-leader-per-term"));
    assertTrue(plain.contains("swarmsim run recorded.yaml --seed 42"));
    assertTrue(plain.contains("m1 loses power") || plain.contains("m1, the leader, loses power"));
    assertTrue(plain.contains("<svg xmlns"), "the picture of the end");
  }

  @Test
  void pageLoadsNothing() {
    String page = RecordedRun.of("managers: 3, workers: 1", "").page();

    String own = page.replace("http://www.w3.org/2000/svg", "");
    for (String load :
        List.of("http:", "https:", "src=", "@import", "fetch(", "XMLHttp", "url(h")) {
      assertFalse(own.contains(load), "the page has " + load);
    }
    assertTrue(page.contains("default-src 'none'"));
    assertFalse(own.contains("{{"), "a place that was not filled");
  }

  @Test
  void machinesAreCountedByTheirPart() {
    assertTrue(
        RecordedRun.of("managers: 3, workers: 4", "")
            .page()
            .contains("<dd>3 managers, 4 workers</dd>"));
  }

  @Test
  void largeRecordingIsCompressed() throws IOException {
    RecordedRun run = RecordedRun.of("managers: 9", "");

    byte[] gzip = Base64.getDecoder().decode((String) RecordedRun.data(run.page()));

    try (var plain = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
      String json = new String(plain.readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(json.contains(run.recorder().diagram().json()));
      assertTrue(json.length() > 4 * gzip.length);
    }
  }

  @Test
  void hostileNameStaysText() {
    ScenarioSpec scenario =
        RecordedRun.scenario(
                "managers: 1",
                """
                  - {at: 20s, on: m1, docker: "service create --name web --label 'x=</script><script>1' nginx"}
                  - {at: 30s, on: m1, docker: "service create --name '</script><blink>' nginx", refused: name}
                """)
            .but()
            .name(HOSTILE)
            .about(HOSTILE)
            .build();

    String page = RecordedRun.run(scenario).page(HOSTILE);

    assertEquals(2, count(page, "<script"), "script elements");
    assertEquals(2, count(page, "</script"), "ends of script elements");
    assertEquals(0, count(page, "<img"));
    assertEquals(0, count(page, "<blink"));
    assertTrue(RecordedRun.data(page).toString().contains("</script>"));
  }

  private static int count(String text, String part) {
    return (text.length() - text.replace(part, "").length()) / part.length();
  }

  @Test
  void cursorStartsAtTheFirstFailure() {
    String page =
        RecordedRun.of(
                "managers: 3",
                "  - {at: 30s, on: m1, docker: service ls, shows: [nothing-of-that-name]}\n")
            .page();

    var failure = (Map<?, ?>) ((Map<?, ?>) RecordedRun.data(page)).get("failure");
    assertEquals(30L, (Long) failure.get("t") / 1_000_000);
    assertTrue(page.contains("This is the cluster at 0:30."));
    assertTrue(page.contains("<span class=\"verdict failed\">failed</span>"));
  }

  @Test
  void emptyRecordingGivesAPage() {
    RecordedRun recorded = RecordedRun.of("managers: 1", "");
    var empty = new ReportRecorder(recorded.scenario());

    assertTrue(
        new RecordedRun(recorded.scenario(), recorded.result(), empty)
            .page()
            .contains("No swarm yet."));
  }
}
