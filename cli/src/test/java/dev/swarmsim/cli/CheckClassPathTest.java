package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.CustomChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckClassPathTest {
  @TempDir private Path directory;

  /** A check that the service file can name. */
  public static final class Idle implements CustomCheck {
    @Override
    public String name() {
      return "idle";
    }
  }

  private void provide(String classes) throws IOException {
    Path services = Files.createDirectories(directory.resolve("META-INF/services"));
    Files.writeString(services.resolve(CustomCheck.class.getName()), classes);
  }

  private static String error(Path entry) {
    return assertThrows(UserErrorException.class, () -> CheckClassPath.open(entry.toString()))
        .getMessage();
  }

  @Test
  void checkInAServiceFileIsFound() throws IOException {
    provide(Idle.class.getName() + "\r\n");

    assertEquals(
        "idle", CustomChecks.load(CheckClassPath.open(directory.toString())).getFirst().name());
  }

  @Test
  void classPathWithoutAUsableCheckIsRejected() throws IOException {
    assertTrue(error(directory.resolve("none.jar")).contains("no such file"));
    assertTrue(error(directory).contains("no check found"));
    provide("org.example.Missing");
    assertTrue(error(directory).contains("org.example.Missing not found"));
  }
}
