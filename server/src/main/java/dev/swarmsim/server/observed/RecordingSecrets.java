package dev.swarmsim.server.observed;

import dev.swarmsim.server.observed.SecretDocument.SecretScope;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the secrets in all input of one unrequested recording. Thread-safe.
 *
 * <p>It finds what {@link SecretValues} finds, and also the values of variables and the words of
 * commands and labels, unless they are short or say where something is. A run must take the same
 * course with the placeholders, so each has the length of its value, and equal values get equal
 * ones.
 */
public final class RecordingSecrets {
  /** One command of a script. */
  private static final Pattern COMMAND =
      Pattern.compile("(?s)(?:'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\\\.|[^;&|\n'\"])++");

  private final SecretText secrets;
  private final SecretPlaceholders placeholders;
  private final SecretValues values;

  /** Creates an instance that hides the values of all private variables. */
  public RecordingSecrets() {
    this(_ -> true);
  }

  /**
   * @param hidesVariable selects the values to hide, of variables whose names suggest no password
   */
  public RecordingSecrets(Predicate<String> hidesVariable) {
    this.placeholders = new SecretPlaceholders(Optional.of(hidesVariable));
    this.secrets = new SecretText(placeholders);
    this.values = new SecretValues(secrets);
  }

  /** Returns the placeholders of all values that were hidden so far. */
  public synchronized Replacements all() {
    return placeholders.ofRecording();
  }

  /** Like {@link #all}, without the values whose text may mean something else in other places. */
  public Replacements unmistakable() {
    return all().only(value -> !SecretRules.NAME_LIKE.matcher(value).matches());
  }

  /** Returns the replacements for a message or a log, which nothing has to run. */
  public Replacements forProse() {
    return all()
        .forProse()
        .only(value -> isPassword(value) || !SecretRules.NAME_LIKE.matcher(value).matches());
  }

  /** Returns whether a value was found as a secret or a password, and not only in a variable. */
  public synchronized boolean isPassword(String value) {
    return placeholders.isPassword(value);
  }

  public synchronized String password(String value) {
    return placeholders.of(value);
  }

  /** Hides the secrets in a text of any format. */
  public synchronized String text(String text) {
    return SecretDocument.hideAny(secrets, text);
  }

  /** Hides the data in a secret of Docker or Kubernetes, or in a patch of one. */
  public synchronized String secretObject(String json) {
    return new SecretDocument(secrets, json).hide(SecretScope.SECRET);
  }

  /** Hides the secrets in a command of a built-in client, and in the files that it reads. */
  public synchronized ClientCommand command(String line, Map<String, String> files) {
    return values.hide(new ClientCommand(line, files, List.of()));
  }

  /** Hides the secrets in lines of the shell, as far as their text shows which words those are. */
  public synchronized String script(String script) {
    String hidden = replace(SecretValues.DOCUMENT, script, found -> document(script, found));
    hidden =
        replace(
            SecretRules.PIPED_SECRET,
            hidden,
            found -> withGroup(found, 2, placeholders.of(found.group(2))));
    hidden =
        replace(
            COMMAND,
            hidden,
            found -> {
              String line = command(found.group(), Map.of()).line();
              // A part of a script need not parse by itself.
              return line.isEmpty() ? secrets.inText(found.group()) : line;
            });
    values.findInScript(hidden);
    return hidden;
  }

  private String document(String script, MatchResult found) {
    int group = found.group(1) == null ? 3 : 1;
    String command = script.substring(script.lastIndexOf('\n', found.start()) + 1, found.start());
    String content = found.group(group);
    return withGroup(
        found,
        group,
        SecretRules.READS_SECRET.matcher(command).find() ? password(content) : text(content));
  }

  private static String withGroup(MatchResult found, int group, String replacement) {
    return found.group().substring(0, found.start(group) - found.start())
        + replacement
        + found.group().substring(found.end(group) - found.start());
  }

  private static String replace(
      Pattern pattern, String text, Function<MatchResult, String> change) {
    return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(change.apply(found)));
  }

  /** Hides the secrets in the commands and files of a scenario, a lesson or a step. */
  public synchronized String scenario(String yaml) {
    var document = new YamlValues(yaml);
    Map<String, String> files = document.entriesOf("files");

    // The commands and the stack files say which other files are secrets, so they come first.
    files.values().stream().filter(SecretDocument::isMapping).forEach(values::hideDocument);
    String hidden = document.rewrite((key, value) -> step(key, value, files));

    return new YamlValues(hidden).rewriteEntriesOf("files", values::hideOtherFile);
  }

  private String step(String key, String value, Map<String, String> files) {
    if (key.equals(ScenarioCatalogue.SHELL)) {
      // For the files that it names.
      COMMAND
          .matcher(value)
          .results()
          .forEach(one -> command(one.group(), named(one.group(), files)));
      return script(value);
    }
    return key.matches("docker|kubectl|commands") || ScenarioCatalogue.isTool(key)
        ? command(value, named(value, files)).line()
        : value;
  }

  /** Returns the files that a command names, or whose directory it names. */
  private static Map<String, String> named(String line, Map<String, String> files) {
    var named = new TreeMap<String, String>();
    for (String word : line.split("[\\s=<'\"]+", -1)) {
      String path = word.replaceAll("^(\\./|~/|/root/)|/$", "");
      files.forEach((name, text) -> {
        if (!path.isEmpty() && (name + "/").startsWith(path + "/")) {
          named.put(name, text);
        }
      });
    }
    return named;
  }

  /** Finds the secrets that only a run shows: those that a script passes on, and those in files. */
  public void watch(WorldStage stage) {
    var running = new ArrayList<String>();
    stage.watchedBy(
        new Observer() {
          @Override
          public Consumer<CommandClient.Result> commandBegan(
              String program, String node, String line) {
            if (program.equals(ScenarioCatalogue.SHELL)) {
              return _ -> {};
            }
            command(line, Map.of());
            stage
                .commands()
                .terminal()
                .acting()
                .ifPresent(typed -> typed.onRead((path, text) -> read(line, path, text)));
            running.add(line);
            return _ -> running.remove(line);
          }

          @Override
          public void fileRead(String path, String text) {
            Map<String, String> file = Map.of(path.replaceFirst("^\\./", ""), text);
            String reader =
                running.stream()
                    .filter(line -> !named(line, file).isEmpty())
                    .findFirst()
                    .orElse("");
            read(reader, path, text);
          }
        });
  }

  private synchronized void read(String line, String path, String text) {
    if (path.equals("-")) {
      command(line + " <<< " + DockerCommandLine.quote(text), Map.of());
      return;
    }
    if (SecretDocument.isMapping(text)) {
      values.hideDocument(text);
    }
    command(line, Map.of(path, text));
  }
}
