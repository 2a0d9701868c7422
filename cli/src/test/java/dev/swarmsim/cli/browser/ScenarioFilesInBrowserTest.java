package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** "Save as scenario" and "Open a scenario" on the live page. */
@Tag("slow")
class ScenarioFilesInBrowserTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);

  @TempDir private Path directory;

  private static void open(Browser browser, Path file) {
    browser.call("Page.setInterceptFileChooserDialog", Map.of("enabled", true));
    browser.click("#more");
    browser.clickText("Open a scenario");
    var input =
        (Map<?, ?>)
            browser
                .call(
                    "Runtime.evaluate",
                    Map.of("expression", "document.getElementById('scenario-file')"))
                .get("result");
    browser.call(
        "DOM.setFileInputFiles",
        Map.of("objectId", input.get("objectId"), "files", List.of(file.toString())));
  }

  @Test
  void savedBranchOpensAndLosesItsQuorumAgain() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.post("/docker", "secret create key - <<< hunter2");
      page.createService(2);
      browser.eval("page.fork()");
      page.post("/step", "{crash: w1}");
      browser.eval("page.step('crash m2 m3')");
      page.pass(2, 40);

      // The download's content is read where the page hands it to the browser.
      browser.eval(
          "{ const create = URL.createObjectURL; URL.createObjectURL = blob => create(window.saved"
              + " = blob); true }");
      browser.call("Page.setDownloadBehavior", Map.of("behavior", "deny"));
      browser.click("#more");
      browser.clickText("Save as scenario");
      browser.awaitText("#scenario-dialog pre", "crash: [m2, m3]");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.clickText("Download");
      String text = (String) browser.eval("saved.text()");
      assertFalse(text.contains("hunter2") || text.contains("crash: w1"), text);

      open(browser, Files.writeString(directory.resolve("experiment.yaml"), text));
      browser.awaitText("#branches [aria-pressed=true]", "Scenario experiment");
      page.pass(3, 50);
      browser.awaitText("[data-node=m3]", "no power");
      assertEquals(
          page.branch(2).live().enter(stage -> stage.view().placement()).join(),
          page.branch(3).live().enter(stage -> stage.view().placement()).join());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void fileInUtf16OpensAndOneInLatin1IsRejected() throws Exception {
    String text = "{scenario: 1, name: wide, about: Größe, cluster: {managers: 1}}";
    try (var page = new ServedPage("managers: 1", SEED, Browser.WIDE)) {
      Browser browser = page.browser;

      open(browser, Files.writeString(directory.resolve("a.yaml"), text, StandardCharsets.UTF_16));
      browser.awaitText("#branches [aria-pressed=true]", "Scenario wide");

      open(
          browser,
          Files.writeString(directory.resolve("b.yaml"), text, StandardCharsets.ISO_8859_1));
      browser.awaitText("#scenario-dialog", "Save it as UTF-8");
    }
  }

  @Test
  void errorOfAFileIsShownAsTextWithItsLine() throws Exception {
    try (var page = new ServedPage("managers: 1", SEED, Browser.PHONE)) {
      String text =
          "scenario: 1\nname: a\ncluster: {managers: 1}\nsteps: [{at: 1s, crash: <b>m1</b>}]\n";
      open(
          page.browser,
          Files.writeString(directory.resolve("typo.yaml"), text, StandardCharsets.UTF_16));

      page.browser.awaitText("#scenario-dialog pre", "typo.yaml:4:");
      page.browser.awaitText("#scenario-dialog pre", "<b>m1</b>");
    }
  }
}
