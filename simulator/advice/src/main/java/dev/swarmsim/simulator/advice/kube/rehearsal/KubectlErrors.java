package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.base.text.SecretRules;
import dev.swarmsim.simulator.run.CommandEnd;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Why kubectl has failed, without private values. Its own output quotes arguments, patches and
 * templates, so a rejection is worded from the server's response.
 *
 * @param lines the errors that the real kubectl has too
 * @param doubts the errors that may be due only to what the copy lacks
 * @param undefined the objects whose kinds kubectl does not know, and the real cluster may
 */
public record KubectlErrors(List<String> lines, List<String> doubts, List<Undefined> undefined) {
  /**
   * An object of a kind that the copy lacks.
   *
   * @param apiVersion empty if an argument names it, and no manifest
   * @param name "..." in that case
   */
  public record Undefined(String kind, String apiVersion, String name) {}

  private static final Pattern UNKNOWN_KIND =
      Pattern.compile(
          "no matches for kind \"(.*)\" in version \"((.*)/.*)\"|doesn't have a resource type"
              + " \"(.*)\"");

  private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

  /** The cause of a rejection: its type, a value in JSON, and perhaps a detail. */
  private static final Pattern CAUSE =
      Pattern.compile(
          "(?s)((?:Invalid|Unsupported|Duplicate) value: |Not found: )("
              + QUOTED
              + "|[\\w.*]*[{\\[].*[}\\]]|[-\\w.+]+)(: .*)?");

  /** An object, even an unclosed one, or the rest of a parser's message, which quotes its input. */
  private static final Pattern INPUT =
      Pattern.compile(
          "(?s)(\\{|map\\[)(.*[}\\]]|.*)|(?<=yaml: )(?!line \\d).*|(?<=yaml: line \\d{1,9}:"
              + " ).*|(?<=parsing time ).*|(?<=unmarshal number )(?!into)\\S+");

  /** Returns whether the words of a command may have a private value. */
  public static boolean hasPrivateWords(List<String> words) {
    return words.stream().anyMatch(SecretRules.PRIVATE_KUBECTL_WORD.asMatchPredicate());
  }

  /**
   * Returns the errors of a command.
   *
   * @param words those after {@code kubectl}
   * @param unknown returns the doubt about a kind of which the copy may lack objects
   * @param compared whether the caller knows what becomes of the missing objects of a kind
   */
  public static KubectlErrors of(
      List<String> words,
      CommandEnd end,
      List<UserWrite> writes,
      Function<ApiKind, List<String>> unknown,
      Predicate<ApiKind> compared,
      boolean withValues) {
    var lines = new LinkedHashSet<String>();
    var doubts = new ArrayList<String>();
    var undefined = new LinkedHashSet<Undefined>();
    if (end.exitCode() == 0) {
      return new KubectlErrors(List.of(), List.of(), List.of());
    }
    boolean expected = false;
    for (UserWrite write : writes) {
      ApiKind kind = write.request().kind();
      if (write.result().succeeded()
          || writes.stream()
              .anyMatch(
                  other -> other.result().succeeded() && other.request().equals(write.request()))) {
        continue;
      }
      // Whether a patch is valid depends on the stored object, of which the copy has only a
      // stand-in.
      boolean invalid =
          write.result().code() == 400
              || (write.result().code() == 422 && write.before().isEmpty());
      if (compared.test(kind) && write.result().code() == 404) {
        expected = true;
      } else if (!unknown.apply(kind).isEmpty() && !invalid) {
        doubts.addAll(unknown.apply(kind));
      } else {
        lines.add(
            kind.resource().singular() + " " + write.label() + ": " + rejection(write, withValues));
      }
    }
    boolean explained = !lines.isEmpty() || !doubts.isEmpty();
    for (String line : end.output().lines().toList()) {
      Matcher custom = UNKNOWN_KIND.matcher(line);
      Optional<ApiKind> unread =
          ApiKind.BUILT_IN.stream()
              .filter(kind ->
                  line.contains("(NotFound)")
                      && line.matches(".*: " + kind.plural() + "[. ].*")
                      && !unknown.apply(kind).isEmpty())
              .findFirst();
      if (!unknown.apply(ApiKind.DEFINITION).isEmpty()
          && custom.find()
          && !isBuiltIn(custom.group(3))) {
        undefined.add(
            custom.group(1) == null
                ? new Undefined(custom.group(4), "", "...")
                : new Undefined(
                    custom.group(1),
                    custom.group(2),
                    line.replaceFirst(".*? name: \"([^\"]*)\".*", "$1")));
      } else if (unread.isPresent()) {
        expected |= compared.test(unread.get());
        doubts.addAll(compared.test(unread.get()) ? List.of() : unknown.apply(unread.get()));
      } else if (line.matches(
              "(error: )?(resource mapping|error parsing|error validating|unable to decode).*")
          || (!explained && line.matches("(error|Error from|cannot delete).*"))) {
        lines.add(withValues ? line : withoutInput(withoutArguments(line, words)));
      }
    }
    if (lines.isEmpty() && doubts.isEmpty() && undefined.isEmpty() && !expected) {
      lines.add("exit code " + end.exitCode() + "; --show-run prints its output");
    }
    return new KubectlErrors(List.copyOf(lines), doubts, List.copyOf(undefined));
  }

