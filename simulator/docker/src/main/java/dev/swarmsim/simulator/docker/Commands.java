package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.phrase.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import picocli.CommandLine;

/** The table of commands, and the way from words to a command that is ready to run. */
final class Commands {
  private static final SortedMap<String, Supplier<DockerCommand>> TABLE = new TreeMap<>();

  /** Commands that docker has and the simulation has not. */
  private static final Set<String> NOT_SIMULATED =
      new TreeSet<>(
          List.of(
              "build",
              "builder",
              "buildx",
              "checkpoint",
              "commit",
              "compose",
              "context",
              "cp",
              "export",
              "import",
              "load",
              "login",
              "logout",
              "manifest",
              "plugin",
              "push",
              "save",
              "trust"));

  static {
    TABLE.put("service create", ServiceCreateCommand::new);
    TABLE.put("service inspect", ServiceInspectCommand::new);
    put(ServiceLsCommand::new, "service ls", "service list");
    TABLE.put("service ps", ServicePsCommand::new);
    put(ServiceRmCommand::new, "service rm", "service remove");
    TABLE.put("service rollback", ServiceRollbackCommand::new);
    TABLE.put("service scale", ServiceScaleCommand::new);
    TABLE.put("service update", ServiceUpdateCommand::new);
    TABLE.put("network create", NetworkCreateCommand::new);
    TABLE.put("network inspect", NetworkInspectCommand::new);
    put(NetworkLsCommand::new, "network ls", "network list");
    TABLE.put("network prune", NetworkPruneCommand::new);
    put(NetworkRmCommand::new, "network rm", "network remove");
    TABLE.put("node demote", NodeDemoteCommand::new);
    TABLE.put("node inspect", NodeInspectCommand::new);
    put(NodeLsCommand::new, "node ls", "node list");
    TABLE.put("node promote", NodePromoteCommand::new);
    TABLE.put("node ps", NodePsCommand::new);
    put(NodeRmCommand::new, "node rm", "node remove");
    TABLE.put("node update", NodeUpdateCommand::new);
    TABLE.put("secret create", SecretCreateCommand::new);
    TABLE.put("secret inspect", SecretInspectCommand::new);
    put(SecretLsCommand::new, "secret ls", "secret list");
    put(SecretRmCommand::new, "secret rm", "secret remove");
    TABLE.put("config create", ConfigCreateCommand::new);
    TABLE.put("config inspect", ConfigInspectCommand::new);
    put(ConfigLsCommand::new, "config ls", "config list");
    put(ConfigRmCommand::new, "config rm", "config remove");
    TABLE.put("swarm ca", SwarmCaCommand::new);
    TABLE.put("swarm init", SwarmInitCommand::new);
    TABLE.put("swarm join", SwarmJoinCommand::new);
    TABLE.put("swarm join-token", SwarmJoinTokenCommand::new);
    TABLE.put("swarm leave", SwarmLeaveCommand::new);
    TABLE.put("swarm unlock", SwarmUnlockCommand::new);
    TABLE.put("swarm unlock-key", SwarmUnlockKeyCommand::new);
    TABLE.put("swarm update", SwarmUpdateCommand::new);
    TABLE.put("stack config", StackConfigCommand::new);
    put(StackDeployCommand::new, "stack deploy", "stack up");
    put(StackLsCommand::new, "stack ls", "stack list");
    TABLE.put("stack ps", StackPsCommand::new);
    put(StackRmCommand::new, "stack rm", "stack remove", "stack down");
    TABLE.put("stack services", StackServicesCommand::new);
    put(PsCommand::new, "ps", "container ls", "container list", "container ps");
    TABLE.put("inspect", InspectCommand::new);
    TABLE.put("container inspect", ContainerInspectCommand::new);
    put(EventsCommand::new, "events", "system events");
    put(LogsCommand::new, "logs", "container logs");
    TABLE.put("service logs", ServiceLogsCommand::new);
    TABLE.put("version", VersionCommand::new);
    TABLE.put("help", HelpCommand::new);
    ofThisNode();
    put(KillCommand::new, "kill", "container kill");
    put(InfoCommand::new, "info", "system info");
  }

  /** Containers one by one, images and volumes. */
  private static void ofThisNode() {
    put(RunCommand::new, "run", "container run");
    put(CreateCommand::new, "create", "container create");
    put(StartCommand::new, "start", "container start");
    put(StopCommand::new, "stop", "container stop");
    put(RestartCommand::new, "restart", "container restart");
    put(PauseCommand::new, "pause", "container pause");
    put(UnpauseCommand::new, "unpause", "container unpause");
    put(WaitCommand::new, "wait", "container wait");
    put(RenameCommand::new, "rename", "container rename");
    put(RmCommand::new, "rm", "container rm", "container remove");
    put(ExecCommand::new, "exec", "container exec");
    put(DiffCommand::new, "diff", "container diff");
    put(TopCommand::new, "top", "container top");
    put(StatsCommand::new, "stats", "container stats");
    TABLE.put("container prune", ContainerPruneCommand::new);
    put(ImagesCommand::new, "images", "image ls", "image list");
    put(ImageRmCommand::new, "rmi", "image rm", "image remove");
    TABLE.put("image prune", ImagePruneCommand::new);
    put(PullCommand::new, "pull", "image pull");
    put(TagCommand::new, "tag", "image tag");
    TABLE.put("volume create", VolumeCreateCommand::new);
    TABLE.put("volume inspect", VolumeInspectCommand::new);
    put(VolumeLsCommand::new, "volume ls", "volume list");
    put(VolumeRmCommand::new, "volume rm", "volume remove");
    TABLE.put("volume prune", VolumePruneCommand::new);
    put(SearchCommand::new, "search");
    put(ImageInspectCommand::new, "image inspect");
    put(ImageHistoryCommand::new, "history", "image history");
    put(BuilderPruneCommand::new, "builder prune");
    put(PluginLsCommand::new, "plugin ls", "plugin list");
    put(PluginInspectCommand::new, "plugin inspect");
    put(NetworkConnectCommand::new, "network connect");
    put(NetworkDisconnectCommand::new, "network disconnect");
    put(ContainerUpdateCommand::new, "update", "container update");
    put(PortCommand::new, "port", "container port");
    put(AttachCommand::new, "attach", "container attach");
    TABLE.put("system df", SystemDfCommand::new);
    TABLE.put("system prune", SystemPruneCommand::new);
  }

