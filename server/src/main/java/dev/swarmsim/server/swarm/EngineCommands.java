package dev.swarmsim.server.swarm;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.ClientCommands;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates writes to the Engine API into commands of the built-in docker. */
public final class EngineCommands implements ClientCommands {
  /** The kind, the object and the action. An image's name may have slashes. */
  private static final Pattern ROUTE = Pattern.compile("/([a-z]+?)s?(?:/(.+))?/([a-z]+)");

  /** An exec counts when it starts. */
  private static final Pattern NO_WRITE =
      Pattern.compile("/(session|grpc)|/(containers|exec)/.+/(wait|attach|resize|exec)");

  private static final Pattern NO_QUORUM =
      Pattern.compile(
          "does not have a leader|no elected cluster leader|lost leader|(?i:deadline"
              + " ?exceeded)|Timeout was reached");

  private static final Map<String, String> OMITTED =
      Map.of(
          "/auth",
          "a login to a registry",
          "/build",
          "a build of an image",
          "/commit",
          "a commit of a container");

  private final WorldStage stage;
  private final Optional<ValueMask> mask;

  /**
   * @param mask empty to keep private values
   */
  public EngineCommands(WorldStage stage, Optional<ValueMask> mask) {
    this.mask = mask;
    this.stage = stage;
  }

  @Override
  public Function<Optional<HttpResponse>, ClientCommand> translate(
      String node, HttpRequest request) {
    String path = request.path().replaceFirst("^/v[0-9.]+/", "/");
    if (path.contains("/attach") && request.flag("stdin")) {
      return _ -> ClientCommand.omitting("the standard input of a container");
    }
    if (!request.method().matches("POST|PUT|DELETE") || NO_WRITE.matcher(path).matches()) {
      return _ -> ClientCommand.NONE;
    }
    Matcher route = ROUTE.matcher(request.method().equals("DELETE") ? path + "/removal" : path);
    if (!route.matches()) {
      return _ -> ClientCommand.omitting(OMITTED.getOrDefault(path, "a request to " + path));
    }
    String kind = route.group(1);
    String action = route.group(3);
    if (kind.equals("exec")) {
      return _ -> ClientCommand.omitting("an exec in a container");
    }
    if (action.equals("create")) {
      return response -> {
        var write = new EngineWrite(stage, mask, node, request, kind, newObject(request, response));
        return isRejected(response) ? rejected("creation", write) : command(kind, action, write);
      };
    }
    var write =
        new EngineWrite(
            stage, mask, node, request, kind, Objects.requireNonNullElse(route.group(2), ""));
    ClientCommand rejected = rejected(action, write);
    ClientCommand command = command(kind, action, write);
    return response -> isRejected(response) ? rejected : command;
  }

  /**
   * Returns the name or id of a new object. The command states a generated name, for later
   * commands.
   */
  private static String newObject(HttpRequest request, Optional<HttpResponse> response) {
    Tree created =
        response.orElse(null) instanceof HttpResponse.Complete whole
            ? EngineWrite.parse(whole.body())
            : Tree.EMPTY;
    String name =
        request
            .parameter("name")
            .or(() -> request.parameter("fromImage"))
            .orElseGet(() -> EngineWrite.parse(request.body()).text("Name"));
    return name.isEmpty() ? created.text("ID", created.text("Id", created.text("Name"))) : name;
  }

  private static boolean isRejected(Optional<HttpResponse> response) {
    return response.orElse(null) instanceof HttpResponse.Complete whole
        && whole.status() >= 400
        && !NO_QUORUM.matcher(whole.body()).find();
  }

  private static ClientCommand rejected(String action, EngineWrite write) {
    return ClientCommand.omitting("a rejected " + action + " of " + write.subject());
  }

  private static ClientCommand command(String kind, String action, EngineWrite write) {
    Optional<String> problem = write.namingProblem();
    if (problem.isPresent()) {
      return ClientCommand.omitting("the " + action + " of " + problem.get());
    }
    try {
      return route(kind, action, write);
    } catch (JsonException
        | EngineException
        | IllegalArgumentException
        | ClassCastException invalid) {
      // The Engine may not have validated the request, so a field can have any type.
      return ClientCommand.omitting("an invalid write to " + write.subject());
    }
  }

