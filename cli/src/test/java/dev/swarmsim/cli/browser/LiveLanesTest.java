package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.session.Branches;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The swim lanes on the live page. */
@Tag("slow")
class LiveLanesTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final String LOADED =
      "performance.getEntriesByType('resource').some(file => /lanes\\.js|reasons/.test(file.name))";

  static Stream<Browser.Screen> screens() {
    return Stream.of(new Browser.Screen(1440, 900, false), Browser.PHONE);
  }

  @ParameterizedTest
  @MethodSource("screens")
  void lanesLoadOnDemandGrowAndExplain(Browser.Screen screen) throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, screen)) {
      Browser browser = page.browser;
      page.createService(2);
      assertEquals(false, browser.eval(LOADED));

      browser.click("#view");
      browser.clickText("Lanes");
      browser.awaitText(".lanes text", "web.2");
      page.post("/step", "{crash: m1}");
      page.pass(Branches.MAIN, 60);
      browser.awaitText(".lanes text", "crash m1");
      browser.click("[data-pick^='member:']:not([data-pick^='member:m1']).lane-leader");
      browser.awaitText(".lane-details", "it received no heartbeat from leader m1");
      browser.awaitText(".lane-causes", "crash m1");
      assertEquals(List.of(), browser.accessibilityFindings());
      browser.click("[data-pick^='task:'].lane-running");
      browser.awaitText(".lane-details", "assigned to");

      browser.clickText("Close");
      browser.await("!document.querySelector('.lanes')");
      assertEquals(List.of(), browser.problems());
    }
  }
}
