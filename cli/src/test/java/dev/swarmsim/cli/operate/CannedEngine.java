package dev.swarmsim.cli.operate;

import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.NetworkJson;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** An Engine on loopback that serves fixed responses and records every request line. */
final class CannedEngine implements AutoCloseable {
  final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, String> responses = Collections.synchronizedMap(new HashMap<>());
  private final ServerSocket socket = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());

  CannedEngine(StoreSnapshot objects) throws IOException {
    json("/version", Map.of("ApiVersion", "1.55"));
    swarm(
        Map.of(
            "LocalNodeState",
            "active",
            "ControlAvailable",
            true,
            "Cluster",
            ClusterJson.of(objects.getClusters(0), Optional.empty())));
    json("/nodes", objects.getNodesList().stream().map(NodeJson::of).toList());
    json("/services", objects.getServicesList().stream().map(ServiceJson::of).toList());
    json("/tasks", objects.getTasksList().stream().map(TaskJson::of).toList());
    json("/networks", objects.getNetworksList().stream().map(NetworkJson::of).toList());
    json("/secrets", objects.getSecretsList().stream().map(SecretJson::of).toList());
    json("/configs", objects.getConfigsList().stream().map(ConfigJson::of).toList());
    Thread.ofPlatform().daemon().start(this::serve);
  }

  void swarm(Map<String, Object> state) {
    json("/info", Map.of("Name", "box", "SystemTime", "2026-01-02T01:00:00+01:00", "Swarm", state));
  }

  private void json(String path, Object body) {
    respond(path, 200, Json.compact(body));
  }

  void respond(String path, int status, String body) {
    raw(path, "HTTP/1.1 " + status + " X\r\nConnection: close\r\n\r\n" + body);
  }

  void raw(String path, String response) {
    responses.put(path, response);
  }

  void replace(String path, String text, String replacement) {
    raw(path, responses.get(path).replace(text, replacement));
  }

  String host() {
    return "tcp://127.0.0.1:" + socket.getLocalPort();
  }

  private void serve() {
    while (!socket.isClosed()) {
      try (Socket client = socket.accept()) {
        var in =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        String line = in.lines().takeWhile(header -> !header.isEmpty()).toList().getFirst();
        requests.add(line);
        client
            .getOutputStream()
            .write(
                responses
                    .getOrDefault(line.split(" ", 3)[1].replace("/v1.55", ""), "")
                    .getBytes(StandardCharsets.UTF_8));
      } catch (IOException closed) {
        // The test has ended, or the client has given up.
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