  /** Returns the warnings of a command, each without the word "Warning". */
  public static List<String> warnings(CommandEnd end, boolean withValues) {
    return end.output()
        .lines()
        .filter(line -> line.startsWith("Warning: "))
        .map(line -> line.substring("Warning: ".length()))
        .map(text -> withValues ? text : withoutInput(text))
        .toList();
  }

  /** A removed version of a built-in group is really unknown. */
  private static boolean isBuiltIn(String group) {
    return "extensions".equals(group)
        || ApiKind.BUILT_IN.stream().anyMatch(kind -> kind.resource().group().equals(group));
  }

  private static String rejection(UserWrite write, boolean withValues) {
    List<Tree> causes = write.result().body().trees("details.causes");
    if (causes.isEmpty()) {
      return withValues ? write.result().message() : withoutInput(write.result().message());
    }
    // Nothing says which fields of a custom resource are private.
    boolean custom = write.request().kind() == ApiKind.CUSTOM;
    return causes.stream()
        .map(cause -> {
          String field = cause.text("field");
          String message = cause.text("message");
          return (field.isEmpty() ? "" : field + ": ")
              + (withValues
                  ? message
                  : withoutValue(
                      message, custom || SecretRules.PRIVATE_FIELD.matcher(field).matches()));
        })
        .collect(Collectors.joining("; "));
  }

  private static String withoutValue(String message, boolean isPrivate) {
    // Further lines are a diff of the pod's spec.
    String first = message.lines().findFirst().orElse("");
    Matcher cause = CAUSE.matcher(first);
    if (!cause.matches()) {
      return withoutInput(isPrivate ? first.replaceAll(QUOTED, Advice.HIDDEN) : first);
    }
    String value = cause.group(2);
    String detail = Objects.requireNonNullElse(cause.group(3), "");
    if (!isPrivate && !value.matches(".*[{\\[].*")) {
      return cause.group(1) + value + withoutInput(detail);
    }
    // The detail may repeat the value.
    return cause.group(1) + Advice.HIDDEN + withoutInput(detail.replace(value, Advice.HIDDEN));
  }

  /**
   * Cuts an error of the client where it may begin to quote a private argument or its old value.
   */
  private static String withoutArguments(String line, List<String> words) {
    String prefix = "error: ";
    if (!line.startsWith(prefix) || !hasPrivateWords(words)) {
      return line;
    }
    Matcher start =
        Pattern.compile(
                words.stream()
                    .filter(word -> !word.matches("patch|annotate|--[a-z-]*"))
                    .map(word -> word.replaceFirst("^--[a-z-]+=", ""))
                    .filter(word -> !word.isEmpty())
                    .map(word ->
                        "|(?<!\\w)"
                            + Pattern.quote(word.lines().findFirst().orElse(word))
                            + "(?!\\w)")
                    .collect(Collectors.joining("", "[\"\\[]|: | \\(", "")))
            .matcher(line);
    return !start.find(prefix.length())
        ? line
        : line.substring(0, start.start()).strip()
            + " "
            + Advice.HIDDEN
            + "; --with-values shows it";
  }

  private static String withoutInput(String message) {
    return INPUT.matcher(message).replaceAll(Advice.HIDDEN);
  }
}
