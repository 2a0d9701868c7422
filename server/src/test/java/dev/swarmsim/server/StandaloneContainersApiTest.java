package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the API for running containers, pulling images and creating volumes on one node. */
class StandaloneContainersApiTest {
  private ServedSwarm swarm;

  @BeforeEach
  void serve() {
    swarm = ServedSwarm.swarm(1, 0, 1, 50);
    pull("alpine");
  }

  @AfterEach
  void end() {
    swarm.close();
  }

  private HttpResponse<String> pull(String image) {
    return swarm.post("n1", "/images/create?fromImage=" + image + "&tag=latest", "");
  }

  private String create(String name, String rest) {
    HttpResponse<String> made =
        swarm.post(
            "n1",
            "/v1.41/containers/create?name=" + name,
            "{\"Image\":\"alpine\"" + rest.replace('\'', '"') + "}");
    assertEquals(201, made.statusCode(), made.body());
    return (String) object(made).get("Id");
  }

  private static Map<?, ?> object(HttpResponse<String> response) {
    return (Map<?, ?>) Json.parse(response.body());
  }

  private static Object at(Object tree, String... path) {
    Object found = tree;
    for (String key : path) {
      found = ((Map<?, ?>) found).get(key);
    }
    return found;
  }

  @Test
  void commandRunsAsTheContainersUserUnlessAnotherIsNamed() {
    String id = create("served", ",'User':'www'");
    swarm.post("n1", "/containers/" + id + "/start", "");

    assertEquals("www", userOf(id, "{\"Cmd\":[\"true\"]}"));
    assertEquals("root", userOf(id, "{\"Cmd\":[\"true\"],\"User\":\"root\"}"));
  }

  @Test
  void startOfAnExecDecidesOnFrames() {
    String id = create("framed", ",'Cmd':['sleep','1d']");
    swarm.post("n1", "/containers/" + id + "/start", "");
    String request = "{'Cmd':['pwd'],'WorkingDir':'/srv','Tty':true,'AttachStdout':true}";
    Object exec =
        object(swarm.post("n1", "/containers/" + id + "/exec", request.replace('\'', '"')))
            .get("Id");

    assertEquals(
        List.of(exec), object(swarm.get("n1", "/containers/" + id + "/json")).get("ExecIDs"));
    assertEquals(
        "\1\0\0\0\0\0\0\6/srv\r\n", swarm.post("n1", "/exec/" + exec + "/start", "{}").body());
    swarm.post("n1", "/containers/" + id + "/kill", "");
  }

  @Test
  void execEndsWithItsContainerAndARawOneHasNoErrors() {
    String id = create("raw", ",'Cmd':['sleep','1d']");
    swarm.post("n1", "/containers/" + id + "/start", "");
    String request =
        "{'Cmd':['sh','-c','echo out; echo err >&2'],'AttachStdout':true,'AttachStderr':true}"
            .replace('\'', '"');
    Object first = object(swarm.post("n1", "/containers/" + id + "/exec", request)).get("Id");
    Object second = object(swarm.post("n1", "/containers/" + id + "/exec", request)).get("Id");

    assertEquals("out\n", swarm.post("n1", "/exec/" + first + "/start", "{\"Tty\":true}").body());
    swarm.post("n1", "/containers/" + id + "/kill", "");
    assertEquals(404, swarm.post("n1", "/exec/" + second + "/start", "{}").statusCode());
  }

  @Test
  void failedStartEndsAttachedStreams() throws IOException {
    String id = create("failing", ",'User':'-1','OpenStdin':true");
    String attach = "POST /containers/" + id + "/attach?stream=1&stdout=1";
    try (var reading = new Raw(attach, "Connection: Upgrade", "Upgrade: tcp");
        var typing = new Raw(attach + "&stdin=1", "Connection: Upgrade", "Upgrade: tcp")) {
      var _ = reading.head() + typing.head();

      assertEquals(500, swarm.post("n1", "/containers/" + id + "/start", "").statusCode());

      assertEquals("", reading.rest() + typing.rest());
    }
  }

