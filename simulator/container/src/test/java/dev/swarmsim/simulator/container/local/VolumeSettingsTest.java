package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those of dockerd 20.10.24. */
class VolumeSettingsTest {
  private final TestEngine engine = new TestEngine();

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
    engine.reports("volume create " + arguments, 1, error);
  }

  @Test
  void optionsForAVolumeThatExistsAreNotChecked() {
    engine.docker("volume create db");

    assertEquals("db", engine.docker("volume create -o kind=nfs db").strip());
  }

  @Test
  void volumeThatBindsAMissingDirectoryFailsAtTheStart() {
    engine.docker("volume create -o type=none -o o=bind -o device=/pool/db db");
    engine.docker("create --name box -v db:/d nginx");

    engine.reports(
        "start box", 1, "mount /pool/db:/var/lib/docker/volumes/db/_data, flags: 0x1000");
  }
}
