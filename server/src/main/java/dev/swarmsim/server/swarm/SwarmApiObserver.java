package dev.swarmsim.server.swarm;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ApiObserver;
import dev.swarmsim.server.observed.EffectLog;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineNetworks;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.ContainerJson;
import dev.swarmsim.simulator.engine.json.NetworkJson;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a swarm's store and its Engines, and names the requests of the Engine API. */
public final class SwarmApiObserver implements ApiObserver {
  /** The kind, the object and the action of a POST or PUT. An image's name may have slashes. */
  private static final Pattern ACTION = Pattern.compile("/([a-z]+?)s?(?:/(.+))?/([a-z]+)");

  private static final Pattern OBJECT = Pattern.compile("/([a-z]+?)s/(.+)");

  /** The kind, and the object unless it is a list. */
  private static final Pattern READ =
      Pattern.compile(
          "/(config|container|image|network|node|secret|service|task|volume)s(?:/(?!json$)(.+?))?(?:/json)?/?");

  private static final Pattern STREAM =
      Pattern.compile("/[a-z]+/.+/(logs|stats|export|archive|get|ws)");
  private static final Pattern NO_WRITE =
      Pattern.compile("/(auth|session|grpc)|/(containers|exec)/.+/(wait|attach|resize)");
  private static final List<ObjectKind<?>> KINDS =
      List.of(
          ObjectKind.NODE,
          ObjectKind.SERVICE,
          ObjectKind.NETWORK,
          ObjectKind.SECRET,
          ObjectKind.CONFIG);

  private final WorldStage stage;
  private final EffectLog effects = new EffectLog();
  private final SwarmEffects listener = new SwarmEffects(effects);

  /** The volumes that each node had when its Engine last ran. */
  private final Map<String, List<VolumeInfo>> volumes = new TreeMap<>();

  public SwarmApiObserver(WorldStage stage) {
    this.stage = stage;
    SwarmCluster.of(stage.cluster()).watchedBy(listener);
  }

  @Override
  public Optional<ApiCall> describe(HttpRequest request) {
    String path = request.path().replaceFirst("^/v[0-9.]+/", "/");
    Matcher object = OBJECT.matcher(path);
    Matcher action = ACTION.matcher(path);
    if (path.equals("/events")) {
      return Optional.of(ApiCall.watch("events"));
    } else if (request.method().equals("GET")) {
      return read(path);
    } else if (!request.method().matches("POST|PUT|DELETE") || NO_WRITE.matcher(path).matches()) {
      return Optional.empty();
    } else if (request.method().equals("DELETE") && object.matches()) {
      return call("delete", object.group(1), named(object.group(1), object.group(2)));
    } else if (action.matches()) {
      return call(
          action.group(3),
          action.group(1),
          action.group(2) == null ? newName(request) : named(action.group(1), action.group(2)));
    }
    // "/build" and "/commit" remain.
    return call(path.substring(1), "image", "");
  }

  private Optional<ApiCall> read(String path) {
    Matcher read = READ.matcher(path);
    if (path.equals("/info") || path.equals("/swarm")) {
      return call("get", path.substring(1), "");
    } else if (!read.matches() || STREAM.matcher(path).matches()) {
      return Optional.empty();
    } else if (read.group(2) == null) {
      return call("list", read.group(1) + "s", "");
    }
    return call("get", read.group(1), named(read.group(1), read.group(2)));
  }

  private static Optional<ApiCall> call(String verb, String kind, String name) {
    return Optional.of(new ApiCall(verb, new ObjectName(kind, name)));
  }

  private String named(String kind, String nameOrId) {
    // The docker command shortens an id to 12 characters.
    return ids().entrySet().stream()
        .filter(known ->
            nameOrId.length() >= 12
                && known.getKey().startsWith(nameOrId)
                && known.getValue().kind().equals(kind))
        .map(known -> known.getValue().name())
        .findFirst()
        .orElse(nameOrId);
  }

  private static String newName(HttpRequest request) {
    try {
      return request
          .parameter("name")
          .or(() -> request.parameter("fromImage"))
          .orElseGet(() -> JsonView.of(Json.parse(request.body())).text("Name"));
    } catch (JsonException noName) {
      return "";
    }
  }

  /** Knows only containers: for any other kind, the write that creates it again is a change. */
  @Override
  public Optional<String> instanceOf(ApiCall write, HttpRequest request) {
    return standalone()
        .filter(container -> write.object().equals(new ObjectName("container", container.name())))
        .map(container -> container.id() + " " + container.startedAtNanos())
        .findFirst();
  }

  private StoreView store() {
    return ServedStore.of(stage).orElseGet(Store::new);
  }

  private Stream<Engine> engines() {
    return stage.names().stream().flatMap(node -> stage.engine(node).stream());
  }

  private Stream<Container> standalone() {
    return engines().flatMap(engine -> engine.containers().stream()).filter(Container::isOwn);
  }

  private Map<String, ObjectName> ids() {
    var ids = new TreeMap<String, ObjectName>();
    KINDS.forEach(kind -> addIds(kind, ids));
    standalone()
        .forEach(
            container -> ids.put(container.id(), new ObjectName("container", container.name())));
    return ids;
  }