  private static ClientCommand route(String kind, String action, EngineWrite write) {
    return switch (kind + " " + action) {
      case "service create" -> ServiceFlags.create(write);
      case "service update" -> ServiceFlags.update(write);
      case "node update" -> MembershipFlags.updateNode(write);
      case "swarm init" -> MembershipFlags.init(write);
      case "swarm join" -> MembershipFlags.join(write);
      case "swarm update" -> MembershipFlags.updateSwarm(write);
      case "swarm unlock" -> MembershipFlags.unlock(write);
      case "swarm leave" -> withParameters("swarm leave", write);
      case "network create" -> createNetwork(write);
      case "volume create" -> createVolume(write);
      case "secret create", "config create" -> createPayload(kind, write);
      case "secret update", "config update" -> updatePayload(write);
      case "image create" -> pull(write);
      case "container create" -> ContainerFlags.create(write);
      case "container start",
          "container stop",
          "container kill",
          "container restart",
          "container pause",
          "container unpause" ->
          withParameters(action, write);
      case "container removal" -> withParameters("rm", write);
      case "container rename" ->
          write.command("rename", write.flags(), List.of(write.name(), write.parameter("name")));
      case "service removal",
          "node removal",
          "network removal",
          "volume removal",
          "secret removal",
          "config removal" ->
          withParameters(kind + " rm", write);
      default -> ClientCommand.omitting("the operation \"" + kind + " " + action + "\"");
    };
  }

  private static ClientCommand withParameters(String command, EngineWrite write) {
    FlagWriter flags = write.flags();
    if (write.isSet("force")) {
      flags.words().add("--force");
    }
    if (write.isSet("v")) {
      flags.words().add("--volumes");
    }
    if (!write.parameter("t").isEmpty()) {
      flags.add("timeout", write.parameter("t"));
    }
    if (command.equals("kill") && write.isSet("signal")) {
      flags.add("signal", write.parameter("signal"));
    }
    return write.command(command, flags);
  }

  private static ClientCommand pull(EngineWrite write) {
    String image = write.parameter("fromImage").replaceFirst("^docker\\.io/(library/)?", "");
    String tag = write.parameter("tag");
    if (image.isEmpty()) {
      return ClientCommand.omitting("an import of an image");
    }
    String separator = tag.contains(":") ? "@" : ":";
    return write.command(
        "pull", write.flags(), List.of(tag.isEmpty() ? image : image + separator + tag));
  }

  private static ClientCommand createNetwork(EngineWrite write) {
    FlagWriter flags = write.flags();
    flags.skip("Name", "CheckDuplicate");
    flags.skipDefault("Driver", "bridge");
    flags.skipDefault("IPAM.Driver", "default");
    flags.skipDefault("EnableIPv4", true);
    flags.text("Driver", "driver");
    flags.text("Scope", "scope");
    flags.toggle("Attachable", "attachable");
    flags.toggle("Ingress", "ingress");
    flags.toggle("Internal", "internal");
    flags.toggle("EnableIPv6", "ipv6");
    flags.pairs("Options", "opt");
    flags.pairs("Labels", "label");
    for (Tree config : flags.requested().trees("IPAM.Config")) {
      FlagWriter subnet = flags.item("IPAM.Config", config, flags.words());
      subnet.text("Subnet", "subnet");
      subnet.text("IPRange", "ip-range");
      subnet.text("Gateway", "gateway");
      subnet.pairs("AuxiliaryAddresses", "aux-address");
    }
    flags.skip("IPAM.Config");
    return write.command("network create", flags);
  }

  private static ClientCommand createVolume(EngineWrite write) {
    FlagWriter flags = write.flags();
    flags.skip("Name");
    flags.skipDefault("Driver", "local");
    flags.text("Driver", "driver");
    flags.pairs("DriverOpts", "opt");
    flags.pairs("Labels", "label");
    return write.command("volume create", flags);
  }

  /** No command does this. Each {@code stack deploy} sends it, and it cannot change the data. */
  private static ClientCommand updatePayload(EngineWrite write) {
    FlagWriter flags = FlagWriter.updating(write.storedSpec(), write.body().without("Data"));
    return new ClientCommand("", Map.of(), write.omissions(flags));
  }

  private static ClientCommand createPayload(String kind, EngineWrite write) {
    FlagWriter flags = write.flags();
    flags.skip("Name");
    flags.text("Driver.Name", "driver");
    flags.text("Templating.Name", "template-driver");
    flags.pairs("Labels", "label");
    String base64 = flags.take("Data");
    ByteString data = ByteString.copyFrom(Base64.getMimeDecoder().decode(base64));
    if (!data.isValidUtf8()) {
      flags.omit("the binary content (written as base64)");
    }
    List<String> arguments = data.isEmpty() ? List.of(write.name()) : List.of(write.name(), "-");
    return write.command(
        kind + " create", flags, arguments, data.isValidUtf8() ? data.toStringUtf8() : base64);
  }
}
