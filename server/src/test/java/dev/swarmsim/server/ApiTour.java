package dev.swarmsim.server;

import dev.swarmsim.simulator.base.text.json.Json;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Calls each operation of a served swarm at least once, also with invalid requests, and records the
 * responses.
 */
final class ApiTour implements AutoCloseable {

  private static final String RICH =
      """
      {"Name":"rich","Labels":{"team":"a"},
       "TaskTemplate":{
        "ContainerSpec":{"Image":"nginx:1.27","Labels":{"in":"container"},"Command":["nginx"],
         "Args":["-g","daemon off;"],"Hostname":"{{.Node.Hostname}}","Env":["A=1","B=2"],
         "Dir":"/srv","User":"www","Groups":["adm"],"TTY":false,"OpenStdin":false,
         "ReadOnly":true,"Init":true,"StopSignal":"SIGQUIT","StopGracePeriod":2000000000,
         "Mounts":[{"Type":"volume","Source":"data","Target":"/data","ReadOnly":false,
           "VolumeOptions":{"NoCopy":true,"Labels":{"l":"1"},
             "DriverConfig":{"Name":"local","Options":{"type":"tmpfs","device":"tmpfs"}}}},
           {"Type":"tmpfs","Target":"/tmp","TmpfsOptions":{"SizeBytes":1048576,"Mode":511}},
           {"Type":"bind","Source":"/etc","Target":"/host","ReadOnly":true,
             "BindOptions":{"Propagation":"rprivate"}}],
         "HealthCheck":{"Test":["CMD","true"],"Interval":1000000000,"Timeout":1000000000,
           "Retries":3,"StartPeriod":1000000000},
         "Hosts":["10.1.1.1 there"],
         "DNSConfig":{"Nameservers":["9.9.9.9"],"Search":["lan"],"Options":["ndots:1"]},
         "Secrets":[{"SecretID":"SECRET","SecretName":"key",
           "File":{"Name":"key","UID":"0","GID":"0","Mode":292}}],
         "Configs":[{"ConfigID":"CONFIG","ConfigName":"conf",
           "File":{"Name":"/conf","UID":"0","GID":"0","Mode":292}}],
         "Isolation":"default","Sysctls":{"net.core.somaxconn":"64"},
         "CapabilityAdd":["CAP_NET_RAW"],"CapabilityDrop":["CAP_CHOWN"],
         "Ulimits":[{"Name":"nofile","Soft":64,"Hard":128}],
         "Privileges":{"NoNewPrivileges":true}},
        "Resources":{"Limits":{"NanoCPUs":500000000,"MemoryBytes":67108864,"Pids":64},
          "Reservations":{"NanoCPUs":100000000,"MemoryBytes":33554432}},
        "RestartPolicy":{"Condition":"any","Delay":1000000000,"MaxAttempts":9,"Window":5000000000},
        "Placement":{"Constraints":["node.platform.os==linux"],"MaxReplicas":3,
          "Preferences":[{"Spread":{"SpreadDescriptor":"node.labels.zone"}}],
          "Platforms":[{"Architecture":"amd64","OS":"linux"}]},
        "Networks":[{"Target":"NETWORK","Aliases":["r"],"DriverOpts":{"k":"v"}}],
        "LogDriver":{"Name":"json-file","Options":{"max-size":"1m"}},"ForceUpdate":1},
       "Mode":{"Replicated":{"Replicas":2}},
       "UpdateConfig":{"Parallelism":1,"Delay":1000000000,"FailureAction":"rollback",
         "Monitor":1000000000,"MaxFailureRatio":0.1,"Order":"start-first"},
       "RollbackConfig":{"Parallelism":1,"Delay":0,"FailureAction":"continue",
         "Monitor":1000000000,"MaxFailureRatio":0,"Order":"stop-first"},
       "EndpointSpec":{"Mode":"vip","Ports":[{"Name":"web","Protocol":"tcp","TargetPort":80,
         "PublishedPort":8080,"PublishMode":"ingress"},
         {"Protocol":"udp","TargetPort":53,"PublishedPort":5353,"PublishMode":"host"}]}}
      """;

  private final ServedSwarm swarm;
  private final List<Exchange> exchanges = new ArrayList<>();

  /** A request and its response. */
  record Exchange(String method, String path, int status, String type, String body) {}

