package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.world.Swarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests public images, and copying files between containers, images and the user. */
class ImageFilesTest {
  private final Swarm swarm =
      Swarm.withFiles("managers: 1, workers: 1", "site/a", "A\n", "site/sub/b", "B\n");

  private String docker(String line) {
    return swarm.docker("m1", line).strip();
  }

  @Test
  void wellKnownImageConfiguresItsContainers() {
    docker("service create --name cache redis:7.2.5-alpine");
    swarm.docker("m1", "service scale cache=2");
    swarm.shows("m1", "ps --no-trunc", "docker-entrypoint.sh redis-server", "6379/tcp");
    assertEquals("/data", docker("exec " + docker("ps -q") + " pwd"));
    assertEquals("41MB", docker("images --format {{.Size}}"));
  }

  @Test
  void shellWithoutInputExitsInTheForeground() {
    assertEquals("", docker("run ubuntu"));
    swarm.shows("m1", "run hello-world", "Hello from Docker!");
  }

  @ParameterizedTest
  @CsvSource({
    "site/a, /tmp, /tmp/a",
    "site/a, /tmp/x, /tmp/x",
    "site, /tmp, /tmp/site/a",
    "site, /new, /new/a",
    "site/., /tmp, /tmp/a"
  })
  void cpPlacesFilesLikeCp(String from, String to, String expected) {
    docker("create --name box nginx");
    docker("cp " + from + " box:" + to);
    docker("start box");
    assertEquals("A", docker("exec box cat " + expected));
  }

  @Test
  void cpReachesVolumesAndStoppedContainers() {
    docker("run --name box -v data:/data -v fixed:/fixed:ro alpine sh -c 'echo out > /result'");
    docker("cp box:/result kept");
    docker("cp kept box:/data");
    assertEquals("out", docker("run -v data:/d alpine cat /d/kept"));
    swarm.rejects("m1", "cp kept box:/fixed", "mounted volume is marked read-only");
    swarm.rejects("m1", "cp box:/nope .", "Could not find the file /nope in container box");
    swarm.rejects("m1", "cp site box:/result", "cannot copy directory");
  }

  @Test
  void commitHasTheChangesButNotTheVolumes() {
    docker("run --name box -e A=1 -v data:/data alpine sh -c 'echo x > /x; echo y > /data/y'");
    String id = docker("commit -c 'CMD cat /x; echo $A; test ! -f /data/y' box app");
    docker("save -o app.tar app");
    assertEquals("Loaded image: app:latest\n", swarm.docker("w1", "load -i app.tar"));
    assertEquals("x\n1\n", swarm.docker("w1", "run " + id));
    swarm.rejects("m1", "commit -c 'RUN x' box", "run is not a valid change command");
  }

  @Test
  void exportIsForImportNotForLoad() {
    docker("run --name box alpine sh -c 'echo x > /x'");
    docker("export -o box.tar box");
    swarm.rejects("m1", "load -i box.tar", "use docker import");
    docker("import box.tar flat");
    assertEquals("8.5MB", docker("history --format {{.Size}} flat"));
    assertEquals("x", docker("run flat cat /x"));
  }

  @Test
  void realFilesAreReadOnlyWithADirectoryAndNeverWritten(@TempDir Path directory)
      throws IOException {
    Files.writeString(directory.resolve("Dockerfile"), "FROM scratch\nCOPY logo /");
    Files.write(directory.resolve("logo"), new byte[] {0, -1, 2});
    swarm.rejects("m1", "build '" + directory + "'", "not found");
    Swarm beside =
        Swarm.of("managers: 1", new ScenarioFiles(new TreeMap<>(), Optional.of(directory)));
    beside.docker("m1", "build -t app .");
    beside.shows("m1", "images", "3B");
    beside.docker("m1", "save -o app.tar app");
    assertFalse(Files.exists(directory.resolve("app.tar")));
  }
}
