package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those of dockerd 20.10.24 with runc 1.1.5. */
class ContainerSettingsTest {
  private final TestEngine engine = new TestEngine();

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          --log-driver nonesuch | plugin "nonesuch" not found
          -v data:/a:fast | invalid mode: fast
          -v /a:ro | invalid volume specification: '/a:ro'
          -v one:/a -v two:/a/ | Duplicate mount point: /a
          --network container:db --hostname x | conflicting options: hostname and the network mode
          --restart always:3 | maximum retry count cannot be used with restart policy 'always'
          -w /etc/hosts | Cannot mkdir: /etc/hosts is not a directory
          """)
  void invalidContainerIsNotCreated(String flags, String error) {
    engine.reports("run -d " + flags + " nginx", 125, error);

    assertEquals("", engine.docker("ps -aq") + engine.docker("volume ls -q"));
  }

  @Test
  void failedStartIsRecordedInTheState() {
    engine.createBox("'Cmd':['true'],'HostConfig':{'Sysctls':{'net.none':'1'}}");

    engine.reports("start box", 1, "open /proc/sys/net/none: no such file or directory");

    String state =
        engine.docker("inspect -f '{{.State.Status}} {{.State.ExitCode}} {{.State.Error}}' box");
    assertTrue(state.startsWith("created 127 failed to create shim task"), state);
  }

  @Test
  void memoryCannotBeRaisedBeyondSwap() {
    engine.docker("run -d --name box -m 64m nginx");

    engine.reports("update -m 200m box", 1, "update the memoryswap at the same time");
    engine.docker("update -m 100m box");

    assertEquals(
        (100 << 20) + " " + (128 << 20),
        engine
            .docker("inspect -f '{{.HostConfig.Memory}} {{.HostConfig.MemorySwap}}' box")
            .strip());
  }
}