  @Test
  void detachKeysEndTheConnectionAndNotTheProcess() throws IOException {
    String id = create("detached", ",'Cmd':['cat'],'Tty':true,'OpenStdin':true");
    swarm.post("n1", "/containers/" + id + "/start", "");
    try (var attached =
        new Raw(
            "POST /containers/" + id + "/attach?stream=1&stdin=1&stdout=1&detachKeys=a,ctrl-b",
            "Connection: Upgrade",
            "Upgrade: tcp")) {
      var _ = attached.head();

      attached.send("ab\na\2lost\n");

      assertEquals("ab\r\nab\r\n", attached.rest(), "the echo and the output of cat");
    }
    assertEquals(204, swarm.post("n1", "/containers/" + id + "/kill", "").statusCode());
  }

  @Test
  void endOfInputOnlyDetachesWithoutStdinOnce() throws IOException {
    String id = create("reopened", ",'Cmd':['cat'],'OpenStdin':true");
    swarm.post("n1", "/containers/" + id + "/start", "");
    try (var attached =
        new Raw(
            "POST /containers/" + id + "/attach?stream=1&stdin=1",
            "Connection: Upgrade",
            "Upgrade: tcp")) {
      var _ = attached.head();
      attached.closeOutput();
      assertEquals("", attached.rest());
    }

    assertEquals(
        true, at(object(swarm.get("n1", "/containers/" + id + "/json")), "State", "Running"));
    swarm.post("n1", "/containers/" + id + "/kill", "");
  }

  @Test
  void webSocketCarriesInputAndOutput() throws IOException {
    String id = create("socket", ",'Cmd':['sh','-c','read a; printf $a$a'],'OpenStdin':true");
    swarm.post("n1", "/containers/" + id + "/start", "");
    // The key and its digest are the example of RFC 6455.
    try (var attached =
        new Raw(
            "GET /containers/" + id + "/attach/ws?stream=1",
            "Connection: Upgrade",
            "Upgrade: websocket",
            "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==")) {
      assertTrue(attached.head().contains("s3pPLMBiTxaQ9kYGzzhZRbK+xOo="));

      attached.socket.getOutputStream().write(HexFormat.of().parseHex("818200000000780a"));

      assertEquals("82027878880203e8", HexFormat.of().formatHex(attached.in.readAllBytes()));
    }
  }

  @Test
  void logsKeepAnOpenLineAndTheirAttributes() {
    String id =
        create(
            "detailed",
            ",'Cmd':['printf','end'],'Labels':{'team':'a"
                + " b'},'HostConfig':{'LogConfig':{'Config':{'labels':'team','tag':'{{.Name}}'}}}");
    swarm.post("n1", "/containers/" + id + "/start", "");
    swarm.post("n1", "/containers/" + id + "/wait", "");
    String logs = "/containers/" + id + "/logs?stdout=1";

    assertEquals(
        "tag=detailed,team=a+b end", swarm.get("n1", logs + "&details=1").body().substring(8));
    assertEquals("", swarm.get("n1", logs + "&until=1").body());
    assertEquals(500, swarm.get("n1", logs + "&since=noon").statusCode());
    String attach = "/containers/" + id + "/attach?logs=1&stdout=1&timestamps=1&tail=0";
    assertEquals("end", swarm.post("n1", attach, "").body().substring(8));
  }

  @Test
  void firstFieldWithAWrongTypeIsReported() {
    String body = "{'Image':'alpine','HostConfig':{'Memory':'1g','Binds':1}}".replace('\'', '"');

    assertEquals(
        "json: cannot unmarshal string into Go struct field HostConfig.HostConfig.Memory of type"
            + " int64",
        object(swarm.post("n1", "/containers/create", body)).get("message"));
  }

  @Test
  void severalNetworksAtCreateNeedApi144() {
    String body =
        "{'Image':'alpine','NetworkingConfig':{'EndpointsConfig':{'a':{},'b':{}}}}"
            .replace('\'', '"');

    assertEquals(400, swarm.post("n1", "/v1.43/containers/create", body).statusCode());
    String id = (String) object(swarm.post("n1", "/v1.44/containers/create", body)).get("Id");
    assertEquals(
        List.of(id.substring(0, 12)),
        at(
            object(swarm.get("n1", "/v1.44/containers/" + id + "/json")),
            "NetworkSettings",
            "Networks",
            "a",
            "Aliases"));
  }

  private Object userOf(String container, String exec) {
    Object id = object(swarm.post("n1", "/containers/" + container + "/exec", exec)).get("Id");
    return at(object(swarm.get("n1", "/exec/" + id + "/json")), "ProcessConfig", "user");
  }

