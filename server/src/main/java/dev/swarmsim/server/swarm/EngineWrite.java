package dev.swarmsim.server.swarm;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.StepQuoting;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.NetworkInfo;
import dev.swarmsim.simulator.engine.imported.PrivateFields;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.engine.json.ClusterJson;
import dev.swarmsim.simulator.engine.json.ConfigJson;
import dev.swarmsim.simulator.engine.json.NodeJson;
import dev.swarmsim.simulator.engine.json.SecretJson;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** One write to the Engine API, with the objects that it names. Builds its command. */
final class EngineWrite {
  private final StoreView store;
  private final Optional<Engine> engine;
  private final HttpRequest request;
  private final Optional<ValueMask> mask;
  private final String kind;
  private final String reference;
  private final List<String> omitted = new ArrayList<>();

  /** The parameters that have not been translated. */
  private final Set<String> parameters;

  /** Creates a write to the object with a name or id, which is empty for the swarm itself. */
  EngineWrite(
      WorldStage stage,
      Optional<ValueMask> mask,
      String node,
      HttpRequest request,
      String kind,
      String reference) {
    // Constraints need the labels of nodes.
    this.mask = kind.equals("node") ? Optional.empty() : mask;
    boolean hasSwarm = stage.orchestrator().has(Capability.SWARM_API);
    this.store = hasSwarm ? ServedStore.of(stage).orElseGet(Store::new) : new Store();
    this.engine = stage.engine(node);
    this.request = request;
    this.kind = kind;
    this.reference = reference;
    this.parameters = new TreeSet<>(request.query().keySet());
    parameters.removeAll(List.of("version", "registryAuthFrom", "name"));
  }

  static Tree tree(Object json) {
    return parse(Json.compact(json));
  }

  /** Parses a JSON object; empty for any other text. */
  static Tree parse(String text) {
    try {
      return Tree.fromJson(Json.parse(text)) instanceof Tree object ? object : Tree.EMPTY;
    } catch (JsonException malformed) {
      return Tree.EMPTY;
    }
  }

  Tree body() {
    return masked(parse(request.body()));
  }

  private Tree masked(Tree json) {
    return mask.isEmpty()
        ? json
        : tree(PrivateFields.hideInJson(Json.parse(json.toString()), mask.get()));
  }

  FlagWriter flags() {
    return FlagWriter.creating(Tree.EMPTY, body());
  }

  /** Takes out a parameter, and returns its value. */
  String parameter(String name) {
    parameters.remove(name);
    return request.parameter(name).orElse("");
  }

  /** Takes out a boolean parameter. */
  boolean isSet(String name) {
    parameters.remove(name);
    return request.flag(name);
  }

  /** Adds an omission whose phrase is the same for all objects. */
  void omit(String what) {
    omitted.add(what);
  }

  String name() {
    return nameOf(kind, reference);
  }

  /** Returns a phrase such as {@code the service web}. */
  String subject() {
    return ("the " + kind + " " + name()).strip();
  }

  String nameOf(String noun, String id) {
    Optional<String> name =
        switch (noun) {
          case "service" -> storedName(Lookup.SERVICES, ObjectKind.SERVICE, id);
          case "secret" -> storedName(Lookup.SECRETS, ObjectKind.SECRET, id);
          case "config" -> storedName(Lookup.CONFIGS, ObjectKind.CONFIG, id);
          case "network" ->
              localNetwork(id).or(() -> storedName(Lookup.SWARM_NETWORKS, ObjectKind.NETWORK, id));
          case "node" ->
              search(Lookup.NODES, store.all(ObjectKind.NODE), id)
                  .map(node -> node.getDescription().getHostname());
          case "container" -> container(id).map(Container::name);
          default -> Optional.empty();
        };
    return name.orElse(id);
  }

