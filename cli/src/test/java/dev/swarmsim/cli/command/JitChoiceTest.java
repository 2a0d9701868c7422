package dev.swarmsim.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class JitChoiceTest {
  @ParameterizedTest
  @CsvSource({
    "1..2, 2 runs in",
    "1..9999, again 1: [fuzz][leader-crash][--seeds][1..9999][-o][a b]"
  })
  void onlyALongCampaignStartsTheLauncherAgain(
      String seeds, String expected, @TempDir Path directory) throws Exception {
    Path report = directory.resolve("a b");
    Path launcher =
        Files.writeString(
            directory.resolve("launcher"),
            "{ printf 'again %s: ' $SWARMSIM_LONG_SEARCH; printf '[%s]' \"$@\"; } >'a b'");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dswarmsim.launcher=" + launcher,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "fuzz",
                "leader-crash",
                "--seeds",
                seeds,
                "-o",
                "a b")
            .directory(directory.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();

    assertEquals(0, process.waitFor());
    assertTrue(Files.readString(report).startsWith(expected), Files.readString(report));
  }
}