  @Test
  void bodyFieldsAreMatchedIgnoringCase() {
    String id = create("small", "");
    assertEquals(201, swarm.post("n1", "/networks/create", "{\"name\":\"lower\"}").statusCode());

    String body = "{\"container\":\"" + id + "\"}";
    HttpResponse<String> connected = swarm.post("n1", "/networks/lower/connect", body);

    assertEquals(200, connected.statusCode(), connected.body());
  }

  @Test
  void pullStreamsProgressAndEndsWithItsStatus() {
    HttpResponse<String> pulled = pull("redis");
    String[] lines = pulled.body().split("\r\n", -1);

    assertEquals("application/json", pulled.headers().firstValue("Content-Type").orElseThrow());
    assertEquals("Pulling from library/redis", at(Json.parse(lines[0]), "status"));
    assertEquals(
        "Status: Downloaded newer image for redis:latest",
        at(Json.parse(lines[lines.length - 2]), "status"));
    Map<?, ?> image = object(swarm.get("n1", "/images/redis:latest/json"));
    assertEquals(List.of("redis:latest"), image.get("RepoTags"));
    assertTrue(
        pulled
            .body()
            .contains(((List<?>) image.get("RepoDigests")).getFirst().toString().split("@", 2)[1]),
        pulled.body());
  }

  @Test
  void registryDigestIsTheDigestOfTheStoredImage() {
    Map<?, ?> known = object(swarm.get("n1", "/distribution/docker.io/library/alpine:latest/json"));
    Map<?, ?> image = object(swarm.get("n1", "/images/alpine/json"));

    assertEquals(List.of("alpine@" + at(known, "Descriptor", "digest")), image.get("RepoDigests"));
  }

  @Test
  void waitSendsItsHeadersBeforeTheContainerStarts() throws IOException {
    String id = create("waited", ",'Cmd':['sh','-c','exit 5']");
    try (var wait = new Raw("POST /containers/" + id + "/wait?condition=next-exit")) {
      assertTrue(wait.head().startsWith("HTTP/1.1 200 OK"));

      assertEquals(204, swarm.post("n1", "/containers/" + id + "/start", "").statusCode());

      assertTrue(wait.until("StatusCode").contains("\"StatusCode\":5"));
    }
    assertEquals(304, swarm.post("n1", "/containers/" + id + "/stop", "").statusCode());
  }

  @Test
  void attachedClientKeepsReadingAfterItClosesItsOutput() throws IOException {
    String id = create("attached", ",'Cmd':['sh','-c','echo one; sleep 1; echo two']");
    try (var attached =
        new Raw(
            "POST /v1.42/containers/" + id + "/attach?stream=1&stdout=1&stderr=1",
            "Connection: Upgrade",
            "Upgrade: tcp")) {
      String head = attached.head();
      assertTrue(head.startsWith("HTTP/1.1 101 UPGRADED"), head);
      assertTrue(head.contains("application/vnd.docker.multiplexed-stream"), head);
      attached.closeOutput();

      swarm.post("n1", "/containers/" + id + "/start", "");

      assertEquals(
          "\1\0\0\0\0\0\0\4one\n\1\0\0\0\0\0\0\4two\n", attached.rest(), "frames of both lines");
    }
    String filter = "%7B%22container%22:%5B%22" + id + "%22%5D%7D";
    try (var events = new Raw("GET /events?since=1&filters=" + filter)) {
      assertTrue(events.until("\"start\"").contains("\"Action\":\"attach\""));
    }
  }

  @Test
  void containerWithAnOpenInputReadsWhatAnAttachedClientSends() throws IOException {
    String id = create("typed", ",'Cmd':['sh'],'OpenStdin':true");
    try (var attached =
        new Raw(
            "POST /containers/" + id + "/attach?stream=1&stdin=1&stdout=1&stderr=1",
            "Connection: Upgrade",
            "Upgrade: tcp")) {
      assertTrue(attached.head().startsWith("HTTP/1.1 101 UPGRADED"));
      swarm.post("n1", "/containers/" + id + "/start", "");

      attached.send("echo one\nexit 4\n");

      assertEquals("\1\0\0\0\0\0\0\4one\n", attached.rest());
    }
    Map<?, ?> state =
        (Map<?, ?>) object(swarm.get("n1", "/containers/" + id + "/json")).get("State");
    assertEquals(4L, state.get("ExitCode"));
  }