  private ApiTour(ServedSwarm swarm) {
    this.swarm = swarm;
  }

  /** Calls all operations, and returns the exchanges in order. */
  static List<Exchange> exchanges() {
    return exchanges(ServedSwarm.swarm(3, 2, 2, 0).inLockstep());
  }

  /** Runs the tour on this swarm, and closes it. */
  static List<Exchange> exchanges(ServedSwarm swarm) {
    try (var tour = new ApiTour(swarm)) {
      tour.system();
      tour.joining();
      tour.stores();
      tour.service();
      tour.kinds();
      new ContainerTour(tour).walk();
      tour.nodes();
      tour.swarmItself();
      return tour.exchanges;
    }
  }

  private void system() {
    for (String node : List.of("m1", "w1", "n1")) {
      ask("HEAD", node, "/_ping", "");
      get(node, "/_ping");
      get(node, "/version");
      get(node, "/info");
      get(node, "/system/df");
      get(node, "/networks");
      get(node, "/images/json");
      get(node, "/volumes");
      get(node, "/plugins");
      get(node, "/containers/json?all=true");
      for (String kind : List.of("nodes", "services", "tasks", "secrets", "configs", "swarm")) {
        get(node, "/" + kind);
      }
    }
    get("m1", "/volumes/nosuch");
    get("m1", "/images/nosuch:1/json");
    get("m1", "/plugins/nosuch/json");
    get("m1", "/distribution/nginx:1.27/json");
    get("m1", "/events?since=1&until=2");
    get("m1", "/nodes?filters=nonsense");
    for (String kind : List.of("nodes", "services", "tasks", "secrets", "configs", "networks")) {
      get("m1", "/" + kind + "/nosuch");
      get("m1", "/" + kind + "?filters=" + encoded("{\"nosuch\":[\"x\"]}"));
    }
    for (String kind : List.of("nodes", "services", "secrets", "configs", "networks")) {
      ask("DELETE", "m1", "/" + kind + "/nosuch", "");
      ask("DELETE", "w1", "/" + kind + "/nosuch", "");
    }
    for (String kind : List.of("nodes", "services", "secrets", "configs")) {
      post("m1", "/" + kind + "/nosuch/update?version=1", "{}");
      post("w1", "/" + kind + "/nosuch/update?version=1", "{}");
      post("m1", "/" + kind + "/nosuch/update", "{}");
    }
  }

  private void joining() {
    post("n1", "/swarm/leave", "");
    post("n1", "/swarm/init", "{\"ListenAddr\":\"nonsense");
    post("n1", "/swarm/init", "{\"ListenAddr\":\"0.0.0.0:2377\"}");
    post("n1", "/swarm/init", "{\"ListenAddr\":\"0.0.0.0:2377\"}");
    Map<?, ?> tokens = (Map<?, ?>) object(get("n1", "/swarm")).get("JoinTokens");
    String join = "{\"RemoteAddrs\":[\"n1:2377\"],\"JoinToken\":\"%s\"}";
    post("n2", "/swarm/join", join.formatted("SWMTKN-1-bad"));
    post("n2", "/swarm/join", join.formatted(tokens.get("Worker")));
    post("n2", "/swarm/join", join.formatted(tokens.get("Worker")));
    post("n2", "/swarm/leave?force=1", "");
  }

  private void stores() {
    post("m1", "/networks/create", "{\"Name\":\"back\",\"Driver\":\"overlay\"}");
    post("m1", "/networks/create", "{\"Name\":\"back\",\"Driver\":\"overlay\"}");
    post("w1", "/networks/create", "{\"Name\":\"back\",\"Driver\":\"overlay\"}");
    post("w1", "/networks/create", "{\"Name\":\"here\",\"Driver\":\"bridge\"}");
    swarm.pass(2);
    get("m1", "/networks/back");
    get("m1", "/networks/back?verbose=true");
    for (String kind : List.of("secrets", "configs")) {
      String spec = "{\"Name\":\"NAME\",\"Labels\":{\"a\":\"b\"},\"Data\":\"aGVsbG8=\"}";
      String name = kind.equals("secrets") ? "key" : "conf";
      post("m2", "/" + kind + "/create", spec.replace("NAME", name));
      post("m2", "/" + kind + "/create", spec.replace("NAME", name));
      post("m2", "/" + kind + "/create", spec.replace("NAME", "spare"));
      post("w1", "/" + kind + "/create", spec.replace("NAME", "refused"));
      get("m1", "/" + kind);
      Map<?, ?> made = object(get("m1", "/" + kind + "/spare"));
      String relabelled = spec.replace("NAME", "spare").replace("\"b\"", "\"c\"");
      post("m1", update(kind, made), relabelled);
      post("m1", update(kind, made), relabelled);
      ask("DELETE", "m1", "/" + kind + "/spare", "");
    }
  }

