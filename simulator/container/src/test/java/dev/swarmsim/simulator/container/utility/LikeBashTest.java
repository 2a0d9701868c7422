package dev.swarmsim.simulator.container.utility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The scripts of {@code like-bash.txt} print the same on a machine as with bash and GNU's tools.
 */
class LikeBashTest {
  private static final Pattern CASE =
      Pattern.compile("(?s)=== ([^\n]*)\n(.*?)\n--- exit (\\d+)\n(.*?)\\.\n(?====|\\z)");

  static Stream<Arguments> cases() throws IOException {
    try (InputStream in = LikeBashTest.class.getResourceAsStream("like-bash.txt")) {
      return CASE.matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .results()
          .map(one ->
              Arguments.of(
                  one.group(1), one.group(2), Integer.valueOf(one.group(3)), one.group(4)));
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void machinePrintsTheRecordedOutput(String claim, String script, int status, String out) {
    TestMachine.Ended ended = new TestMachine().run(script);

    assertEquals(out, ended.out(), ended.err());
    assertEquals(status, ended.status(), ended.err());
    assertFalse(ended.err().contains("not supported"), ended.err());
  }

  @Tag("slow")
  @EnabledOnOs(OS.LINUX)
  @ParameterizedTest(name = "{0}")
  @MethodSource("cases")
  void realBashPrintsTheRecordedOutput(
      String claim, String script, int status, String out, @TempDir Path home)
      throws IOException, InterruptedException {
    var bash =
        new ProcessBuilder("bash", "--norc", "-O", "expand_aliases", "-c", script)
            .directory(home.toFile());
    bash.environment().keySet().retainAll(Set.of("PATH"));
    bash.environment().putAll(Map.of("HOME", home.toString(), "LANG", "C.UTF-8"));
    Process process = bash.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    process.getOutputStream().close();

    assertEquals(out, new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    assertEquals(status, process.waitFor());
  }
}
