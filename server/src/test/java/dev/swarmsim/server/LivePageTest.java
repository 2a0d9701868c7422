package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.page.LiveState;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes behind the live page. The page itself is tested in the cli module, in Chromium. */
class LivePageTest {
  @Test
  void stateShowsTheQuorumAlsoWhenItIsLost() {
    try (ServedSwarm swarm = ServedSwarm.swarm(3, 1, 0, 0)) {
      Map<?, ?> before = quorum(swarm);
      swarm.step("{crash: [m1, m2]}");
      swarm.pass(20);
      Map<?, ?> after = quorum(swarm);

      assertEquals(List.of("m1", "m2", "m3"), before.get("voters"));
      assertEquals(2L, before.get("majority"));
      assertEquals(1L, before.get("tolerance"));
      assertEquals(true, before.get("writable"));
      assertEquals(List.of("m3"), after.get("together"));
      assertEquals(false, after.get("writable"));
      assertEquals("", after.get("leader"));
    }
  }

  @Test
  void isolatedLeaderDoesNotCountForTheQuorum() {
    try (ServedSwarm swarm = ServedSwarm.swarm(3, 0, 0, 0)) {
      swarm.step("{isolate: leader}");

      Map<?, ?> quorum = quorum(swarm);

      assertEquals(List.of("m2", "m3"), quorum.get("together"));
      assertEquals("", quorum.get("leader"));
      assertEquals(true, quorum.get("writable"));
    }
  }

  @Test
  void stalledDiskIsNotWritableInTheStateOrTheMetrics() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      swarm.step("{stall: m1}");

      List<String> metrics = swarm.control("GET", "/metrics").body().lines().toList();

