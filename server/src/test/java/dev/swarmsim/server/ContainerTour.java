package dev.swarmsim.server;

import dev.swarmsim.server.api.EngineApi;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The part of the tour for standalone containers, images and volumes. */
final class ContainerTour {
  private static final String NODE = "w1";
  private static final String OWN =
      """
      {"Image":"busybox:1","Cmd":["sleep","100000"],"Env":["A=1"],"Labels":{"a":"b"},
       "Hostname":"own","ExposedPorts":{"80/tcp":{}},
       "HostConfig":{"Binds":["vol:/data"],"Memory":67108864,"RestartPolicy":{"Name":"always"},
         "PortBindings":{"80/tcp":[{"HostPort":"8099"}]}}}
      """;

  private final ApiTour tour;

  ContainerTour(ApiTour tour) {
    this.tour = tour;
  }

  void walk() {
    images();
    volumes();
    create();
    look();
    exec();
    change();
    remove();
    EngineApi.unsimulatedOperations().forEach(this::assertRejected);
  }

  private void images() {
    post("/images/create?fromImage=busybox&tag=1");
    post("/images/create?fromImage=Not%20A%20Name");
    get("/images/json");
    get("/images/busybox:1/json");
    get("/images/busybox:1/history");
    get("/images/nosuch:1/json");
    get("/images/nosuch:1/history");
    get("/images/search?term=busybox&limit=5");
    get("/images/search?term=BAD%20IMAGE");
    post("/images/busybox:1/tag?repo=other&tag=2");
    post("/images/nosuch:1/tag?repo=other&tag=2");
    delete("/images/other:2");
    delete("/images/nosuch:1");
    get("/distribution/busybox:1/json");
    get("/distribution/BAD%20IMAGE/json");
    post("/images/prune?filters=%7B%22dangling%22%3A%5B%22true%22%5D%7D");
    post("/build/prune");
    content();
  }

  private void content() {
    String context =
        new String(
            FileContent.bytes(
                Tar.write(new TreeMap<>(Map.of("/Dockerfile", "FROM busybox:1\nCOPY . /")))),
            StandardCharsets.UTF_8);
    send("POST", "/build?t=registry.test/built", context);
    post("/build");
    post("/images/registry.test/built/push");
    post("/images/BAD%20IMAGE/push");
    send("POST", "/auth", "{\"username\":\"a\",\"password\":\"b\"}");
    send("POST", "/auth", "{\"serveraddress\":\"localhost:1\"}");
    send("POST", "/containers/create?name=files", "{\"Image\":\"busybox:1\"}");
    for (String container : List.of("files", "nosuch")) {
      send("PUT", "/containers/" + container + "/archive?path=/tmp", context);
      send("HEAD", "/containers/" + container + "/archive?path=/tmp", "");
      get("/containers/" + container + "/archive?path=/tmp");
      get("/containers/" + container + "/export");
      post("/commit?repo=committed&container=" + container);
    }
    delete("/containers/files");
    get("/images/get?names=committed");
    get("/images/committed/get");
    get("/images/nosuch/get");
    send("POST", "/images/load", context);
    send("POST", "/images/load", "no archive");
  }

  private void volumes() {
    tour.post(NODE, "/volumes/create", "{\"Name\":\"vol\",\"Labels\":{\"a\":\"b\"}}");
    tour.post(NODE, "/volumes/create", "{\"Name\":\"unused\"}");
    tour.post(NODE, "/volumes/create", "{\"Name\":\"/\"}");
    tour.post(NODE, "/volumes/create", "nonsense");
    get("/volumes");
    get("/volumes/vol");
    get("/volumes/nosuch");
  }

  private void create() {
    tour.post(NODE, "/containers/create?name=own", "{\"Image\":\"\"}");
    tour.post(NODE, "/containers/create?name=own", OWN);
    tour.post(NODE, "/containers/create?name=own", OWN);
    tour.post(NODE, "/containers/create?name=lost", OWN.replace("busybox:1", "nosuch:9"));
    get("/containers/own/changes");
    get("/containers/own/json");
    post("/containers/own/start");
    post("/containers/own/start");
    tour.pass(3);
  }

