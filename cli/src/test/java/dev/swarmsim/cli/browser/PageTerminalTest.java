package dev.swarmsim.cli.browser;

import static dev.swarmsim.cli.browser.DrawingTest.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The live page's terminal, and its controls for the size of the swarm. */
@Tag("slow")
class PageTerminalTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String THREE = "managers: 3, workers: 2";

  @Test
  void tableKeepsItsTextAndColumnsOnAPhone() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.PHONE)) {
      Browser browser = page.browser;
      run(page, "docker node ls");

      List<String> lines = copy(browser, "#output .columns").lines().toList();
      assertEquals(6, lines.size());
      assertEquals(lines.getFirst().indexOf("MANAGER STATUS"), lines.get(1).indexOf("Leader"));
      assertTrue(lines.get(1).matches("\\w{25} \\*.*"), lines.get(1));
      assertEquals(
          true, browser.eval("document.documentElement.scrollWidth <= visualViewport.width"));
      assertEquals(List.of(), browser.accessibilityFindings());
    }
  }

  @Test
  void copyHasTheExactTextAndNoPrompt() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      String line = "printf  ' a\\tb  \\n\\nc\\n'";
      run(page, line);

      assertEquals(line, copy(page.browser, "#output .typed"));
      assertEquals(" a\tb  \n\nc", copy(page.browser, "#output .docker-output"));
    }
  }

  @Test
  void watchKeepsTheEarlierOutputAndClearRemovesIt() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      run(page, "echo early");
      browser.type("watch echo late");
      browser.press("Enter");
      browser.awaitText("#output", "Every 2.0s");
      browser.click("#interrupt");
      browser.awaitText("#output .note", "^C");
      assertEquals("early", texts(browser, "#output .docker-output").getFirst());

      browser.click("#docker-line");
      browser.type("clear");
      browser.press("Enter");

      browser.await("!output.innerText");
    }
  }

  @Test
  void standardErrorIsRedOnlyIfTheLineFails() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      run(page, "echo harmless >&2");
      run(page, "echo fatal >&2; false");

      assertEquals(List.of("harmless"), texts(page.browser, "#output .note"));
      assertEquals(List.of("fatal"), texts(page.browser, "#output .error"));
    }
  }

  @Test
  void newestOutputStaysInViewInANarrowerWindow() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      run(page, "for i in $(seq 30); do printf '%0100d\\n' $i; done");
      run(page, "echo newest");

      page.browser.resize(new Browser.Screen(500, 800, false));

      page.browser.await(
          "innerWidth === 500 && output.scrollHeight - output.scrollTop - output.clientHeight < 2");
    }
  }

  @Test
  void inputIsWideAndItsExampleNamesAMachineThatRuns() throws Exception {
    try (var page = new ServedPage("managers: 1", SEED, new Browser.Screen(1366, 768, false))) {
      page.browser.clickText("Terminal");

      page.browser.await("page.terminal.input.placeholder === 'docker node ls, crash m1'");
      page.browser.await("page.terminal.input.offsetWidth > terminal.offsetWidth * .7");
    }
  }

  @Test
  void itCompletesRecallsAndTakesFaults() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      page.createService(2);
      browser.press("/");
      for (String part : List.of("doc", "ser", "sc", "w")) {
        browser.type(part);
        browser.press("Tab");
      }
      assertEquals("docker service scale web=", typed(browser));
      run(page, "3 -d");
      browser.awaitText(".workload", "/3 running");
      run(page, "crash m2");
      browser.awaitText("[data-node=m2]", "no power");
      run(page, "crash m9");
      browser.awaitText("#output .error", "m9");

      browser.press("ArrowUp");
      browser.press("ArrowUp");
      assertEquals("crash m2", typed(browser));
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void itExplainsASubjectUnlessTheLineNamesAProgram() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      page.createService(2);
      run(page, "./swarmsim live explain web.1");
      page.browser.awaitText("#output .docker-output", "web.1");
      assertEquals(List.of(), texts(page.browser, "#output .error"));

      run(page, "explain");
      page.browser.awaitText("#output", "say what to explain");
      run(page, "docker explain web.1");
      page.browser.awaitText("#output", "unknown command");
    }
  }

  @Test
  void itContinuesAnOpenLineAndFollowsSsh() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      run(page, "ssh w1");
      browser.type("cat <<EOF | tr a-z A-Z");
      for (String line : List.of("$HOSTNAME", "EOF")) {
        browser.press("Enter");
        browser.await("page.terminal.input.value.endsWith('\\n')");
        browser.type(line);
      }
      browser.press("Enter");

      browser.awaitText("#output .docker-output", "W1");
      assertEquals(2, texts(browser, "#output .typed").size());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void itShowsOutputAsItArisesUntilCtrlC() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.press("/");
      browser.type("echo early; sleep 999; echo late");
      browser.press("Enter");
      browser.awaitText("#output .docker-output", "early");

      browser.eval(
          "page.terminal.input.dispatchEvent(new KeyboardEvent('keydown', {key: 'c', ctrlKey:"
              + " true}))");

      browser.awaitText("#output .note", "^C");
      assertEquals(List.of("early"), texts(browser, "#output .docker-output"));
    }
  }

  @Test
  void viOpensTheEditorOfThePage() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.press("/");
      browser.type("vi a.txt && cat a.txt");
      browser.press("Enter");
      browser.await("document.getElementById('file-dialog').open");
      assertEquals(List.of(), browser.accessibilityFindings());

      browser.type("<b>it's $text</b>");
      browser.click("#file-dialog .primary");

      browser.awaitText("#output .docker-output", "<b>it's $text</b>");
    }
  }

  @Test
  void editorColoursYamlAndKeepsItText() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.press("/");
      browser.type("echo 'image: <b>x</b>' > a.yaml; vi a.yaml");
      browser.press("Enter");
      browser.awaitText("#file-dialog [data-token=key]", "image");

      browser.type("# ");

      browser.awaitText("#file-dialog [data-token=comment]", "# image: <b>x</b>");
      assertEquals(List.of(), browser.accessibilityFindings());
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void itCompletesFilesAndWhatFollowsAnAlias() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      run(page, "alias dk=docker; mkdir stacks; touch 'stacks/my shop.yml'");
      browser.type("cat st");
      browser.awaitText("#suggestions", "stacks/");
      browser.press("Tab");
      browser.press("Tab");
      browser.type("; dk ser");
      browser.press("Tab");

      assertEquals("cat stacks/my\\ shop.yml ; dk service ", typed(browser));
    }
  }

  @Test
  void leavingThePageInterruptsItsLines() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      browser.press("/");
      browser.type("echo early; sleep 999");
      browser.press("Enter");
      browser.awaitText("#output .docker-output", "early");

      browser.eval("dispatchEvent(new Event('pagehide'))");

      browser.awaitText("#output .note", "^C");
    }
  }

  @Test
  void besideTheClusterItHasTwentyLinesOfEightyCharacters() throws Exception {
    try (var page = new ServedPage(THREE, SEED, new Browser.Screen(1366, 768, false))) {
      run(page, "for i in $(seq 20); do printf '%080d\\n' $i; done");

      page.browser.click("#enlarge");

      assertEquals(
          true,
          page.browser.eval(
              "(text => text.offsetHeight < 21 * parseFloat(getComputedStyle(text).lineHeight) &&"
                  + " text.offsetHeight < output.clientHeight && text.scrollWidth <="
                  + " output.clientWidth && player.getBoundingClientRect().right <"
                  + " terminal.getBoundingClientRect().left)(document.querySelector('#output"
                  + " .docker-output'))"));
      assertEquals(List.of(), page.browser.accessibilityFindings());
    }
  }

  @Test
  void itKnowsEveryFault() throws Exception {
    try (var page = new ServedPage("managers: 1", SEED, Browser.WIDE)) {
      List<String> faults = FaultCatalogue.kinds().stream().map(FaultKind::name).toList();

      assertEquals(
          faults,
          page.browser.eval(
              "import('./web/orchestrators/faults.js').then(module => module.FAULTS)"));
    }
  }

  @Test
  void aNewSwarmHasItsOwnOutputAndCanGrow() throws Exception {
    try (var page = new ServedPage(THREE, SEED, Browser.WIDE)) {
      Browser browser = page.browser;
      run(page, "docker node ls");
      browser.click("#more");
      browser.clickText("Start over");
      browser.eval("document.querySelector('[name=managers]').value = 4");
      browser.click("#start-dialog .primary");
      browser.awaitText(".seats", "4 present, 3 needed");
      assertEquals("", browser.text("#output"));

      browser.click("#more");
      browser.clickText("Add a manager");
      page.passUntil(
          "!page.terminal.busy && document.querySelector('.seats').textContent.includes('5 present,"
              + " 3 needed')");
      browser.clickText("Main");
      browser.awaitText("#output", "HOSTNAME");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void addingAManagerJoinsAMachineThatIsInNoSwarm() throws Exception {
    try (var page = new ServedPage("managers: 1, spare: 1", SEED, Browser.WIDE)) {
      page.browser.click("#more");
      page.browser.clickText("Add a manager");
      page.passUntil("document.querySelector('.seats').textContent.includes('2 present')");

      page.browser.awaitText("[data-node=n1]", "follower");
      assertFalse(page.browser.text("#log").contains("quorum is lost"));
    }
  }

  /** Types the rest of a line, and lets time pass until it has run. */
  private static void run(ServedPage page, String line) {
    if (page.browser.eval("terminal.hidden").equals(true)) {
      page.browser.clickText("Terminal");
    }
    page.browser.click("#docker-line");
    page.browser.press("End");
    page.browser.eval("window.before = document.querySelectorAll('#output .typed').length");
    page.browser.type(line);
    page.browser.press("Enter");
    page.passUntil(
        "document.querySelectorAll('#output .typed').length > before && !page.terminal.busy");
  }

  private static String copy(Browser browser, String selector) {
    return (String)
        browser.eval(
            "getSelection().selectAllChildren(document.querySelector('%s')); String(getSelection())"
                .formatted(selector));
  }

  private static Object typed(Browser browser) {
    return browser.eval("page.terminal.input.value");
  }
}