  @Test
  void scriptReadsItsInputToTheEndAndContinues() throws IOException {
    String id =
        create(
            "filtered",
            ",'Cmd':['sh','-c','read a; echo 1 $a; cat; echo"
                + " bye'],'OpenStdin':true,'StdinOnce':true");
    try (var attached =
        new Raw(
            "POST /containers/" + id + "/attach?stream=1&stdin=1&stdout=1&stderr=1",
            "Connection: Upgrade",
            "Upgrade: tcp")) {
      attached.head();
      swarm.post("n1", "/containers/" + id + "/start", "");

      attached.send("one\ntwo\n");
      attached.closeOutput();

      assertEquals(
          "\1\0\0\0\0\0\0\0061 one\n\1\0\0\0\0\0\0\4two\n\1\0\0\0\0\0\0\4bye\n", attached.rest());
    }
  }

  @Test
  void execReadsClientInputAndReportsItsExitCode() throws IOException {
    String id = create("entered", ",'Cmd':['sleep','1d']");
    swarm.post("n1", "/containers/" + id + "/start", "");
    String command =
        "{'AttachStdin':true,'AttachStdout':true,'AttachStderr':true,'Cmd':['sh']}"
            .replace('\'', '"');
    var made = object(swarm.post("n1", "/containers/" + id + "/exec", command));
    String exec = "/exec/" + made.get("Id");

    try (var started = new Raw("POST " + exec + "/start", "Connection: Upgrade", "Upgrade: tcp")) {
      assertTrue(started.head().startsWith("HTTP/1.1 101 UPGRADED"));
      started.send("echo gr\u00fcn\nnosuch\nexit 3\n");
      started.closeOutput();

      assertEquals(
          "\1\0\0\0\0\0\0\6gr\u00fcn\n\2\0\0\0\0\0\0\26sh: nosuch: not found\n", started.rest());
    }

    Map<?, ?> ended = object(swarm.get("n1", exec + "/json"));
    assertEquals(3L, ended.get("ExitCode"));
    assertEquals(false, ended.get("Running"));
    assertEquals(409, swarm.post("n1", exec + "/start", "{\"Detach\":true}").statusCode());
    // dockerd has sent the status of an attached start before it looks at the exec.
    assertTrue(swarm.post("n1", exec + "/start", "{}").body().contains("has already run"));
  }

  @Test
  void followedLogsEndWithTheirContainer() {
    String id = create("followed", ",'Tty':true,'Cmd':['sh','-c','echo one; sleep 1; echo two']");
    swarm.post("n1", "/containers/" + id + "/start", "");

    HttpResponse<String> logs = swarm.get("n1", "/containers/" + id + "/logs?follow=1&stdout=1");

    assertEquals("one\r\ntwo\r\n", logs.body());
  }

