package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those of dockerd 20.10.24. */
class VolumeSettingsTest extends SingleEngineFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          v | create v: volume name is too short
          shop/db | includes invalid characters for a local volume name
          -o kind=nfs db | create db: invalid option: "kind"
          -o o=bind -o device=/srv db | missing required option: "type"
          -o size=10g db | quota size requested but no quota support
          -o size=large db | invalid size: 'large'
          """)
  void invalidVolumeIsRejected(String arguments, String error) {
    reports("volume create " + arguments, 1, error);
  }

  @Test
  void optionsForAVolumeThatExistsAreNotChecked() {
    docker("volume create db");

    assertEquals("db", docker("volume create -o kind=nfs db").strip());
  }

  @Test
  void taskWithAnInvalidVolumeIsRejected() {
    docker(
        "service create -d --name app --restart-condition none --mount"
            + " source=db,target=/d,volume-opt=type=nfs nginx");
    swarm.pass(10);

    String task = docker("service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' app");

    assertTrue(task.startsWith("Rejected") && task.contains("missing required option"), task);
  }

  @Test
  void volumeThatBindsAMissingDirectoryFailsAtTheStart() {
    docker("volume create -o type=none -o o=bind -o device=/pool/db db");
    docker("create --name box -v db:/d nginx");

    reports("start box", 1, "mount /pool/db:/var/lib/docker/volumes/db/_data, flags: 0x1000");
  }
}
