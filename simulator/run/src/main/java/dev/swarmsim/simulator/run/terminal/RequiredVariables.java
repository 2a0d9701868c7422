package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.CatalogEntry;
import dev.swarmsim.simulator.run.client.EngineClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a docker command that starts a database without the password that the real image needs. */
final class RequiredVariables {
  private static final Pattern VARIABLE = Pattern.compile("(?s)(?:--env=|-[diPqt]*e=?)(.+)");
  private static final Pattern TAKES_NEXT_WORD =
      Pattern.compile(
          "-[diPqt]*[acehlmpuvw]|--(?!(detach|init|interactive|no-healthcheck|no-resolve-image"
              + "|oom-kill-disable|privileged|publish-all|quiet|read-only|rm|tty|with-registry-auth)$)[^=]+");

  private RequiredVariables() {}

  /**
   * Returns a note if the real entrypoint would exit. The content of an env file is not examined.
   */
  static Optional<String> note(ProgramCall call, List<String> words) {
    int named = !words.isEmpty() && words.getFirst().matches("container|service") ? 1 : 0;
    if (!call.name().equals(EngineClient.NAME)
        || words.size() <= named
        || !words.get(named).matches("run|create")) {
      return Optional.empty();
    }
    var entries = new ArrayList<String>();
    int next = named + 1;
    while (next < words.size() - 1 && words.get(next).startsWith("-")) {
      String flag = words.get(next++);
      flag += TAKES_NEXT_WORD.matcher(flag).matches() ? "=" + words.get(next++) : "";
      Matcher variable = VARIABLE.matcher(flag);
      if (variable.matches()) {
        entries.add(variable.group(1));
      } else if (flag.matches("(?s)--(entrypoint|env-file|help)(=.*)?")) {
        return Optional.empty();
      }
    }
    if (next >= words.size()) {
      return Optional.empty();
    }
    // "-e NAME" without a value takes the value of the shell's variable.
    entries.replaceAll(entry ->
        entry.contains("=") ? entry : entry + "=" + call.variables().getOrDefault(entry, ""));
    return note(words.get(next), words.subList(next + 1, words.size()), entries);
  }

  /** Returns the notes for the containers that a machine has created since a time. */
  static List<String> notes(TerminalMachine machine, long sinceNanos) {
    return machine.cluster().containers(machine.name()).stream()
        .flatMap(runtime -> runtime.all().stream())
        .filter(container -> container.isOwn() && container.createdAtNanos() >= sinceNanos)
        .flatMap(container ->
            note(container.imageName(), container.givenCommand(), container.givenEnvironment())
                .stream())
        .toList();
  }

  /** An empty value counts as unset. */
  private static Optional<String> note(
      String reference, List<String> command, List<String> entries) {
    ImageName image = ImageName.of(reference);
    List<String> required = CatalogEntry.requiredVariables(image, command);
    if (required.isEmpty()
        || entries.stream()
            .anyMatch(entry ->
                entry.indexOf('=') < entry.length() - 1
                    && required.contains(entry.split("=", 2)[0]))) {
      return Optional.empty();
    }
    return Optional.of(
        "the real %s would exit if its data directory is empty, because %s is not set"
            .formatted(image.repository(), required.getFirst()));
  }
}
