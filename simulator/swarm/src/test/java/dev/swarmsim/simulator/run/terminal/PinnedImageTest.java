package dev.swarmsim.simulator.run.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.scenario.ScenarioException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Images that are named by a digest. */
final class PinnedImageTest {
  private static final String DIGEST = "@sha256:" + "ab".repeat(32);
  private static final String IMAGES = "docker images --format {{.Repository}}:{{.Tag}}";

  private TerminalSession terminal;

  @BeforeEach
  void formSwarm() throws ScenarioException {
    terminal = new TerminalSession();
  }

  @ParameterizedTest
  @ValueSource(strings = {"alpine", "alpine:3.19"})
  void pullByDigestCreatesNoTag(String name) {
    terminal.out("docker pull " + name + DIGEST);

    assertEquals("alpine:<none>\n", terminal.out(IMAGES));
    assertEquals(
        "[alpine" + DIGEST + "]\n",
        terminal.out("docker image inspect -f {{.RepoDigests}} " + name + DIGEST));
  }

  @Test
  void imageIsFoundByItsDigestWithAnyTag() {
    terminal.out("docker pull alpine" + DIGEST);

    assertEquals(
        "hi\n",
        terminal
            .type("docker run --rm alpine:3.19" + DIGEST + " echo hi")
            .result()
            .join()
            .output());
    terminal.out("docker rmi alpine:3.19" + DIGEST);
    assertEquals("", terminal.out(IMAGES));
  }

  @Test
  void pinnedServiceLeavesAnImageWithoutATag() {
    terminal.out("docker service create -q --mode global nginx:1.27" + DIGEST);

    assertEquals("nginx:<none>\n", terminal.out(IMAGES));
    assertEquals("nginx:1.27\n", terminal.out("docker ps --format {{.Image}}"));
  }

  @Test
  void laterPullOfTheTagNamesTheSameImage() {
    terminal.out("docker pull alpine:3.19" + DIGEST + "; docker pull alpine:3.19");

    assertEquals("alpine:3.19\n", terminal.out(IMAGES));
  }

  @Test
  void digestOfAPulledTagIsUpToDate() {
    String output =
        terminal.out(
            "docker pull -q alpine:3.19; docker pull $(docker image inspect -f '{{index"
                + " .RepoDigests 0}}' alpine:3.19)");

    assertTrue(output.contains("Image is up to date"), output);
    assertEquals("alpine:3.19\n", terminal.out(IMAGES));
  }

  @Test
  void buildStartsFromAPinnedImage() {
    terminal.out("printf 'FROM alpine:3.19" + DIGEST + "\\nENV A=b\\n' | docker build -t mine -");

    assertEquals("alpine:<none>\nmine:latest\n", terminal.out(IMAGES + " | sort"));
  }
}
