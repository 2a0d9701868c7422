package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.PipedInput;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.advice.swarm.plan.PlannedCommand;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.ComposeLoader;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The user's real files and variables, as a planned docker command reads them. */
final class LocalWorkspace implements Workspace {
  private static final Pattern COMPOSE_OPTION = Pattern.compile("(?:-c|--compose-file)=?(.*)");
  private static final Pattern BARE_VARIABLE =
      Pattern.compile("(?:^| )(?:-e|--env|--env-add)[ =](\\w+)(?= |$)");

  private final CliContext context;
  private final Consumer<Path> opened;

  /** Each file is read once, since it may be a pipe. */
  private final Map<String, Optional<String>> contents = new HashMap<>();

  /**
   * @param opened receives each file before it is read
   */
  LocalWorkspace(CliContext context, Consumer<Path> opened) {
    this.context = context;
    this.opened = opened;
  }

  /** Returns the command with the files, variables and standard input that it needs. */
  PlannedCommand command(List<String> typed) {
    Map<String, String> exported = context.environment();
    var variables = new TreeMap<String, String>();
    var words = new ArrayList<>(typed);
    Function<String, Optional<String>> environment =
        name -> Optional.ofNullable(variables.computeIfAbsent(name, exported::get));
    if (new PlannedCommand(words, variables, this).deploysStack()) {
      try {
        new ComposeLoader(this::text, environment, _ -> {}).load(resolveComposeFiles(words));
      } catch (ComposeException | UncheckedIOException invalid) {
        // With the variables read so far, the command reaches the same error and reports it.
      }
    } else {
      BARE_VARIABLE
          .matcher(String.join(" ", words))
          .results()
          .forEach(bare -> variables.computeIfAbsent(bare.group(1), exported::get));
      if (List.of("secret", "config").contains(words.getFirst()) && words.getLast().equals("-")) {
        words.addAll(List.of("<<<", PipedInput.content(context)));
      }
    }
    variables.keySet().removeIf(name -> !DockerCommandLine.isAssignment(name + "="));
    return new PlannedCommand(words, variables, this);
  }

  /** Makes the compose files absolute, as docker does: relative bind mounts start there. */
  private List<String> resolveComposeFiles(List<String> words) {
    var all = new ArrayList<String>();
    for (int i = 0; i < words.size(); i++) {
      Matcher option = COMPOSE_OPTION.matcher(words.get(i));
      if (option.matches()) {
        String value =
            option.group(1).isEmpty() && i + 1 < words.size()
                ? words.remove(i + 1)
                : option.group(1);
        List<String> files = Arrays.stream(value.split(",", -1)).map(this::resolve).toList();
        words.set(i, "--compose-file=" + String.join(",", files));
        all.addAll(files);
      }
    }
    AdviceCommand.require(!all.isEmpty(), "name the stack file in an option of its own: -c FILE");
    return all;
  }

  private String resolve(String file) {
    String absolute = Path.of(file).toAbsolutePath().normalize().toString();
    if (file.equals("-")) {
      contents.computeIfAbsent(absolute, _ -> Optional.of(PipedInput.text(context)));
    } else if (!Files.exists(Path.of(file))) {
      throw ScenarioLoader.missing(Path.of(file));
    }
    return absolute;
  }

  @Override
  public synchronized Optional<String> read(String path) {
    return contents.computeIfAbsent(path, this::load);
  }

  private Optional<String> load(String path) {
    try {
      Path file = Path.of(path);
      if (!Files.exists(file)) {
        return Optional.empty();
      }
      opened.accept(file);
      return Optional.of(FileContent.of(FileLimit.COMMAND_INPUT.read(file)));
    } catch (InvalidPathException impossible) {
      return Optional.empty();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(
          "read " + path + ": " + IoErrorText.of(unreadable), unreadable);
    }
  }
}
