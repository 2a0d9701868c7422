package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.host.LoopbackPorts;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;

/** A standalone container as an API client sees it. */
class StandalonePortsTest {
  @Test
  void createWarnsAndThePortIsServedOnLocalhost() throws Exception {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 100, ListenOptions.free().publishing());
        var client = HttpClient.newHttpClient()) {
      int port = LoopbackPorts.free();
      swarm.post("m1", "/images/create?fromImage=caddy", "");
      String body =
"""
{"Image": "caddy", "Cmd": ["my-server"],
 "HostConfig": {"PortBindings": {"80/tcp": [{"HostPort": "%s"}]}}}
"""
              .formatted(port);
      String created = swarm.post("m1", "/containers/create?name=site", body).body();
      swarm.post("m1", "/containers/site/start", "");
      swarm.pass(1);

      assertTrue(created.contains("\"Warnings\":[\"swarmsim runs no images"), created);
      var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port)).build();
      assertEquals(
          "site on m1, from image caddy\n", client.send(request, BodyHandlers.ofString()).body());
    }
  }
}
