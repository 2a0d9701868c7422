package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerClientException;
import com.github.dockerjava.api.model.AuthConfig;
import dev.swarmsim.server.journal.JournalReader;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.simulator.base.archive.ArchiveBudget;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.engine.registry.Htpasswd;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Archives and credentials over HTTP, and what the journal keeps of them. */
class ImagesApiTest {
  private static final double SPEED = 50;

  @TempDir private Path directory;

  private static byte[] archive(Map<String, String> files) {
    return FileContent.bytes(Tar.write(new TreeMap<>(files)));
  }

  /** Sends a body as curl does, after {@code Expect: 100-continue}. */
  private static String send(ServedSwarm swarm, String method, String path, byte[] body)
      throws IOException, InterruptedException {
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      var request =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + swarm.address("m1").getPort() + path))
              .expectContinue(body.length > 0)
              .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
      return FileContent.of(
          client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray()).body());
    }
  }

  private static void assertContains(String text, String body) {
    assertTrue(body.contains(text), body);
  }

  @Test
  @Tag("slow")
  void largeBuildAndAPushWithLoginAreResumed() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    String passwords = Htpasswd.line("ci", "secret", "salt");
    byte[] context =
        archive(
            Map.of(
                "/Dockerfile",
                "FROM registry:2\nCOPY . /\nENV REGISTRY_AUTH_HTPASSWD_PATH=/passwords",
                "/passwords",
                passwords,
                "/large",
                FileContent.of(new byte[20 << 20])));
    String id;
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 1, SPEED, ListenOptions.free(), journal);
        DockerClient docker = DockerJavaTest.client(swarm, "m1")) {
      id =
          docker
              .buildImageCmd(new ByteArrayInputStream(context))
              .withTags(Set.of("m1:5000/app:1"))
              .start()
              .awaitImageId();
      assertTrue(docker.inspectImageCmd(id).exec().getSize() > 24_100_000 + (20 << 20));
      swarm.type("m1", "run -d -p 5000:5000 m1:5000/app:1");
      assertThrows(DockerClientException.class, () -> push(docker, "m1:5000/app:1", "wrong"));
      push(docker, "m1:5000/app:1", "secret");
      swarm.endRecording();
    }
    assertTrue(Files.size(journal) < 1 << 20);
    SessionFile past = JournalReader.read(journal);
    try (ServedSwarm swarm =
        ServedSwarm.resumed(past, past.endNanos(), directory.resolve("resumed.jsonl"))) {
      swarm.type("w1", "login -u ci -p secret m1:5000");
      swarm.type("w1", "pull m1:5000/app:1");
      assertContains(id, swarm.get("w1", "/images/json").body());
    }
  }

  private static void push(DockerClient docker, String image, String password)
      throws InterruptedException {
    docker
        .pushImageCmd(image)
        .withAuthConfig(new AuthConfig().withUsername("ci").withPassword(password))
        .start()
        .awaitCompletion();
  }

  @Test
  @Tag("slow")
  void passwordsOfOutsideRegistriesAreNotRecorded() throws Exception {
    Path journal = directory.resolve("session.jsonl");
    try (ServedSwarm swarm = ServedSwarm.recorded(1, 0, SPEED, ListenOptions.free(), journal);
        DockerClient docker = DockerJavaTest.client(swarm, "m1")) {
      assertContains(
          "Login Succeeded",
          swarm.post("m1", "/auth", "{\"username\":\"ci\",\"password\":\"private\"}").body());
      swarm.type("m1", "build -t ci/app - <<< 'FROM alpine'");
      push(docker, "ci/app", "private");
    }
    assertFalse(Files.readString(journal).contains("private"));
    List<String> headers =
        JournalReader.read(journal).lines().stream()
            .flatMap(line ->
                line instanceof SessionLine.Call call
                    ? call.request().header("x-registry-auth").stream()
                    : Stream.empty())
            .map(
                header -> new String(Base64.getUrlDecoder().decode(header), StandardCharsets.UTF_8))
            .toList();
    assertEquals(
        List.of("{\"username\":\"ci\",\"password\":\"\",\"serveraddress\":\"docker.io\"}"),
        headers);
  }

  @Test
  void copiedFileComesBackUnchangedOrNotAtAll() throws Exception {
    String binary = FileContent.of(new byte[] {0, -1, -61});
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, SPEED)) {
      swarm.type("m1", "create --name box alpine");
      send(
          swarm,
          "PUT",
          "/containers/box/archive?path=/tmp",
          archive(Map.of("/small", binary, "/large", "x".repeat(2 << 20))));
      assertEquals(
          Map.of("/small", binary),
          Tar.read(
              send(swarm, "GET", "/containers/box/archive?path=/tmp/small", new byte[0]),
              ArchiveBudget.FILES));
      assertContains(
          "kept only the size and digest of large",
          swarm.get("m1", "/containers/box/archive?path=/tmp/large").body());
    }
  }

  @Test
  void badArchivesAndBuildKitAreRejectedWithTheCause() throws Exception {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, SPEED)) {
      swarm.type("m1", "pull alpine");
      var saved =
          Tar.read(send(swarm, "GET", "/images/alpine/get", new byte[0]), ArchiveBudget.IMAGES);
      saved.replaceAll((_, content) ->
          FileContent.isText(content) ? content : Tar.write(new TreeMap<>(Map.of("/other", ""))));
      assertContains(
          "invalid diffID for layer 0", send(swarm, "POST", "/images/load", archive(saved)));
      assertContains(
          "unexpected EOF", send(swarm, "POST", "/build", Arrays.copyOf(archive(saved), 700)));
      assertContains(
          "save it as UTF-8",
          send(
              swarm,
              "POST",
              "/build",
              archive(
                  Map.of(
                      "/Dockerfile",
                      FileContent.of("FROM alpine".getBytes(StandardCharsets.UTF_16))))));
      for (String path :
          List.of(
              "/build?version=2",
              "/session",
              "/images/create?fromImage=docker.io/moby/buildkit&tag=buildx-stable-1")) {
        assertContains("DOCKER_BUILDKIT=0", swarm.post("m1", path, "").body());
      }
    }
  }
}