  private <T> void addIds(ObjectKind<T> kind, Map<String, ObjectName> ids) {
    for (T object : store().all(kind)) {
      ids.put(
          kind.id(object),
          new ObjectName(
              kind.noun(),
              object instanceof Node node
                  ? node.getDescription().getHostname()
                  : kind.name(object)));
    }
  }

  @Override
  public List<ObservedObject> objects() {
    StoreView store = store();
    Map<String, ObjectName> ids = ids();
    var all = new ArrayList<ObservedObject>();
    BiConsumer<ObjectName, Object> add =
        (name, json) -> all.add(ObservedObject.of(name, json, ids));
    store
        .cluster()
        .ifPresent(cluster ->
            add.accept(new ObjectName("swarm", ""), ClusterJson.spec(cluster.getSpec())));
    store
        .all(ObjectKind.NODE)
        .forEach(node -> add.accept(ids.get(node.getId()), NodeJson.spec(node.getSpec())));
    store
        .all(ObjectKind.SERVICE)
        .forEach(service -> add.accept(ids.get(service.getId()), service(service, store)));
    store
        .all(ObjectKind.NETWORK)
        .forEach(network ->
            add.accept(
                ids.get(network.getId()),
                only(
                    NetworkJson.of(network),
                    "Driver",
                    "Internal",
                    "Attachable",
                    "Ingress",
                    "Labels")));
    store
        .all(ObjectKind.SECRET)
        .forEach(secret ->
            add.accept(
                ids.get(secret.getId()),
                payload(SecretJson.of(secret), secret.getSpec().getData())));
    store
        .all(ObjectKind.CONFIG)
        .forEach(config ->
            add.accept(
                ids.get(config.getId()),
                payload(ConfigJson.of(config), config.getSpec().getData())));
    standalone()
        .forEach(container ->
            add.accept(
                ids.get(container.id()),
                Map.of(
                    "Image",
                    container.imageName(),
                    "Command",
                    container.command(),
                    "State",
                    container.state(),
                    "Labels",
                    ContainerJson.labels(container))));
    engines()
        .flatMap(engine -> engine.networks().local().stream())
        .filter(network ->
            !network.swarm()
                && !network.name().equals("docker_gwbridge")
                && !EngineNetworks.PREDEFINED.contains(network.name()))
        .forEach(network ->
            add.accept(
                new ObjectName("network", network.name()), Map.of("Driver", network.driver())));
    // Which nodes have a volume of a service depends on where its tasks have run.
    new TreeSet<>(volumes().values()).forEach(volume -> add.accept(volume, Map.of()));
    return all;
  }

  private static Map<String, Object> service(Service service, StoreView store) {
    // The docker command sends the defaults with an update, and counts each --force.
    ServiceSpec.Builder spec = ServiceJson.withDefaults(service.getSpec()).toBuilder();
    spec.getTaskBuilder().setForceUpdate(Math.min(1, spec.getTask().getForceUpdate()));
    var json = new TreeMap<>(ServiceJson.spec(spec.build()));
    json.remove("Name");
    json.put(
        "RunningTasks",
        store.tasksOfService(service.getId()).stream()
            .filter(task ->
                task.getDesiredState() == TaskState.RUNNING
                    && task.getStatus().getState() == TaskState.RUNNING)
            .count());
    return json;
  }

  private static Map<String, Object> payload(Map<String, Object> json, ByteString data) {
    return Map.of(
        "Labels",
        JsonView.of(json).object("Spec").map("Labels"),
        ObservedObject.CONTENT,
        data.toString(StandardCharsets.ISO_8859_1));
  }

  private static Map<String, Object> only(Map<String, Object> json, String... keys) {
    var kept = new TreeMap<>(json);
    kept.keySet().retainAll(List.of(keys));
    return kept;
  }

  @Override
  public boolean isWorking() {
    return store().all(ObjectKind.TASK).stream()
            .anyMatch(task ->
                task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
                    && task.getStatus().getState() != task.getDesiredState())
        || store().all(ObjectKind.SERVICE).stream()
            .map(service -> service.getUpdateStatus().getState())
            .anyMatch(state ->
                state == UpdateStatus.State.UPDATING
                    || state == UpdateStatus.State.ROLLBACK_STARTED);
  }

  @Override
  public EffectLog effects() {
    listener.pollVolumes(volumes());
    engines().forEach(listener::pollContainers);
    return effects;
  }

  /** Returns all named volumes by an id. A volume that is created again has another. */
  private Map<String, ObjectName> volumes() {
    engines().forEach(engine -> volumes.put(engine.hostname(), engine.volumes().list()));
    var all = new TreeMap<String, ObjectName>();
    volumes.forEach((node, list) ->
        list.stream()
            .filter(volume -> !volume.anonymous())
            .forEach(volume ->
                all.put(
                    node + " " + volume.name() + " " + volume.createdAtNanos(),
                    new ObjectName("volume", volume.name()))));
    return all;
  }
}