  /** Returns why a command cannot name the object, if that is so. */
  Optional<String> namingProblem() {
    if (kind.equals("container") && container(reference).filter(one -> !one.isOwn()).isPresent()) {
      return Optional.of("a container of a task or pod");
    }
    // A node that has left and joined again is listed twice.
    if (kind.equals("node") && search(Lookup.NODES, store.all(ObjectKind.NODE), name()).isEmpty()) {
      return Optional.of("a node without a unique name");
    }
    return Optional.empty();
  }

  private <T> Optional<String> storedName(Lookup<T> lookup, ObjectKind<T> type, String id) {
    return search(lookup, store.all(type), id).map(type::name);
  }

  private Optional<String> localNetwork(String id) {
    return engine
        .flatMap(one -> search(Lookup.NETWORKS, one.networks().local(), id))
        .map(NetworkInfo::name);
  }

  private Optional<Container> container(String id) {
    return engine.flatMap(one -> search(Lookup.CONTAINERS, one.containers(), id));
  }

  private static <T> Optional<T> search(Lookup<T> lookup, Collection<T> all, String id) {
    try {
      return id.isEmpty() ? Optional.empty() : lookup.search(List.copyOf(all), id);
    } catch (EngineException ambiguous) {
      return Optional.empty();
    }
  }

  /** Returns the spec of the object without any data, or throws an {@link EngineException}. */
  Tree storedSpec() {
    Object spec =
        switch (kind) {
          case "service" -> ServiceJson.spec(stored(Lookup.SERVICES, ObjectKind.SERVICE).getSpec());
          case "node" -> NodeJson.spec(stored(Lookup.NODES, ObjectKind.NODE).getSpec());
          case "secret" -> SecretJson.of(stored(Lookup.SECRETS, ObjectKind.SECRET)).get("Spec");
          case "config" -> ConfigJson.of(stored(Lookup.CONFIGS, ObjectKind.CONFIG)).get("Spec");
          default ->
              ClusterJson.spec(store.cluster().orElseThrow(EngineErrors::notInSwarm).getSpec());
        };
    return masked(tree(spec).without("Data"));
  }

  private <T> T stored(Lookup<T> lookup, ObjectKind<T> type) {
    return lookup.find(List.copyOf(store.all(type)), reference);
  }

  /** Returns a command whose only argument is the object's name, if it has one. */
  ClientCommand command(String command, FlagWriter flags) {
    return command(command, flags, reference.isEmpty() ? List.of() : List.of(name()));
  }

  ClientCommand command(String command, FlagWriter flags, List<String> arguments) {
    return command(command, flags, arguments, "");
  }

  ClientCommand command(String command, FlagWriter flags, List<String> arguments, String input) {
    var words = new ArrayList<>(DockerCommandLine.parse(command));
    words.addAll(flags.words());
    if (!arguments.isEmpty() && arguments.getFirst().startsWith("-")) {
      words.add("--");
    }
    words.addAll(arguments);
    String line = input.isEmpty() ? StepQuoting.line(words) : StepQuoting.line(words, input);
    if (DockerCli.validate(DockerCommandLine.parse(line)).isPresent()) {
      return ClientCommand.omitting(
          "a write to " + subject() + " with a value that docker rejects");
    }
    return new ClientCommand(line, Map.of(), omissions(flags));
  }

  /** Names the fields, parameters and credentials that have not been translated. */
  List<String> omissions(FlagWriter flags) {
    var omissions = new ArrayList<>(flags.omissions());
    for (String parameter : parameters) {
      if (request.flag(parameter)) {
        omissions.add("the parameter " + parameter);
      }
    }
    if (hasCredentials()) {
      omissions.add("the registry credentials");
    }
    omissions.replaceAll(what -> what + " of " + subject());
    omissions.addAll(omitted);
    return List.copyOf(omissions);
  }

  private boolean hasCredentials() {
    try {
      byte[] json = Base64.getUrlDecoder().decode(request.header("x-registry-auth").orElse(""));
      return !parse(new String(json, StandardCharsets.UTF_8)).text("username").isEmpty();
    } catch (IllegalArgumentException otherEncoding) {
      return true;
    }
  }
}
