package dev.swarmsim.server.observed;

import dev.swarmsim.server.observed.SecretDocument.SecretScope;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces secrets and passwords in the commands and files of one scenario with numbered
 * placeholders. Equal values get the same number, and text without secrets stays as it is.
 */
public final class SecretValues {
  private static final String OMISSION = "the values of secrets and passwords in a command";

  /** The text that an editor saves, or a here-document. */
  static final Pattern DOCUMENT =
      Pattern.compile("(?s)\\A:wq\n(.*)|<<-?[ '\"]*+(\\w++)[^\n]*+\n(.*?\n)\t*+\\2\\b");

  /** A flag that has its value in the same word. */
  private static final Pattern JOINED_FLAG =
      Pattern.compile(
          "(?s)(--[\\w-]+(?==)|-(?![\\w-]*" + SecretRules.NAME_ENDING + "=)[pfc])=?(.+)");

  /**
   * A word: the flag whose value it is or else the previous word, the text before that value, and
   * the value.
   */
  private record FlaggedWord(String flag, String prefix, String value) {}

  private final SecretText secrets;
  private final SecretPlaceholders placeholders;

  /** The files whose whole content is a secret, each with its key in that secret. */
  private final Map<String, String> secretFiles = new TreeMap<>();

  /** Creates an instance for a saved session. */
  public SecretValues() {
    this(new SecretText(new SecretPlaceholders(Optional.empty())));
  }

  SecretValues(SecretText secrets) {
    this.secrets = secrets;
    this.placeholders = secrets.placeholders();
  }

  /** Returns the mask for the requests of real clients. It uses the same numbers. */
  public ValueMask mask() {
    return new CommandOutline(placeholders::ofClient);
  }

  /** Returns the placeholders, by value, of what must occur nowhere else in a scenario's text. */
  public Map<String, String> hiddenIn(String text) {
    return placeholders.byValue(text);
  }

  /** Returns a command without secrets. A line that may have one and does not parse is removed. */
  public ClientCommand hide(ClientCommand command) {
    var omissions = new ArrayList<>(command.omissions());
    var files = new TreeMap<>(command.files());
    String line = command.line();
    Optional<List<FlaggedWord>> words = parse(line);
    if (words.isPresent()) {
      hideFiles(words.get(), files);
      line = hideLine(line, words.get());
    } else {
      files.clear();
      if (SecretRules.SUSPECT.matcher(line).find()) {
        line = "";
        omissions.add("a malformed command that may contain a secret");
      }
    }
    if (line.equals(command.line()) && files.equals(command.files())) {
      return command;
    }
    omissions.add(OMISSION);
    return new ClientCommand(line, files, List.copyOf(omissions));
  }

  /** Finds the secrets that a script of the shell assigns or writes, for {@link #hiddenIn}. */
  public void findInScript(String script) {
    for (MatchResult found : DOCUMENT.matcher(script).results().toList()) {
      String document = found.group(found.group(1) == null ? 3 : 1);
      boolean dropsTabs = found.group().startsWith("<<-");
      SecretDocument.hideAny(secrets, dropsTabs ? document.replaceAll("(?m)^\t+", "") : document);
    }
    // The shell computes a value that begins with a dollar sign, and a password ends with its word.
    secrets.inText(script.replaceAll("[= ]\"?[$`]\\S*", "").replaceAll("(?m)^(?=[\\w.-]+=)", "; "));
  }