  private Commands() {}

  private static void put(Supplier<DockerCommand> command, String... names) {
    for (String name : names) {
      TABLE.put(name, command);
    }
  }

  /** The names of all commands, sorted. */
  static Set<String> names() {
    return TABLE.keySet();
  }

  /**
   * The command that these words ask for, its flags read and checked.
   *
   * @throws DockerException what docker would say
   */
  static Parsed parse(List<String> words) {
    List<String> args = orHelp(words);
    int depth = depth(args);
    String name = String.join(" ", args.subList(0, depth));
    CommandLine line = CommandPool.take(name, TABLE.get(name));
    var parsed = new Parsed(name, line, line.getCommand());
    try {
      FlagParser.parse(line, parsed.command(), args.subList(depth, args.size()));
      parsed.command().argumentCount().check(parsed.command().arguments().size(), parsed.command());
      parsed.command().check();
      return parsed;
    } catch (DockerException refused) {
      parsed.release();
      throw refused;
    } catch (EngineException invalid) {
      parsed.release();
      throw DockerException.daemon(invalid.getMessage());
    }
  }

  /**
   * The words; or {@code help} on the command that they begin with, if {@code --help} is among its
   * flags and not among the words that run in a container.
   */
  private static List<String> orHelp(List<String> words) {
    int flag = words.indexOf(HelpCommand.FLAG);
    if (flag < 0) {
      return words;
    }
    int named = named(words.subList(0, flag));
    CommandLine command = find(String.join(" ", words.subList(0, named)));
    boolean inContainer =
        command != null
            && ((DockerCommand) command.getCommand()).flagsEndAtFirstArgument()
            && !words.subList(named, flag).stream().allMatch(word -> word.startsWith("-"));
    if (inContainer) {
      return words;
    }
    List<String> help = new ArrayList<>(List.of("help"));
    help.addAll(words.subList(0, named));
    return help;
  }

  /** How many of the first words name a command or a group. */
  private static int named(List<String> words) {
    if (words.size() > 1 && TABLE.containsKey(words.get(0) + " " + words.get(1))) {
      return 2;
    }
    return !words.isEmpty() && (TABLE.containsKey(words.get(0)) || isGroup(words.get(0))) ? 1 : 0;
  }

  /** A command whose flags have been read and checked. */
  record Parsed(String name, CommandLine line, DockerCommand command) {
    /** It has ended, and nobody looks at it any more. */
    void release() {
      CommandPool.release(name, line);
    }
  }

  /**
   * A command without its flags and arguments checked.
   *
   * @return null if there is none of that name
   */
  static CommandLine find(String name) {
    Supplier<DockerCommand> command = TABLE.get(name);
    return command == null ? null : new CommandLine(command.get());
  }

  /** How many of the words name the command. */
  private static int depth(List<String> args) {
    if (args.isEmpty()) {
      throw DockerException.refusal(
          Phrase.NO_COMMAND.with() + "\n\nRun 'docker --help' for more information");
    }
    String first = args.getFirst();
    if (first.startsWith("-")) {
      throw DockerException.notSimulated(Phrase.EARLY_FLAGS.with(first));
    }
    if (TABLE.containsKey(first)) {
      return 1;
    }
    if (NOT_SIMULATED.contains(first) && named(args) < 2) {
      throw DockerException.notSimulated("docker " + first);
    }
    if (!isGroup(first)) {
      throw DockerException.refusal(
          "docker: unknown command: docker "
              + first
              + "\n\nRun 'docker --help' for more information");
    }
    return depthInGroup(first, args);
  }

  private static int depthInGroup(String group, List<String> args) {
    String usage =
        "\n\nUsage:  docker %s\n\nRun 'docker %s --help' for more information"
            .formatted(group, group);
    if (args.size() < 2) {
      throw DockerException.refusal(Phrase.GROUP_WITHOUT_COMMAND.with(group) + usage);
    }
    String name = group + " " + args.get(1);

    if (!TABLE.containsKey(name)) {
      throw DockerException.refusal("docker: unknown command: docker " + name + usage);
    }
    return 2;
  }

  private static boolean isGroup(String word) {
    return TABLE.keySet().stream().anyMatch(name -> name.startsWith(word + " "));
  }
}
