package dev.swarmsim.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServeSeatsTest {
  private final TestTerminal shell =
      new TestTerminal(new WorldSimulator()).interruptedWhen(() -> true);

  @Test
  void terminalSaysWhatIsOpenToWhom() {
    var result = shell.type("serve", "--seats", "30", "--port", "0", "--control-port", "0");

    assertEquals(130, result.exitCode(), result.err());
    assertTrue(
        result
            .out()
            .matches(
                "(?s)students: +http://127.0.0.1:\\d+/\\s+open to this machine only.*join code:"
                    + " \\w{4}-\\w{4}.*/\\p{XDigit}{32}/.*"),
        result.out());
  }

  @Test
  void changedLessonOfAStoredClassIsAnnouncedOnce(@TempDir Path directory) throws IOException {
    Path lesson = directory.resolve("lesson.yaml");
    String source = shell.type("lesson", "quorum-loss", "--source").out();
    String[] serve = {
      "serve",
      "--seats=1",
      "--port=0",
      "--control-port=0",
      "--lesson=" + lesson,
      "--store=" + directory.resolve("class")
    };
    Files.writeString(lesson, source);
    String first = shell.type(serve).out();

    Files.writeString(lesson, source.replace("One manager is lost", "One manager fails"));
    String changed = shell.type(serve).out();
    String unchanged = shell.type(serve).out();

    assertFalse(first.contains("new round"), first);
    assertTrue(changed.matches("(?s).*new round: the lesson has changed.*CSV.*"), changed);
    assertTrue(unchanged.contains("continued") && !unchanged.contains("new round"), unchanged);
  }

  @Test
  void storeWithoutSeatsIsRejected() {
    var result = shell.type("serve", "--port", "0", "--control-port", "0", "--store", "class");

    assertEquals(2, result.exitCode());
    assertTrue(result.err().contains("--store needs --seats"), result.err());
  }

  @ParameterizedTest
  @CsvSource({
    "0, from 1 to 500",
    "501, from 1 to 500",
    "2 --host 0.0.0.0, add --expose",
    "2 --publish, no ports of their own",
    "2 --resume old, not recorded",
    "2 --workers 48, at most 50 machines",
    "2 --speed 101, at most 100"
  })
  void unsuitableOptionIsRejectedWithItsReason(String options, String reason) {
    var result = shell.type(("serve --port 0 --control-port 0 --seats " + options).split(" "));

    assertEquals(2, result.exitCode());
    assertTrue(result.err().contains(reason), result.err());
  }
}
