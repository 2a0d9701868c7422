package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Builds on a node of a swarm. */
class ImageBuildInSwarmTest {
  private Swarm swarm;

  private String build(String dockerfile, String... files) {
    prepare(dockerfile, files);
    return docker("build -t app .");
  }

  private void prepare(String dockerfile, String... files) {
    swarm =
        Swarm.withFiles(
            "managers: 1",
            Stream.concat(Stream.of("Dockerfile", dockerfile), Stream.of(files))
                .toArray(String[]::new));
  }

  private String docker(String line) {
    return swarm.docker("m1", line).strip();
  }

  @Test
  void webServerKeepsRunningAndServesItsFiles() {
    build(
        """
        FROM nginx
        COPY index.html /usr/share/nginx/html
        CMD ["nginx", "-g", "daemon off;"]
        """,
        "index.html",
        "<h1>Shop</h1>");
    docker("run -d -P --name web app");
    swarm.pass(60);
    swarm.shows("m1", "ps", "Up About a minute", "32768->80/tcp");
    swarm.shows("m1", "logs web", "ready for start up");
    assertEquals("<h1>Shop</h1>", docker("run --link web alpine wget -qO- web"));
  }
}