  @Test
  void inspectReturnsTheRequestedSettings() {
    String id =
        create(
            "requested",
            ",'Env':['A=b'],'Labels':{'x':'y'},'ExposedPorts':{'80/tcp':{}},'HostConfig':"
                + "{'PortBindings':{'80/tcp':[{'HostPort':'8070'}]},'Binds':['data:/data'],"
                + "'Memory':67108864,'RestartPolicy':{'Name':'on-failure','MaximumRetryCount':2}}");
    swarm.post("n1", "/containers/" + id + "/start", "");

    Map<?, ?> shown = object(swarm.get("n1", "/containers/requested/json"));

    assertEquals(
        List.of("A=b", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"),
        at(shown, "Config", "Env"));
    assertEquals(Map.of("x", "y"), at(shown, "Config", "Labels"));
    assertEquals("on-failure", at(shown, "HostConfig", "RestartPolicy", "Name"));
    assertEquals(67108864L, at(shown, "HostConfig", "Memory"));
    assertEquals(List.of("data:/data"), at(shown, "HostConfig", "Binds"));
    assertEquals("172.17.0.2", at(shown, "NetworkSettings", "IPAddress"));
    List<?> ports = (List<?>) at(shown, "NetworkSettings", "Ports", "80/tcp");
    assertEquals("8070", at(ports.getFirst(), "HostPort"));
    assertTrue(swarm.get("n1", "/volumes").body().contains("\"Name\":\"data\""));
    assertEquals(204, swarm.delete("n1", "/containers/requested?force=1").statusCode());
  }

  @Test
  void nameFiltersAreRegularExpressions() {
    create("find-me", ",'Labels':{'k':'v'}");

    assertEquals(1, found("{\"name\":[\"^/find-me$\"]}"));
    assertEquals(1, found("{\"label\":[\"k=v\"],\"status\":[\"created\"]}"));
    assertEquals(0, found("{\"name\":[\"^find$\"]}"));
    assertEquals(0, found("{\"is-task\":[\"true\"]}"));
  }

  private int found(String filters) {
    String encoded = java.net.URLEncoder.encode(filters, StandardCharsets.UTF_8);
    return ((List<?>)
            Json.parse(swarm.get("n1", "/containers/json?all=1&filters=" + encoded).body()))
        .size();
  }

  @Test
  void unsupportedRequestIsReportedAsNotSimulated() {
    create("limits", "");

    for (String path : List.of("/build?remote=context.tar", "/plugins/pull")) {
      HttpResponse<String> rejected = swarm.post("n1", path, "{}");
      assertEquals(501, rejected.statusCode(), path);
      assertTrue(rejected.body().startsWith("{\"message\":\"swarmsim cannot "), rejected.body());
    }
    assertEquals(400, swarm.get("n1", "/containers/limits/attach/ws").statusCode());
  }

  @Test
  void unreachableRegistryGivesNoPullAndNoDigest() {
    try (var alone = ServedSwarm.swarm(1, 0, 0, 100)) {
      assertEquals(200, alone.step("{registry: down, on: m1}").statusCode());

      HttpResponse<String> pulled = alone.post("m1", "/images/create?fromImage=redis&tag=7", "");

      assertEquals(500, pulled.statusCode(), pulled.body());
      assertTrue(pulled.body().contains("registry-1.docker.io"), pulled.body());
      assertEquals(500, alone.get("m1", "/distribution/redis:7/json").statusCode());
    }
  }

  @Test
  void clusterSettingsNeedNoName() {
    Object version = at(object(swarm.get("m1", "/swarm")), "Version", "Index");

    HttpResponse<String> other =
        swarm.post("m1", "/swarm/update?version=" + version, "{\"Name\":\"mine\"}");
    HttpResponse<String> unnamed =
        swarm.post(
            "m1",
            "/swarm/update?version=" + version,
            "{\"Orchestration\":{\"TaskHistoryRetentionLimit\":3}}");

    assertEquals("swarm spec must be named \"default\"", object(other).get("message"));
    assertEquals(200, unnamed.statusCode(), unnamed.body());
    assertEquals("default", at(object(swarm.get("m1", "/swarm")), "Spec", "Name"));
  }

  @Test
  void statisticsStreamEachSecondUntilTheClientDisconnects() throws IOException {
    String id = create("figures", "");
    swarm.post("n1", "/containers/" + id + "/start", "");

    try (var stats = new Raw("GET /containers/" + id + "/stats?stream=1")) {
      assertTrue(stats.until("\"id\"").contains("\"memory_stats\""));
      assertTrue(stats.until("\"id\"").contains("\"cpu_stats\""));
    }
    CompletableFuture<HttpResponse<String>> once =
        swarm.later("n1", "/containers/" + id + "/stats?stream=0");
    assertEquals(200, once.join().statusCode());
    swarm.delete("n1", "/containers/" + id + "?force=1");
  }

  /** One connection, byte for byte. */
  private final class Raw implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    Raw(String request, String... headers) throws IOException {
      socket = new Socket(swarm.address("n1").getAddress(), swarm.address("n1").getPort());
      socket.setSoTimeout(HangGuard.MILLIS);
      in = socket.getInputStream();
      String more = headers.length == 0 ? "" : String.join("\r\n", headers) + "\r\n";
      socket
          .getOutputStream()
          .write(
              (request + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n" + more + "\r\n")
                  .getBytes(StandardCharsets.UTF_8));
    }

    String head() throws IOException {
      return until("\r\n\r\n");
    }

    String until(String mark) throws IOException {
      var text = new StringBuilder();
      for (int next = in.read(); next >= 0; next = in.read()) {
        text.append((char) next);
        if (text.toString().endsWith(mark)) {
          return mark.startsWith("\r") ? text.toString() : text + line();
        }
      }
      throw new IOException("the response ended before \"" + mark + "\": " + text);
    }

    private String line() throws IOException {
      var text = new StringBuilder();
      for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
        text.append((char) next);
      }
      return text.toString();
    }

    void send(String text) throws IOException {
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    void closeOutput() throws IOException {
      socket.shutdownOutput();
    }

    String rest() throws IOException {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
