package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.compose.ComposeCommand;
import dev.swarmsim.simulator.docker.container.ContainerCommands;
import dev.swarmsim.simulator.docker.image.ImageCommands;
import dev.swarmsim.simulator.docker.network.NetworkCommands;
import dev.swarmsim.simulator.docker.node.NodeCommands;
import dev.swarmsim.simulator.docker.payload.PayloadCommands;
import dev.swarmsim.simulator.docker.service.ServiceCommands;
import dev.swarmsim.simulator.docker.stack.StackCommands;
import dev.swarmsim.simulator.docker.swarm.SwarmCommands;
import dev.swarmsim.simulator.docker.system.SystemCommands;
import dev.swarmsim.simulator.docker.volume.VolumeCommands;
import dev.swarmsim.simulator.engine.EngineException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Command table: finds the command for a command line and parses its flags. */
final class Commands {
  private static final NavigableMap<String, Supplier<Subcommand>> TABLE = new TreeMap<>();

  /** Docker commands that are not simulated. */
  private static final Set<String> NOT_SIMULATED =
      new TreeSet<>(
          List.of("builder", "buildx", "checkpoint", "context", "manifest", "plugin", "trust"));

  static {
    ComposeCommand.addTo(Commands::put, words -> parse(words).command());
    ContainerCommands.addTo(Commands::put);
    ImageCommands.addTo(Commands::put);
    NetworkCommands.addTo(Commands::put);
    NodeCommands.addTo(Commands::put);
    PayloadCommands.addTo(Commands::put);
    ServiceCommands.addTo(Commands::put);
    StackCommands.addTo(Commands::put);
    SwarmCommands.addTo(Commands::put);
    SystemCommands.addTo(Commands::put);
    VolumeCommands.addTo(Commands::put);
    put(DockerHelpCommand::new, "help");
  }

  private Commands() {}

  private static void put(Supplier<Subcommand> command, String... names) {
    for (String name : names) {
      TABLE.put(name, command);
    }
  }

  /** Returns the names of all commands, sorted. */
  static Set<String> names() {
    return TABLE.keySet();
  }

  /**
   * Finds the command, then parses and validates its flags.
   *
   * @throws DockerException with docker's message
   */
  static Parsed parse(List<String> words) {
    List<String> args = orHelp(words);
    int depth = depth(args);
    String name = String.join(" ", args.subList(0, depth));
    List<String> rest = args.subList(depth, args.size());
    Parsed parsed = Parsed.pooled(name);
    try {
      FlagParser.parse(parsed.line(), parsed.command(), rest);
      parsed.command().argumentCount().check(parsed.command().arguments().size(), parsed.command());
      parsed.command().check();
      return parsed;
    } catch (DockerException rejected) {
      parsed.release();
      throw rejected;
    } catch (EngineException invalid) {
      parsed.release();
      throw DockerException.daemon(invalid.getMessage()).because(List.of(invalid));
    }
  }

  /**
   * Rewrites the line to {@code help COMMAND} if {@code --help} is a flag of the command, rather
   * than an argument for the container.
   */
  private static List<String> orHelp(List<String> words) {
    int flag = words.indexOf(DockerHelpCommand.FLAG);
    if (flag < 0) {
      return words;
    }
    int named = named(words.subList(0, flag));
    CommandLine command = find(String.join(" ", words.subList(0, named)));
    boolean inContainer =
        command != null
            && ((Subcommand) command.getCommand()).flagsEndAtFirstArgument()
            && !words.subList(named, flag).stream().allMatch(word -> word.startsWith("-"));
    if (inContainer) {
      return words;
    }
    List<String> help = new ArrayList<>(List.of("help"));
    help.addAll(words.subList(0, named));
    return help;
  }

  /** Returns the number of leading words that name a command or a group. */
  private static int named(List<String> words) {
    if (words.size() > 1 && TABLE.containsKey(words.get(0) + " " + words.get(1))) {
      return 2;
    }
    return !words.isEmpty() && (TABLE.containsKey(words.get(0)) || isGroup(words.get(0))) ? 1 : 0;
  }

  /**
   * A command whose flags have been read and checked.
   *
   * @param line its parser, from the pool
   */
  record Parsed(String name, Subcommand command, CommandLine line) {
    static Parsed pooled(String name) {
      CommandLine line = CommandPool.take(name, TABLE.get(name));
      return new Parsed(name, line.getCommand(), line);
    }

    /** Returns the command to the pool; it must not be used afterwards. */
    void release() {
      CommandPool.release(name, line);
    }
  }

  /**
   * Finds a command without validating its flags and arguments.
   *
   * @return null if there is none of that name
   */
  static CommandLine find(String name) {
    Supplier<Subcommand> command = TABLE.get(name);
    return command == null ? null : new CommandLine(command.get());
  }

  /** Returns the number of words in the command's name. */
  private static int depth(List<String> args) {
    if (args.isEmpty()) {
      throw DockerException.refusal(
          "docker: no command given\n\nRun 'docker --help' for more information");
    }
    String first = args.getFirst();
    if (first.startsWith("-")) {
      throw DockerException.notSimulated("flags before the command (%s)".formatted(first));
    }
    if (TABLE.containsKey(first)) {
      return named(args);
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
      throw DockerException.refusal("docker: 'docker %s' needs a command".formatted(group) + usage);
    }
    String name = group + " " + args.get(1);

    if (name.equals("volume update")) {
      throw DockerException.notSimulated("docker " + name);
    } else if (!TABLE.containsKey(name)) {
      throw DockerException.refusal("docker: unknown command: docker " + name + usage);
    }
    return 2;
  }

  private static boolean isGroup(String word) {
    String next = TABLE.ceilingKey(word + " ");
    return next != null && next.startsWith(word + " ");
  }
}
