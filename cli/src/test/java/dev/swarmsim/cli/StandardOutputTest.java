package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs the program in a new JVM whose standard output is full or closed. */
@EnabledOnOs(OS.LINUX)
@Timeout(60)
@Tag("slow")
class StandardOutputTest {
  @Test
  void fullOutputDeviceIsReported() throws Exception {
    Process writer = begin(Redirect.to(new File("/dev/full")));

    String printed = errors(writer);

    assertEquals(2, writer.waitFor());
    assertTrue(printed.startsWith("error: cannot write all of the output: "), printed);
  }

  @Test
  void closedPipeIsNotAFailure() throws Exception {
    Process writer = begin(Redirect.PIPE);
    writer.getInputStream().close();

    String printed = errors(writer);

    assertEquals(0, writer.waitFor());
    assertEquals("", printed);
  }

  private static String errors(Process process) throws IOException {
    return new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  private static Process begin(Redirect output) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName(),
            "list",
            "faults")
        .redirectOutput(output)
        .start();
  }
}
