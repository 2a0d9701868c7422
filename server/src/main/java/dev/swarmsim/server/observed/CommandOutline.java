package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the private parts of a container's command, and keeps what the simulated shell needs to run
 * it: the programs that it implements, their flags, times, exit codes and local ports. Any other
 * command becomes one placeholder, which the shell treats as an unknown program.
 */
record CommandOutline(BinaryOperator<String> placeholders) implements ValueMask {
  private static final Pattern SHELL = Pattern.compile("((/usr)?/bin/)?(ba|a)?sh -[eux]*c");
  private static final Pattern OPERATOR = Pattern.compile("&&|\\|\\||[;|&\\n]");
  private static final Pattern TOKEN =
      Pattern.compile(
          "#[^\\n]*+|[12]?>&[12]|[12]?>>?|"
              + OPERATOR
              + "|(?s:'[^']*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|\\$\\([^)]*+\\)|\\\\.|[^\\s;|&>])++");
  private static final Set<String> KEYWORDS =
      Set.of("while", "until", "do", "done", "if", "then", "elif", "else", "fi", "!", "exec");
  private static final Set<String> BUILTINS =
      Set.of(":", "break", "continue", "exit", "export", "set", "wait");

  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Z_]+=[^=].*");
  private static final Pattern LOCAL_URL =
      Pattern.compile("((?:http://)?(?:localhost|127\\.0\\.0\\.1)(?::\\d{1,5})?)(?:/(.*))?");

  @Override
  public String text(String name, String value) {
    return placeholders.apply(name, value);
  }

  @Override
  public List<String> command(List<String> entrypoint, List<String> words) {
    var all = new ArrayList<>(entrypoint);
    all.addAll(words);
    if (words.isEmpty()) {
      return words;
    } else if (all.size() == 3 && SHELL.matcher(all.get(0) + " " + all.get(1)).matches()) {
      all.set(2, script(all.get(2)));
      return List.copyOf(all.subList(entrypoint.size(), all.size()));
    }
    return simple(all)
        .map(shown -> shown.subList(entrypoint.size(), shown.size()))
        .orElseGet(() -> List.of(text(String.join(" ", words))));
  }

  private String script(String script) {
    var shown = new ArrayList<String>();
    var words = new ArrayList<String>();
    for (MatchResult match : TOKEN.matcher(script.replace("\\\n", "") + "\n").results().toList()) {
      String token = match.group();
      if (token.contains("<<")
          || (words.isEmpty() && token.matches("(?s)for|case|function|[({].*|\\w+\\(.*"))) {
        // This syntax cannot be split into commands, so hide the whole script.
        return text(script);
      } else if (OPERATOR.matcher(token).matches()) {
        boolean ends = !words.isEmpty() || (!shown.isEmpty() && shown.getLast().matches("done|fi"));
        if (!words.isEmpty()) {
          shown.addAll(simple(words).orElseGet(() -> List.of(text(String.join(" ", words)))));
        }
        if (ends) {
          shown.add(token.replace('\n', ';'));
        }
        words.clear();
      } else if (words.isEmpty() && KEYWORDS.contains(token)) {
        shown.add(token);
      } else if (!token.startsWith("#")) {
        words.add(token.replaceFirst("^(['\"])([\\w/:.-]+)\\1$", "$2"));
      }
    }
    return String.join(" ", shown).replace(" ;", ";").replaceFirst(";$", "");
  }

  /** Masks a simple command word by word; empty if it must be hidden as a whole. */
  private Optional<List<String>> simple(List<String> words) {
    String program = words.getFirst();
    if (words.size() == 1 && ASSIGNMENT.matcher(program).matches()) {
      return argument("export", "", program).map(List::of);
    } else if (SHELL.matcher(String.join(" ", words)).matches()) {
      return Optional.of(words);
    } else if (!Utilities.isProgram(program) && !BUILTINS.contains(program)) {
      return Optional.empty();
    }
    var shown = new ArrayList<>(List.of(program));
    for (int i = 1; i < words.size(); i++) {
      argument(program, words.get(i - 1), words.get(i)).ifPresent(shown::add);
    }
    return shown.size() == words.size() ? Optional.of(shown) : Optional.empty();
  }

  private Optional<String> argument(String program, String previous, String word) {
    Matcher url = LOCAL_URL.matcher(word);
    if (SecretRules.PLAIN_ARGUMENT.matcher(word).matches()
        || SecretRules.PLAIN_NUMBER.matcher(previous + " " + word).matches()) {
      return Optional.of(word);
    } else if (program.equals("export") && ASSIGNMENT.matcher(word).matches()) {
      String[] pair = word.split("=", 2);
      return Optional.of(pair[0] + "=" + text(pair[0], pair[1]));
    } else if (url.matches()) {
      return Optional.of(
          url.group(2) == null || url.group(2).isEmpty() ? word : url.group(1) + "/?" + text(word));
    } else if (word.startsWith("/tmp/")
        || previous.matches("[12]?>>?")
        || program.endsWith("touch")) {
      // A probe may read the file that the command writes.
      return Optional.of("/tmp/" + text(word));
    }
    return program.matches(".*(echo|printf)") ? Optional.of(text(word)) : Optional.empty();
  }
}
