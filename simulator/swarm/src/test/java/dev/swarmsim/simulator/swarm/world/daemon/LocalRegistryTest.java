package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.swarm.world.Swarm;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests moving images between nodes through a registry in a container. */
class LocalRegistryTest {
  private static final String APP = "m1:5000/app:1";
  private static final String REGISTRY = "run -d -p 5000:5000 --name registry ";
  private static final String ON_WORKER =
      "service create -d --name web --constraint node.role==worker ";

  private final Swarm swarm =
      Swarm.withFiles(
          "managers: 1, workers: 1", "Dockerfile", "FROM nginx\nARG V=1\nRUN echo $V > /version");

  private String docker(String line) {
    return swarm.docker("m1", line).strip();
  }

  private void publish() {
    docker(REGISTRY + "registry:2");
    docker("build -t " + APP + " .");
    docker("push " + APP);
  }

  private void assertTasks(String text) {
    swarm.pass(20);
    swarm.shows(
        "m1", "service ps --no-trunc --format '{{.Node}} {{.CurrentState}} {{.Error}}' web", text);
  }

  @Test
  void imageThatWasNotPushedRunsOnlyWhereItWasBuilt() {
    docker("build -t app .");
    String warning =
        swarm
            .stage()
            .docker(
                "m1", "service create -d --name web --mode global app", TimeUnit.MINUTES.toNanos(1))
            .stderr();
    assertTrue(warning.contains("app:latest could not be accessed on a registry"), warning);
    assertTasks("m1 Running");
    assertTasks("No such image: app");
    swarm.rejects("w1", "pull app", "pull access denied");
  }

  @Test
  void pulledImageHasTheSameIdAndSharesLayers() {
    publish();
    swarm.docker("w1", "pull nginx");
    swarm.shows("w1", "pull " + APP, "Already exists", "Pull complete");
    swarm.shows("w1", "pull " + APP, "Image is up to date");
    swarm.shows("w1", "images -q", docker("images -q " + APP));
    assertEquals("1\n", swarm.docker("w1", "run " + APP + " cat /version"));
    swarm.rejects("w1", "pull m1:5000/app:2", "manifest unknown");
    swarm.rejects("w1", "pull m1:5000/other", "manifest unknown");
    swarm.rejects("w1", "pull localhost:5000/app:1", "connection refused");
  }

  @Test
  void publicImageKeepsItsIdAndMountsKnownLayers() {
    publish();
    docker("tag nginx m1:5000/base");
    swarm.shows("m1", "push m1:5000/base", "Mounted from app");
    swarm.docker("w1", "pull m1:5000/base");
    swarm.shows("w1", "images -q", docker("images -q nginx"));
    assertEquals(
        "{\"repositories\":[\"app\",\"base\"]}",
        docker("run alpine wget -qO- m1:5000/v2/_catalog"));
  }

  @Test
  void registryServiceIsReachedThroughTheRoutingMesh() {
    docker(
        "service create --name registry -p 5000:5000 --constraint node.role==manager registry:2");
    docker("build -t 127.0.0.1:5000/app .");
    docker("push 127.0.0.1:5000/app");
    docker(ON_WORKER + "127.0.0.1:5000/app");
    assertTasks("w1 Running");
    docker("service update --force registry");
    swarm.rejects("w1", "pull 127.0.0.1:5000/app", "manifest unknown");
  }

  @Test
  void registryThatIsNeverUsedHasEveryImage() {
    docker("service create --name registry -p 5000:5000 registry:2");
    docker(ON_WORKER + "127.0.0.1:5000/imported");
    assertTasks("w1 Running");
  }

  @Test
  void newTaskPullsAMovedTagAndSurvivesAnOutage() {
    publish();
    docker(ON_WORKER + APP + " sh -c 'cat /version; sleep 1d'");
    assertTasks("w1 Running");
    docker("build --build-arg V=2 -t " + APP + " .");
    docker("push " + APP);
    docker("service update --force web");
    docker("stop registry");
    docker("service update --force web");
    assertEquals(
        List.of("1", "2", "2"), docker("service logs --raw web").lines().sorted().toList());
  }

  @Test
  void pushThatBreaksLeavesNoTagAndCanBeRepeated() {
    docker(REGISTRY + "registry:2");
    docker("build -t " + APP + " .");
    var push =
        swarm
            .stage()
            .commands()
            .type(EngineClient.NAME, "m1", "push " + APP, TimeUnit.MINUTES.toNanos(2));
    swarm.pass(1);
    docker("kill registry");
    swarm.pass(60);
    assertTrue(push.join().stdout().contains("Retrying in 20 seconds"), push.join().stdout());
    assertTrue(push.join().stderr().contains("connection refused"), push.join().stderr());
    docker("start registry");
    swarm.rejects("w1", "pull " + APP, "manifest unknown");
    swarm.shows("m1", "push " + APP, "Layer already exists", "Pushed");
    swarm.docker("w1", "pull " + APP);
  }

  @Test
  void damagedLayerIsRejected() {
    publish();
    String hex = Image.hex(docker("inspect -f '{{index .RootFS.Layers 2}}' " + APP));
    docker(
        "exec registry sh -c 'echo x >> /var/lib/registry/docker/registry/v2/blobs/sha256/"
            + hex.substring(0, 2)
            + "/"
            + hex
            + "/data'");
    swarm.rejects(
        "w1", "pull " + APP, "filesystem layer verification failed for digest sha256:" + hex);
    assertEquals("", swarm.docker("w1", "images -q"));
  }

  @Test
  void nodesNeedTheLoginToBePassedOn() {
    String passwords = docker("run --entrypoint htpasswd httpd:2 -Bbn ci secret");
    docker("run -i -v auth:/auth alpine sh -c 'cat > /auth/htpasswd' <<< '" + passwords + "'");
    docker(
        REGISTRY
            + "-v auth:/auth -e REGISTRY_AUTH=htpasswd -e"
            + " REGISTRY_AUTH_HTPASSWD_PATH=/auth/htpasswd registry:2");
    docker("build -t " + APP + " .");
    swarm.rejects("m1", "push " + APP, "no basic auth credentials");
    swarm.rejects("m1", "login -u ci -p wrong m1:5000", "401 Unauthorized");
    docker("login -u ci --password-stdin m1:5000 <<< secret");
    docker("push " + APP);
    docker("service create -d --name web --mode global " + APP);
    assertTasks("No such image");
    String running = docker("ps -q -f name=web");
    docker("service update -d --with-registry-auth web");
    assertTasks("w1 Running");
    assertEquals(running, docker("ps -q -f name=web"));
    docker("logout m1:5000");
    swarm.rejects("w1", "pull " + APP, "no basic auth credentials");
  }

  @Test
  void dockerHubAcceptsOnlyTheUsersNamespace() {
    docker("build -t team/app -t app .");
    swarm.rejects("m1", "push team/app", "denied");
    docker("login -u team -p any");
    swarm.rejects("m1", "push app", "denied");
    docker("push team/app");
    swarm.docker("w1", "pull team/app");
  }

  @Test
  void newRegistryContainerIsEmpty() {
    docker(REGISTRY + "registry:2");
    docker(ON_WORKER + APP);
    assertTasks("No such image");
  }

  @Test
  void pullReplacesABuildThatTookAPublicName() {
    docker("build -t nginx .");
    swarm.shows("m1", "pull nginx", "Downloaded newer image");
    docker("run nginx test ! -f /version");
  }
}