  private void look() {
    get("/containers/json?all=true&size=true");
    get("/containers/own/json");
    get("/containers/own/top");
    get("/containers/own/stats?stream=false&one-shot=true");
    get("/containers/own/changes");
    get("/containers/own/logs?stdout=1");
    get("/containers/own/logs");
    post("/containers/own/attach?logs=1&stdout=1");
    post("/containers/own/resize?h=40&w=80");
    get("/system/df");
    get("/info");
    for (String view : List.of("json", "top", "stats?stream=false", "changes", "logs?stdout=1")) {
      get("/containers/nosuch/" + view);
    }
  }

  private void exec() {
    String command =
        "{\"AttachStdout\":true,\"AttachStderr\":true,\"Cmd\":[\"sh\",\"-c\",\"exit 3\"]}";
    var made = ApiTour.object(tour.post(NODE, "/containers/own/exec", command));
    String path = "/exec/" + made.get("Id");
    get(path + "/json");
    post(path + "/resize?h=40&w=80");
    post(path + "/resize?h=high");
    tour.post(NODE, path + "/start", "{\"Detach\":false,\"Tty\":false}");
    tour.post(NODE, path + "/start", "{\"Detach\":true}");
    get(path + "/json");
    tour.post(NODE, "/containers/own/exec", "{\"Cmd\":[]}");
    tour.post(NODE, "/containers/nosuch/exec", command);
    get("/exec/nosuch/json");
    tour.post(NODE, "/exec/nosuch/start", "{}");
    post("/exec/nosuch/resize?h=40&w=80");
  }

  private void change() {
    post("/containers/own/rename?name=mine");
    tour.post(NODE, "/containers/mine/update", "{\"Memory\":33554432}");
    post("/containers/mine/pause");
    tour.post(NODE, "/containers/mine/exec", "{\"Cmd\":[\"true\"]}");
    post("/containers/mine/pause");
    post("/containers/mine/unpause");
    post("/containers/mine/restart?t=1");
    tour.pass(3);
    network("connect");
    network("disconnect");
    post("/containers/mine/kill?signal=SIGHUP");
    post("/containers/mine/stop?t=1");
    post("/containers/mine/wait");
    get("/containers/mine/json");
    for (String act :
        List.of(
            "start",
            "stop",
            "kill",
            "restart",
            "pause",
            "unpause",
            "rename?name=x",
            "wait",
            "attach?logs=1",
            "resize?h=1&w=1")) {
      post("/containers/nosuch/" + act);
    }
    tour.post(NODE, "/containers/nosuch/update", "{}");
  }

  private void network(String act) {
    tour.post(NODE, "/networks/create", "{\"Name\":\"side\",\"Driver\":\"bridge\"}");
    tour.post(NODE, "/networks/side/" + act, "{\"Container\":\"mine\"}");
    get("/networks/side");
    tour.post(NODE, "/networks/side/" + act, "{\"Container\":\"nosuch\"}");
    tour.post(NODE, "/networks/nosuch/" + act, "{\"Container\":\"mine\"}");
  }

  private void remove() {
    delete("/volumes/vol");
    delete("/containers/nosuch");
    delete("/containers/mine");
    delete("/volumes/vol");
    tour.post(NODE, "/containers/create?name=spare", OWN);
    post("/containers/prune");
    post("/volumes/prune?filters=%7B%22all%22%3A%5B%22true%22%5D%7D");
    delete("/volumes/nosuch");
    get(tour.pastEvents());
  }

  private void assertRejected(String operation) {
    String[] parts = operation.split(" ", 2);
    tour.ask(parts[0], NODE, parts[1].replace("{}", "mine"), "");
  }

  private void get(String path) {
    tour.get(NODE, path);
  }

  private void post(String path) {
    tour.post(NODE, path, "");
  }

  private void delete(String path) {
    tour.ask("DELETE", NODE, path, "");
  }

  private void send(String method, String path, String body) {
    tour.ask(method, NODE, path, body);
  }
}
