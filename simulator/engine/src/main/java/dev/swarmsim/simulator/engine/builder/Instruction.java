package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One instruction of a Dockerfile.
 *
 * @param text as written, with continuation lines joined
 * @param flags the leading {@code --name=value} options; a line for each {@code --mount}
 * @param rest the text after keyword and flags
 * @param escape the Dockerfile's escape character
 * @param documents its here-documents, in order
 */
record Instruction(
    Keyword keyword,
    String text,
    SortedMap<String, String> flags,
    String rest,
    char escape,
    List<Heredoc> documents) {
  private static final Pattern FLAG = Pattern.compile("\\G--([^\\s=]+)(?:=(\\S*))?\\s*");
  private static final List<String> SWITCHES = List.of("keep-git-dir", "link");
  private static final Pattern MODE =
      Pattern.compile("0*[0-7]{1,4}|([ugoa]*[-+=][rwxXstugo]*,?){1,9}|.*\\$.*");

  /** The instructions, each with its flags. */
  enum Keyword {
    ADD("checksum chmod chown keep-git-dir link"),
    ARG(""),
    CMD(""),
    COPY("chmod chown from link"),
    ENTRYPOINT(""),
    ENV(""),
    EXPOSE(""),
    FROM("platform"),
    HEALTHCHECK("interval retries start-interval start-period timeout"),
    LABEL(""),
    MAINTAINER(""),
    ONBUILD(""),
    RUN("mount network"),
    SHELL(""),
    STOPSIGNAL(""),
    USER(""),
    VOLUME(""),
    WORKDIR("");

    private final String flags;

    Keyword(String flags) {
      this.flags = flags;
    }
  }

  /**
   * Parses and validates an instruction.
   *
   * @param following the next lines, of which it consumes its here-documents
   * @throws BuildException with Docker's message, without the line number
   */
  static Instruction parse(String line, char escape, Iterator<String> following) {
    String[] parts = line.strip().split("\\s+", 2);
    String name = parts[0].toUpperCase(Locale.ROOT);
    requireOneOf(
        name, Stream.of(Keyword.values()).map(Keyword::name).toList(), "unknown instruction: ");
    Keyword keyword = Keyword.valueOf(name);
    String arguments = parts.length > 1 ? parts[1] : "";
    var flags = new TreeMap<String, String>();
    int end = 0;
    for (Matcher flag = FLAG.matcher(arguments); flag.find(); end = flag.end()) {
      requireOneOf(flag.group(1), List.of(keyword.flags.split(" ", -1)), "Unknown flag: ");
      if (flag.group(2) == null && !SWITCHES.contains(flag.group(1))) {
        throw new BuildException("Missing a value on flag: " + flag.group(1));
      }
      if (flags.containsKey(flag.group(1)) && !flag.group(1).equals("mount")) {
        throw new BuildException("Duplicate flag specified: " + flag.group(1));
      }
      flags.merge(
          flag.group(1),
          Objects.requireNonNullElse(flag.group(2), "true").replaceAll("[\"']", ""),
          (earlier, next) -> earlier + "\n" + next);
    }
    var instruction =
        new Instruction(keyword, line.strip(), flags, arguments.substring(end), escape, List.of())
            .withDocuments(following);
    instruction.validate();
    return instruction;
  }

  private Instruction withDocuments(Iterator<String> lines) {
    boolean allowed =
        keyword == Keyword.ONBUILD
            ? rest.matches("(?is)(ADD|COPY|RUN)\\s.*")
            : keyword == Keyword.ADD || keyword == Keyword.COPY || keyword == Keyword.RUN;
    if (!allowed || json().isPresent()) {
      return this;
    }
    var all = new ArrayList<Heredoc>();
    words().forEach(word -> Heredoc.read(word, lines).ifPresent(all::add));
    if (keyword != Keyword.ONBUILD) {
      return new Instruction(keyword, text, flags, rest, escape, all);
    }
    // A trigger is stored as text, and parsed again by the next build.
    var trigger = new StringBuilder(rest);
    all.forEach(
        document -> trigger.append('\n').append(document.written()).append(document.name()));
    return new Instruction(keyword, text, flags, trigger.toString(), escape, List.of());
  }

  static void requireOneOf(String word, List<String> known, String error) {
    if (!known.contains(word)) {
      throw new BuildException(
          error
              + word
              + Suggestions.nearest(word, known)
                  .filter(near -> !near.isEmpty())
                  .map(near -> " (did you mean " + near + "?)")
                  .orElse(""));
    }
  }

  private void validateFlag(String name, String value) {
    switch (name) {
      case "chmod" -> {
        if (!MODE.matcher(value).matches()) {
          throw new BuildException(
              "invalid chmod parameter: '%s'. it should be octal string and between 0 and 07777"
                  .formatted(value));
        }
      }
      case "keep-git-dir", "link" ->
          requireOneOf(
              value.toLowerCase(Locale.ROOT),
              List.of("false", "true"),
              "expecting boolean value for flag " + name + ", not: ");
      case "network" ->
          requireOneOf(value, List.of("default", "host", "none"), "invalid network mode ");
      default -> {}
    }
  }

  private void validate() {
    flags.forEach(this::validateFlag);
    switch (keyword) {
      case ADD, COPY ->
          require(
              list().size() >= 2,
              "requires at least two arguments, but only one was provided. Destination could not be"
                  + " determined");
      case ARG, EXPOSE, VOLUME -> requireArgument();
      case ENV, LABEL -> {
        requireArgument();
        pairs().forEach(pair -> require(!pair.getKey().isEmpty(), "names can not be blank"));
      }
      case MAINTAINER, STOPSIGNAL, USER, WORKDIR ->
          require(!rest.isEmpty(), "requires exactly one argument");
      case SHELL ->
          require(
              json().filter(words -> !words.isEmpty()).isPresent(),
              "requires the arguments to be in JSON form");
      case FROM -> validateFrom();
      case ONBUILD -> validateTrigger();
      case HEALTHCHECK -> {
        requireArgument();
        var _ = healthCheck();
      }
      case CMD, ENTRYPOINT, RUN -> {
        var _ = json();
      }
    }
  }

  private void validateFrom() {
    List<String> words = words();
    require(
        words.size() == 1 || (words.size() == 3 && words.get(1).equalsIgnoreCase("as")),
        "requires either one or three arguments");
    if (!stageName().matches("([a-z][a-z0-9_.-]*)?")) {
      throw new BuildException(
          "invalid name for build stage: \"%s\", name can't start with a number or contain symbols"
              .formatted(words.get(2)));
    }
  }

  private void validateTrigger() {
    requireArgument();
    String trigger = words().getFirst().toUpperCase(Locale.ROOT);
    if (trigger.equals("ONBUILD")) {
      throw new BuildException("Chaining ONBUILD via `ONBUILD ONBUILD` isn't allowed");
    }
    if (trigger.equals("FROM") || trigger.equals("MAINTAINER")) {
      throw new BuildException(trigger + " isn't allowed as an ONBUILD trigger");
    }
  }

  private void requireArgument() {
    require(!rest.isEmpty(), "requires at least one argument");
  }

  private void require(boolean holds, String error) {
    if (!holds) {
      throw new BuildException(keyword + " " + error);
    }
  }

  /** Returns the mounts of RUN. */
  List<RunMount> mounts(UnaryOperator<String> expand) {
    return flags
        .getOrDefault("mount", "")
        .lines()
        .map(text -> RunMount.parse(text, expand))
        .toList();
  }

  /** Returns the name after {@code FROM image AS}, in lower case; empty for none. */
  String stageName() {
    return words().size() == 3 ? words().get(2).toLowerCase(Locale.ROOT) : "";
  }

  /**
   * Returns the arguments of the exec form; empty for the shell form, which includes invalid JSON.
   */
  Optional<List<String>> json() {
    return json(rest);
  }

  private static Optional<List<String>> json(String text) {
    try {
      if (!text.startsWith("[") || !(Json.parse(text) instanceof List<?> items)) {
        return Optional.empty();
      }
      if (!items.stream().allMatch(String.class::isInstance)) {
        throw new BuildException(
            "When using JSON array syntax, arrays must be comprised of strings only");
      }
      return Optional.of(items.stream().map(String::valueOf).toList());
    } catch (JsonException shellForm) {
      return Optional.empty();
    }
  }

  /** Returns the command of RUN, CMD or ENTRYPOINT. */
  List<String> command(ImageConfig config) {
    return json().orElseGet(() -> config.inShell(rest));
  }

  /** Returns the arguments of an instruction that takes a JSON array or words. */
  List<String> list() {
    return json().orElseGet(this::words);
  }

  /** Splits the arguments at white space outside quotes. Quotes and escapes stay in the words. */
  List<String> words() {
    var words = new ArrayList<String>();
    int start = 0;
    char quote = 0;
    boolean escaped = false;
    for (int i = 0; i < rest.length(); i++) {
      char next = rest.charAt(i);
      if (escaped || (next == escape && quote != '\'')) {
        escaped = !escaped;
      } else if (quote != 0) {
        quote = next == quote ? 0 : quote;
      } else if (next == '"' || next == '\'') {
        quote = next;
      } else if (Character.isWhitespace(next)) {
        words.add(rest.substring(start, i));
        start = i + 1;
      }
    }
    words.add(rest.substring(start));
    words.removeIf(String::isEmpty);
    return words;
  }

  /** Returns the unexpanded names and values of ENV or LABEL: {@code a=1 b=2}, or {@code a 1}. */
  List<Map.Entry<String, String>> pairs() {
    List<String> words = words();
    if (!words.getFirst().contains("=")) {
      require(words.size() > 1, "must have two arguments");
      return List.of(
          Map.entry(words.getFirst(), rest.substring(words.getFirst().length()).strip()));
    }
    var pairs = new ArrayList<Map.Entry<String, String>>();
    for (String word : words) {
      String[] pair = word.split("=", 2);
      if (pair.length < 2) {
        throw new BuildException(
            "Syntax error - can't find = in %s. Must be of the form: name=value"
                .formatted(Json.compact(word)));
      }
      pairs.add(Map.entry(pair[0], pair[1]));
    }
    return List.copyOf(pairs);
  }

  /** Returns the check that HEALTHCHECK defines. */
  HealthCheck healthCheck() {
    String[] parts = rest.split("\\s+", 2);
    String type = parts[0].toUpperCase(Locale.ROOT);
    if (type.equals("NONE")) {
      require(parts.length == 1, "NONE takes no arguments");
      return HealthCheck.newBuilder().addTest(type).build();
    }
    if (!type.equals("CMD")) {
      throw new BuildException("Unknown type \"%s\" in HEALTHCHECK (try CMD)".formatted(type));
    }
    if (parts.length == 1) {
      throw new BuildException("Missing command after HEALTHCHECK CMD");
    }
    String retries = flags.getOrDefault("retries", "0");
    if (!retries.matches("\\d{1,9}")) {
      throw new BuildException("--retries must be at least 1 (not %s)".formatted(retries));
    }
    Optional<List<String>> exec = json(parts[1]);
    return HealthCheck.newBuilder()
        .addTest(exec.isPresent() ? "CMD" : "CMD-SHELL")
        .addAllTest(exec.orElse(List.of(parts[1])))
        .setInterval(nanos("interval"))
        .setTimeout(nanos("timeout"))
        .setStartPeriod(nanos("start-period"))
        .setStartInterval(nanos("start-interval"))
        .setRetries(Long.parseLong(retries))
        .build();
  }

  private long nanos(String flag) {
    String text = flags.getOrDefault(flag, "0");
    try {
      long nanos = text.equals("0") ? 0 : Durations.parse(text);
      if (nanos > 0 && nanos < TimeUnit.MILLISECONDS.toNanos(1)) {
        throw new BuildException("Interval \"%s\" cannot be less than 1ms".formatted(flag));
      }
      return nanos;
    } catch (TextException malformed) {
      throw new BuildException(
          "time: %s duration \"%s\""
              .formatted(text.matches("[0-9.]+") ? "missing unit in" : "invalid", text));
    }
  }
}