  private void service() {
    post("m1", "/services/create", "{\"Name\":\"none\"}");
    post("w1", "/services/create", RICH);
    post("m1", "/services/create", RICH.replace("nginx:1.27", ""));
    ask("DELETE", "w1", "/networks/here", "");
    String spec =
        RICH.replace("SECRET", id("/secrets/key"))
            .replace("CONFIG", id("/configs/conf"))
            .replace("NETWORK", networkId());
    post("m1", "/services/create", spec);
    post("m1", "/services/create", spec);
    swarm.pass(20);
    looks();
    Map<?, ?> before = object(get("m1", "/services/rich"));
    String changed = spec.replace("nginx:1.27", "nginx:1.28");
    post("m1", update("services", before), changed);
    post("m1", update("services", before), changed);
    swarm.pass(3);
    looks();
    swarm.pass(60);
    Map<?, ?> after = object(get("m1", "/services/rich"));
    post("m1", update("services", after) + "&rollback=previous", changed);
    swarm.pass(60);
    looks();
    ask("DELETE", "m1", "/networks/back", "");
    ask("DELETE", "m1", "/secrets/key", "");
    ask("DELETE", "m1", "/configs/conf", "");
    containers();
    get("m1", "/services/rich/logs?stdout=1&tail=5");
    get("m1", "/services/nosuch/logs?stdout=1");
    get("m1", "/tasks/nosuch/logs?stdout=1");
    get("m1", "/tasks/" + firstId("/tasks") + "/logs?stdout=1&tail=5");
    get("m1", pastEvents());
  }

  /** Calls the read operations on a swarm in use. */
  private void looks() {
    get("m1", "/services?status=true");
    get("m2", "/services/rich?insertDefaults=true");
    get("m1", "/tasks");
    get("m1", "/tasks/" + firstId("/tasks"));
    get("m1", "/networks");
    get("w1", "/networks");
    get("m1", "/networks/back?verbose=true");
    get("w1", "/containers/json?all=true");
    get("w1", "/system/df");
    get("w1", "/images/json");
    get("w1", "/info");
  }

  private void containers() {
    get("w1", "/containers/nosuch/json");
    get("w1", "/containers/nosuch/logs?stdout=1");
    post("w1", "/containers/nosuch/kill", "");
    post("w1", "/containers/nosuch/stop", "");
    for (String node : List.of("m1", "m2", "m3", "w1", "w2")) {
      // Any of them may have the service's task, and with it a volume.
      get(node, "/volumes");
      get(node, "/system/df");
      for (Map<?, ?> container : list(get(node, "/containers/json"))) {
        String path = "/containers/" + container.get("Id");
        get(node, path + "/json");
        get(node, path + "/logs?stdout=1&tail=5");
        post(node, path + (node.startsWith("m") ? "/kill" : "/stop"), "");
      }
    }
    swarm.pass(4);
    looks();
  }

  /** The other modes of services. */
  private void kinds() {
    String plain =
        "{\"Name\":\"%s\",\"TaskTemplate\":{\"ContainerSpec\":{\"Image\":\"nginx\"}},\"Mode\":%s}";
    post("m1", "/services/create", plain.formatted("all", "{\"Global\":{}}"));
    post("m1", "/services/create", plain.formatted("jobs", "{\"ReplicatedJob\":{}}"));
    post("m1", "/services/create", plain.formatted("job", "{\"GlobalJob\":{}}"));
    swarm.pass(10);
    get("m1", "/services?status=true");
    get("m1", "/tasks");
    ask("DELETE", "m1", "/services/all", "");
    ask("DELETE", "w1", "/services/all", "");
    post("m1", "/networks/prune", "");
    get("m3", pastEvents());
  }

