package dev.swarmsim.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.function.BinaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FaultCommandTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "clock m1 --jump -3s | {clock: m1, jump: -3s}",
        "registry --on m1,w1 --for 3s | {registry: down, for: 3s, on: [m1, w1]}",
        "partition m1,w1 m2 | {partition: [[m1, w1], m2]}",
        "crash worker-of web.1 | {crash: worker-of web.1}",
        "partition label zone=a m1,worker-of web.1 | {partition: [label zone=a, [m1, worker-of"
            + " web.1]]}",
        "refuse --to worker-of web.1 m1 | {refuse: m1, to: worker-of web.1}",
        "refuse m1 --to=label zone=a | {refuse: m1, to: label zone=a}",
        "heal | {heal: all}"
      })
  void argumentsAreSentAsAStep(String arguments, String step) throws IOException {
    assertEquals(step + "\n", typed(arguments, (_, body) -> body));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kubeadm join --control-plane --on cp3 | /kubeadm?on=cp3 join --control-plane",
        "--on=cp1 etcd --force-new-cluster | /etcd?on=cp1 --force-new-cluster",
        "etcdctl member list -w table | /etcdctl member list -w table"
      })
  void flagsOfAToolGoToTheTool(String arguments, String request) throws IOException {
    assertEquals(
        request + "\n",
        typed(
            arguments,
            (uri, body) ->
                "{\"exit\": 0, \"err\": \"\", \"out\": \"%s %s\"}".formatted(uri, body.strip())));
  }

  /**
   * Returns what the command prints if the control port responds with a function of URI and body.
   */
  private static String typed(String arguments, BinaryOperator<String> response)
      throws IOException {
    var echo = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    echo.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String request =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            byte[] body =
                response
                    .apply(exchange.getRequestURI().toString(), request)
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
          }
        });
    echo.start();
    try {
      String line = "fault " + arguments + " --control 127.0.0.1:" + echo.getAddress().getPort();
      return new TestTerminal(new WorldSimulator()).type(line.split(" ")).out();
    } finally {
      echo.stop(0);
    }
  }
}
