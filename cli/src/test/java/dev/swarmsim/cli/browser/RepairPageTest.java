package dev.swarmsim.cli.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.swarmsim.server.session.Branches;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The live page on the way from a lost quorum, or a bad restore, to a healthy cluster. */
@Tag("slow")
class RepairPageTest {
  private static final long SEED = 42;
  private static final String INVITATION = "#invitation";
  private static final String HEADLINE = ".stage-sentence";

  private static void passUntil(ServedPage page, String selector, String text) {
    page.passUntil(
        "document.querySelector('%s').innerText.includes('%s')".formatted(selector, text));
  }

  private static void loseQuorum(ServedPage page) {
    page.post("/step", "{crash: [m2, m3]}");
    passUntil(page, INVITATION, "Explain the quorum");
    page.browser.clickText("Explain the quorum");
    passUntil(page, "#output", "no quorum: 1 of 3");
    passUntil(page, INVITATION, "Bring the quorum back");
  }

  @ParameterizedTest
  @CsvSource({
    "swarm, false, 1 manager",
    "kubernetes, false, 1 etcd member",
    "kubernetes, true, 1 etcd member"
  })
  void suggestionsForceANewClusterAndRegrowIt(String orchestrator, boolean pods, String voters)
      throws Exception {
    String cluster = "orchestrator: %s, managers: 3, workers: 2".formatted(orchestrator);
    try (var page =
        new ServedPage(cluster + (pods ? ", static-pods: true" : ""), SEED, Learner.DESKTOP)) {
      Browser browser = page.browser;
      loseQuorum(page);
      assertEquals(List.of(), browser.accessibilityFindings());

      browser.clickText("Gone for good?");
      passUntil(page, INVITATION, "Get back to three");
      passUntil(page, HEADLINE, "has only " + voters);
      assertEquals(0L, browser.eval("document.querySelectorAll('[data-link]').length"));
      browser.clickText("Get back to three");

      passUntil(page, HEADLINE, "can lose 1 more");
      passUntil(page, INVITATION, "Start a website");
      browser.awaitText(HEADLINE, "Healthy");
      assertEquals(List.of(), browser.problems());
    }
  }

  @Test
  void repairIsFetchedOnlyForItsOfferAndOnceForEachState() throws Exception {
    String fetches =
        "performance.getEntriesByType('resource').filter(one =>"
            + " /repair(\\?|$)/.test(one.name)).length";
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, Learner.DESKTOP)) {
      page.browser.eval("performance.setResourceTimingBufferSize(1e5)");
      page.post("/step", "{crash: [m2, m3]}");
      page.pass(Branches.MAIN, 60);
      passUntil(page, INVITATION, "Explain the quorum");
      assertEquals(0L, page.browser.eval(fetches));

      page.browser.clickText("Explain the quorum");
      passUntil(page, INVITATION, "Gone for good?");
      page.pass(Branches.MAIN, 20);
      Object settled = page.browser.eval(fetches);
      for (int i = 0; i < 5; i++) {
        page.pass(Branches.MAIN, 20);
      }

      assertNotEquals(0L, settled);
      assertEquals(settled, page.browser.eval(fetches));
    }
  }

  @Test
  void suggestionsDoNotForceASwarmWithAutolock() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, Learner.DESKTOP)) {
      page.post("/step", "{on: m1, docker: swarm update --autolock}");
      page.pass(Branches.MAIN, 5);
      loseQuorum(page);

      page.browser.awaitText(INVITATION, "With autolock, a forced new cluster fails");
      assertEquals(true, page.browser.eval("document.querySelector('#invitation .other').hidden"));
    }
  }

  @Test
  void suggestionsRestartOneManagerAfterTheOther() throws Exception {
    try (var page = new ServedPage("managers: 3, workers: 2", SEED, Browser.PHONE)) {
      loseQuorum(page);

      page.browser.clickText("Start m2");
      passUntil(page, INVITATION, "one more failure");
      page.browser.clickText("Start m3");

      passUntil(page, HEADLINE, "Healthy");
      assertEquals(List.of(), page.browser.problems());
    }
  }

  @Test
  void badRestoreIsDrawnUntilTheCachesAreFilledAgain() throws Exception {
    String cluster = "orchestrator: kubernetes, managers: 1, workers: 1, spare: 1";
    try (var page = new ServedPage(cluster, SEED, Learner.DESKTOP)) {
      Browser browser = page.browser;
      browser.awaitText("[data-node=n1]", "spare");
      assertEquals(true, browser.eval("document.querySelector('.revisions').hidden"));
      page.post("/shell", "etcdctl snapshot save a.db");
      passUntil(page, ".revisions", "snapshot");
      page.pass(1, 120);

      page.post("/shell", "etcdutl snapshot restore a.db --data-dir /b && etcd --data-dir /b");
      passUntil(page, HEADLINE, "etcd has gone back in time");
      browser.awaitText(".revisions", "stale caches");
      browser.awaitText("[data-node=cp1]", "stale cache");
      assertFalse(browser.text(INVITATION).contains("Start a website"));
      assertEquals(List.of(), browser.accessibilityFindings());

      page.post("/step", "{crash: all, for: 1s}");
      passUntil(page, HEADLINE, "Healthy");
      page.pass(1, 700);
      browser.await("document.querySelector('.revisions').hidden");
    }
  }
}