  private void nodes() {
    Map<?, ?> node = object(get("m1", "/nodes/" + firstId("/nodes")));
    String spec =
        "{\"Name\":\"\",\"Labels\":{\"zone\":\"a\"},\"Role\":\"ROLE\",\"Availability\":\"drain\"}"
            .replace("ROLE", String.valueOf(((Map<?, ?>) node.get("Spec")).get("Role")));
    post("m1", update("nodes", node), spec);
    post("m1", update("nodes", node), spec);
    get("m1", "/nodes");
    swarm.step("{crash: w2}");
    swarm.pass(40);
    get("m1", "/nodes");
    get("m1", "/tasks");
    for (Map<?, ?> listed : list(get("m1", "/nodes"))) {
      Map<?, ?> description = (Map<?, ?>) listed.get("Description");
      if (List.of("w1", "w2").contains(description.get("Hostname"))) {
        ask("DELETE", "m1", "/nodes/" + listed.get("ID"), "");
      }
    }
    get("m1", "/tasks");
  }

  private void swarmItself() {
    Map<?, ?> cluster = object(get("m1", "/swarm"));
    String spec =
        "{\"Name\":\"default\",\"Labels\":{\"a\":\"b\"},\"EncryptionConfig\":{\"AutoLockManagers\":true}}";
    post("m1", "/swarm/update?version=" + version(cluster), spec);
    post("m1", "/swarm/update?version=" + version(cluster), spec);
    post("w1", "/swarm/update?version=1", spec);
    post("m1", "/swarm/update?version=1", "nonsense");
    get("m1", "/swarm");
    get("m1", "/swarm/unlockkey");
    get("w1", "/swarm/unlockkey");
    post("m1", "/swarm/unlock", "{\"UnlockKey\":\"SWMKEY-1-x\"}");
    // m3 must have stored the unlock key before it restarts.
    swarm.pass(2);
    swarm.step("{kill: m3}");
    swarm.pass(2);
    swarm.step("{restart: m3}");
    swarm.pass(2);
    post("m3", "/swarm/unlock", "{\"UnlockKey\":\"SWMKEY-1-x\"}");
    get("m3", "/nodes");
    Object key = object(get("m1", "/swarm/unlockkey")).get("UnlockKey");
    post("m3", "/swarm/unlock", "{\"UnlockKey\":\"%s\"}".formatted(key));
    post("w1", "/swarm/leave", "");
    post("m1", "/swarm/leave", "");
    swarm.step("{crash: m2}");
    swarm.step("{crash: m3}");
    swarm.pass(60);
    for (String kind : List.of("nodes", "services", "tasks", "secrets", "configs", "swarm")) {
      get("m1", "/" + kind);
    }
    get("m1", "/info");
    get("m1", "/networks");
  }

  HttpResponse<String> get(String node, String path) {
    return ask("GET", node, path, "");
  }

  HttpResponse<String> post(String node, String path, String body) {
    return ask("POST", node, path, body);
  }

  HttpResponse<String> ask(String method, String node, String path, String body) {
    HttpResponse<String> response = swarm.ask(method, node, path, body);
    String type = response.headers().firstValue("Content-Type").orElse("");
    exchanges.add(
        new Exchange(
            method, path.split("\\?", 2)[0], response.statusCode(), type, response.body()));
    return response;
  }

  private static String update(String kind, Map<?, ?> object) {
    return "/%s/%s/update?version=%s".formatted(kind, object.get("ID"), version(object));
  }

  private static Object version(Map<?, ?> object) {
    return ((Map<?, ?>) object.get("Version")).get("Index");
  }

  private String id(String path) {
    return String.valueOf(object(get("m1", path)).get("ID"));
  }

  private String networkId() {
    return String.valueOf(object(get("m1", "/networks/back")).get("Id"));
  }

  /** Returns the path for the events so far. */
  String pastEvents() {
    return "/events?since=0&until=" + swarm.epochSeconds();
  }

  /** Lets virtual time pass. */
  void pass(long seconds) {
    swarm.pass(seconds);
  }

  private String firstId(String path) {
    return String.valueOf(list(get("m1", path)).getFirst().get("ID"));
  }

  static Map<?, ?> object(HttpResponse<String> response) {
    return (Map<?, ?>) Json.parse(response.body());
  }

  private static List<Map<?, ?>> list(HttpResponse<String> response) {
    return ((List<?>) Json.parse(response.body()))
        .stream().<Map<?, ?>>map(object -> (Map<?, ?>) object).toList();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    swarm.close();
  }
}