      assertEquals(false, quorum(swarm).get("writable"));
      assertTrue(metrics.containsAll(List.of("swarmsim_writable 0", "swarmsim_quorum_writable 0")));
    }
  }

  @Test
  void metricsHaveTheShareOfVisitorsThatMeetsNoHungContainer() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      swarm.step("{docker: service create -d --name web --replicas 2 -p 8080:80 nginx}");
      swarm.pass(10);
      swarm.step("{hang: web.1}");

      String metrics = swarm.control("GET", "/metrics").body();

      assertTrue(metrics.contains("swarmsim_visitors_served_ratio{port=\"8080\"} 0.5\n"), metrics);
    }
  }

  @Test
  void stateCanOmitTheCutLinksAmongWorkers() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 2, 0, 0)) {
      swarm.step("{isolate: w1}");

      String all = swarm.control("GET", "/state").body();
      String some = swarm.control("GET", "/state?cut=managers").body();

      assertEquals("[[m1, w1], [w1, m1], [w1, w2], [w2, w1]]", cut(all));
      assertEquals("[[m1, w1], [w1, m1]]", cut(some));
      assertEquals(400, swarm.control("GET", "/state?cut=workers").statusCode());
    }
  }

  @Test
  void stateWithTooManyCutLinksIsRejectedWithAdvice() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 3200, 0)) {
      swarm.step(
          "{isolate: " + IntStream.rangeClosed(1, 1600).mapToObj(i -> "n" + i).toList() + "}");

      var rejected = swarm.control("GET", "/state");

      assertEquals(409, rejected.statusCode());
      assertTrue(rejected.body().contains("use /state?cut=managers"), rejected.body());
      assertEquals(200, swarm.control("GET", "/state?cut=managers").statusCode());
    }
  }

  private static String cut(String state) {
    return ((Map<?, ?>) Json.parse(state)).get("cut").toString();
  }

  @Test
  void concurrentReadersShareOneState() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      String first = swarm.control("GET", "/state").body();
      swarm.step("{crash: m1}");

      String next = swarm.control("GET", "/state").body();

      assertTrue(first.equals(next) || next.contains("\"machine\":\"off\""), next);
    }
  }

  @Test
  void onlyThisMachineAndThePageItselfMayAct() throws IOException {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      int port = swarm.server().control().getPort();

      assertEquals(200, status(port, "GET /nodes", "Host: localhost:" + port));
      assertEquals(200, status(port, "GET /nodes", "Host: [::1]:" + port));
      assertEquals(403, status(port, "GET /nodes", "Host: rebound.example:" + port));
      assertEquals(403, status(port, "GET /state", "Host: 127.0.0.1.example"));
      assertEquals(403, status(port, "POST /pause", "Host: rebound.example"));
      String own = "Host: 127.0.0.1:" + port;
      assertEquals(200, status(port, "POST /pause", own));
      assertEquals(200, status(port, "POST /pause", own, "Origin: http://127.0.0.1:" + port));
      assertEquals(403, status(port, "POST /pause", own, "Origin: https://evil.example"));
      assertEquals(403, status(port, "POST /pause", own, "Origin: null"));
      assertEquals(403, status(port, "POST /pause", own, "Origin: http://127.0.0.1:1"));
      assertEquals(403, status(port, "POST /pause", own, "Sec-Fetch-Site: cross-site"));
      assertEquals(403, status(port, "GET /nodes", own, "Origin: https://evil.example"));
      assertEquals(403, status(port, "GET /nodes", own, "Sec-Fetch-Site: same-site"));
      assertEquals(
          200,
          status(port, "GET /", own, "Sec-Fetch-Site: cross-site", "Sec-Fetch-Dest: document"));
    }
  }

  @Test
  void pageLoadsNothingFromAnywhereElse() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      HttpResponse<String> page = swarm.control("GET", "/");

      String policy = page.headers().firstValue("Content-Security-Policy").orElse("");
      assertTrue(policy.startsWith("default-src 'none'; script-src 'self';"), policy);
      assertTrue(policy.contains("frame-ancestors 'none'"), policy);
      for (String part :
          List.of("/", "/web/live/live.css", "/web/live/live.js", "/web/player/player.js")) {
        HttpResponse<String> file = swarm.control("GET", part);
        assertEquals(200, file.statusCode(), part);
        assertFalse(file.body().contains("//cdn") || file.body().contains("https://"), part);
        assertFalse(file.body().contains("innerHTML"), part);
      }
    }
  }

  @Test
  void timeIsPausedSteppedAndResumed() {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 3)) {
      assertEquals("time stands still\n", swarm.control("POST", "/pause").body());
      long before = nanos(swarm);
      swarm.control("POST", "/skip?for=2s");
      assertEquals(before + 2_000_000_000L, nanos(swarm));
      swarm.control("POST", "/skip?to=next");
      assertTrue(nanos(swarm) > before + 2_000_000_000L);
      assertEquals(
          "3 virtual seconds for each real one\n", swarm.control("POST", "/resume").body());
      assertEquals(400, swarm.control("POST", "/speed?to=-1").statusCode());
      assertEquals(400, swarm.control("POST", "/skip?for=soon").statusCode());
      assertEquals(400, swarm.control("POST", "/skip?for=48h").statusCode());
      assertEquals(400, swarm.control("POST", "/docker?on=m7").statusCode());
    }
  }

  private static Map<?, ?> quorum(ServedSwarm swarm) {
    return (Map<?, ?>) state(swarm).get("quorum");
  }

  private static long nanos(ServedSwarm swarm) {
    return (Long) state(swarm).get("nanos");
  }

  /** A state that is made now. */
  private static Map<?, ?> state(ServedSwarm swarm) {
    return (Map<?, ?>)
        Json.parse(
            swarm
                .world()
                .enter(stage ->
                    LiveState.json(swarm.world(), stage, "", "./swarmsim", LiveState.Links.ALL))
                .join());
  }

  private static int status(int port, String line, String... headers) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      OutputStream out = socket.getOutputStream();
      out.write(
          (line + " HTTP/1.1\r\n" + String.join("\r\n", headers) + "\r\nConnection: close\r\n\r\n")
              .getBytes(StandardCharsets.US_ASCII));
      InputStream in = socket.getInputStream();
      String response = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      return Integer.parseInt(response.split(" ", 3)[1]);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | Host: swarm.example
          200 | Host: swarm.example; Sec-Fetch-Mode: cors; Accept-Language: *; User-Agent: node
          200 | Host: swarmsim:2375; Origin: https://ui.example; Sec-Fetch-Site: same-origin
          200 | Host: 10.0.0.5:2375; Origin: http://ui.example; X-Forwarded-For: 10.0.0.9
          403 | Host: 127.0.0.1; Origin: http://other.example
          403 | Host: 127.0.0.1; Sec-Fetch-Site: cross-site; X-Forwarded-For: 10.0.0.9
          403 | Host: rebound.example; Origin: http://rebound.example; X-Forwarded-For: 10.0.0.9
          403 | Host: rebound.example; User-Agent: Mozilla/5.0; Accept-Language: en
          """)
  void engineRejectsOnlyThePagesOfOtherSites(int status, String headers) throws IOException {
    try (ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 0)) {
      int port = swarm.server().addresses().get("m1").getPort();

      assertEquals(status, status(port, "GET /_ping", headers.split("; ", -1)));
    }
  }
}
