package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Images and files on the nodes of a swarm. */
class ImageFilesInSwarmTest {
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
  void commitHasTheChangesButNotTheVolumes() {
    docker("run --name box -e A=1 -v data:/data alpine sh -c 'echo x > /x; echo y > /data/y'");
    String id = docker("commit -c 'CMD cat /x; echo $A; test ! -f /data/y' box app");
    docker("save -o app.tar app");
    assertEquals("Loaded image: app:latest\n", swarm.docker("w1", "load -i app.tar"));
    assertEquals("x\n1\n", swarm.docker("w1", "run " + id));
    swarm.rejects("m1", "commit -c 'RUN x' box", "run is not a valid change command");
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