  private static Optional<List<FlaggedWord>> parse(String line) {
    var words = new ArrayList<FlaggedWord>();
    String previous = "";
    try {
      for (MatchResult quoted : Passwords.WORD.matcher(line).results().toList()) {
        String word = String.join("", DockerCommandLine.parse(quoted.group()));
        Matcher joined = JOINED_FLAG.matcher(word);
        if (!SecretRules.LOGIN_FLAG.matcher(previous).matches() && joined.matches()) {
          words.add(
              new FlaggedWord(
                  joined.group(1), word.substring(0, joined.start(2)), joined.group(2)));
        } else {
          words.add(new FlaggedWord(previous, "", word));
        }
        previous = word;
      }
      // Standard input is one word at the end. Any other form is a typing error that may hold a
      // secret.
      boolean hasInput = words.stream().anyMatch(word -> word.value().startsWith("<<<"));
      return hasInput && !words.getLast().flag().equals("<<<")
          ? Optional.empty()
          : Optional.of(words);
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Returns the command's name and arguments, without variables and flags, each with a space after
   * it.
   */
  private static String outline(List<FlaggedWord> words) {
    var outline = new StringBuilder();
    for (FlaggedWord word : words) {
      boolean isValue =
          !word.prefix().isEmpty()
              || word.flag()
                  .matches(
                      "<<<|-[npo]|--(namespace|context|as|as-group|request-timeout|type|patch|output)");
      if (!isValue && word.value().matches("\\w[\\w./,-]*")) {
        outline.append(word.value()).append(' ');
      }
    }
    return outline.toString().replaceFirst("^((then|do|sudo|ssh \\S+) )*(docker|kubectl) ", "");
  }

  private void hideFiles(List<FlaggedWord> words, Map<String, String> files) {
    String outline = outline(words);
    for (String path : files.keySet()) {
      String key = keyOfFile(path, words);
      if (outline.matches("(secret create|create secret) .*") || secrets.isPasswordName(key)) {
        secretFiles.put(relative(path), key);
      }
    }
    // Stack files come first, because they name the secret files and variables.
    var documents = new TreeMap<String, String>();
    for (FlaggedWord word : words) {
      if (word.flag().equals("<<<") && outline.startsWith("stack ")) {
        hideDocument(word.value());
      }
      for (String path : files.keySet()) {
        if (!outline.matches("(image )?build .*") && isDocument(word, relative(path))) {
          documents.put(path, hideDocument(files.get(path)));
        }
      }
    }
    files.replaceAll((path, text) ->
        documents.containsKey(path) ? documents.get(path) : hideOtherFile(path, text));
  }

  private static boolean isDocument(FlaggedWord word, String path) {
    return word.flag().matches("-R?f|--filename")
        || (word.flag().matches("-d?c|--compose-file")
            && Stream.of(word.value().split(",", -1))
                .anyMatch(given -> relative(given).equals(path)));
  }

  /** Returns the key that {@code --from-file} gives a file. */
  private static String keyOfFile(String path, List<FlaggedWord> words) {
    for (FlaggedWord word : words) {
      String[] pair = word.value().split("=", 2);
      if (pair.length == 2 && relative(pair[1]).equals(relative(path))) {
        return pair[0];
      }
    }
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** Hides the secrets in a manifest or a stack file, and notes the files of its secrets. */
  String hideDocument(String text) {
    var document = new SecretDocument(secrets, text);
    String hidden = document.hide(SecretScope.PUBLIC);
    document.secretFiles().forEach(path -> secretFiles.put(relative(path), ""));
    return hidden;
  }

  String hideOtherFile(String path, String text) {
    Optional<String> key = secretKey(path);
    return key.isPresent()
        ? placeholders.ofKey(key.get(), text)
        : SecretDocument.hideAny(secrets, text);
  }

  /** A stack file's paths are relative to its directory, and a variable in them can be any text. */
  private Optional<String> secretKey(String path) {
    for (Map.Entry<String, String> file : secretFiles.entrySet()) {
      String pattern =
          Pattern.quote(file.getKey()).replaceAll("\\$(\\{[^}]*}|\\w+)/?", "\\\\E.*\\\\Q");
      if (relative(path).matches("(.*/)?" + pattern)) {
        return Optional.of(file.getValue());
      }
    }
    return Optional.empty();
  }

  /** Returns the part of a path after its last {@code ./} or {@code ../}. */
  private static String relative(String path) {
    return path.replaceAll("/+", "/").replaceFirst("^([^$]*/)?\\.\\.?/|^/root/|^~/", "");
  }

  private String hideLine(String line, List<FlaggedWord> words) {
    String outline = outline(words);
    var result = new StringBuilder();
    Matcher quoted = Passwords.WORD.matcher(line);
    for (int i = 0; quoted.find(); i++) {
      FlaggedWord word = words.get(i);
      boolean isHashed =
          i > 0
              && outline.contains("htpasswd ")
              && SecretRules.HTPASSWD_FLAGS.matcher(words.get(i - 1).flag()).matches();
      String hidden =
          isHashed ? placeholders.of(word.value()) : hideWord(outline, word.flag(), word.value());
      boolean isStepVariable =
          outline.startsWith("swarm ") && word.value().matches("\\$[A-Z][A-Z0-9_]*");
      if (!hidden.equals(word.value()) && !isStepVariable) {
        quoted.appendReplacement(
            result, Matcher.quoteReplacement(StepQuoting.quote(word.prefix() + hidden)));
      }
    }
    return secrets.inLogins("", quoted.appendTail(result).toString());
  }

  private String hideWord(String outline, String flag, String value) {
    if (outline.startsWith("login ") && SecretRules.LOGIN_FLAG.matcher(flag).matches()) {
      return value.isBlank() ? value : placeholders.of(value.replaceFirst("\\R\\z", ""));
    } else if (outline.startsWith("login ")) {
      return secrets.inText(value);
    } else if (flag.equals("<<<")) {
      return hideInput(outline, value);
    } else if (outline.startsWith("create secret ") && flag.equals("--from-literal")) {
      String[] pair = value.split("=", 2);
      return pair.length == 2
          ? pair[0] + "=" + placeholders.ofKey(pair[0], pair[1])
          : placeholders.of(value);
    } else if (outline.startsWith("patch ") && flag.matches("-p|--patch")) {
      // A file may name a secret too.
      boolean ofSecret =
          outline.matches("(?i)patch (.*[ ,])?(secrets?[ /.,]|\\S*\\.(ya?ml|json) ).*|patch ");
      return new SecretDocument(secrets, value)
          .hide(ofSecret ? SecretScope.SECRET : SecretScope.PUBLIC);
    } else if (flag.equals("--from-file") || outline.matches("(service scale|set image) .*")) {
      return value;
    } else if (flag.matches("--mount(-add)?|--selector|--labels")) {
      return Stream.of(value.split(",", -1))
          .map(field -> secrets.inText("," + field))
          .collect(Collectors.joining())
          .substring(1);
    }
    return secrets.inWord(flag, value, rest -> SecretDocument.hideAny(secrets, rest));
  }

  private String hideInput(String outline, String input) {
    if (outline.startsWith("secret create ")) {
      return placeholders.of(input);
    }
    return outline.matches("(apply|create|delete|replace|stack) .*")
        ? hideDocument(input)
        : SecretDocument.hideAny(secrets, input);
  }
}
