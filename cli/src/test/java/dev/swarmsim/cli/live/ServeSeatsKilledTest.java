package dev.swarmsim.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Main;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills the process of a stored class as {@code kill -9} does. */
@Tag("slow")
class ServeSeatsKilledTest {
  private final HttpClient browser =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final Map<String, String> printed = new HashMap<>();
  @TempDir private Path directory;
  private Process server;
  private String cookie = "none";

  @AfterEach
  void kill() throws InterruptedException {
    server.destroyForcibly().waitFor();
  }

  @Test
  @Timeout(180)
  void killedClassContinuesWithTheSameCommand() throws Exception {
    serve();
    send(
        "POST",
        "students",
        "join",
        Json.compact(Map.of("code", printed.get("join code"), "name", "Ada")));
    for (String move : List.of("guess?n=1", "do", "skip")) {
      send("POST", "students", "seat/1/lesson/" + move, "");
    }
    List<Object> before = state();

    kill();
    serve();

    assertEquals(before, state());
    assertTrue(before.toString().contains("\"phase\":\"result\""), before::toString);
    assertTrue(printed.containsKey("continued"));
  }

  private List<Object> state() throws IOException, InterruptedException {
    return List.of(
        printed.get("join code"),
        URI.create(printed.get("teacher")).getPath(),
        send("GET", "students", "seat/1/lesson", ""),
        ((Map<?, ?>) Json.parse(send("GET", "students", "seat/1/stage", ""))).get("hash"),
        send("GET", "teacher", "results.csv", ""));
  }

  private void serve() throws IOException {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    command.addAll(
        List.of(
            "serve --seats 2 --lesson quorum-loss --speed 0 --port 0 --control-port 0 --store class"
                .split(" ")));
    server =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    server
        .inputReader()
        .lines()
        .takeWhile(line -> !line.contains("Ctrl-C"))
        .map(line -> line.split(": +", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> printed.put(parts[0], parts[1]));
  }

  private String send(String method, String address, String path, String body)
      throws IOException, InterruptedException {
    HttpResponse<String> response =
        browser.send(
            HttpRequest.newBuilder(URI.create(printed.get(address) + path))
                .header("Cookie", cookie)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.body());
    cookie = response.headers().firstValue("Set-Cookie").orElse(cookie);
    return response.body();
  }
}
