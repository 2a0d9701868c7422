package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that a swarm's run does not pay for Kubernetes. */
@Tag("slow")
@Tag("every-sample")
class SwarmStartTest {
  @Test
  void runOfASwarmLoadsOnlyThePluginOfKubernetes() throws IOException, InterruptedException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process process =
        new ProcessBuilder(
                java,
                "-verbose:class",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "run",
                "quorum-loss")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor());
    assertTrue(
        output.contains(" dev.swarmsim.simulator.swarm.world.SimWorld "),
        "the JVM lists no classes");
    assertEquals(
        List.of(" dev.swarmsim.simulator.kube.plugin.KubePlugin"),
        Pattern.compile(
                " dev\\.swarmsim\\.(kubernetes|simulator\\.(advice\\.)?kube|server\\.kube)\\.\\S+")
            .matcher(output)
            .results()
            .map(MatchResult::group)
            .toList());
  }
}
