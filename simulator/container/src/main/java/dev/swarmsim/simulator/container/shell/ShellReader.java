package dev.swarmsim.simulator.container.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses shell scripts. Any unsupported syntax rejects the whole script. */
public final class ShellReader {
  private static final Pattern REDIRECTION = Pattern.compile("(&|\\d*)(>>|>|<)[ \\t]*(&[12])?");
  private static final Pattern ASSIGNED = Pattern.compile("([A-Za-z_]\\w*)=");
  private static final Pattern BETWEEN = Pattern.compile("(#[^\n]*|[ \t\r\n]|\\\\\n|;(?!;))*+");
  private static final Pattern LINE_END = Pattern.compile(";?[ \\t]*+([#\n]|\\z)");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern KEYWORD =
      Pattern.compile("(while|until|for|if|then|elif|else|fi|do|done|in|[{}!])(?=[\\s;)]|$)");

  private static final Redirection ERRORS_TO_OUTPUT =
      new Redirection(true, Redirection.Kind.STDOUT, Word.literal(""));

  private final WordReader in;

  ShellReader(WordReader in) {
    this.in = in;
  }

  /**
   * Parses a script.
   *
   * @throws IllegalArgumentException if it is malformed, or has syntax such as functions, arrays or
   *     {@code case}
   */
  public static Script read(String text) {
    return read(new WordReader(text));
  }

  /** Returns whether a text ends inside a quote or a command, so that more lines must follow. */
  public static boolean isIncomplete(String text) {
    try {
      read(text);
      return false;
    } catch (IllegalArgumentException malformed) {
      return malformed instanceof IncompleteScriptException;
    }
  }

  static Script read(WordReader in) {
    Script script = new ShellReader(in).script(Set.of());
    if (!in.atEnd()) {
      throw in.syntaxError();
    }
    return script;
  }

  /** Parses up to one of the given keywords, a closing parenthesis, or the end. */
  Script script(Set<String> ends) {
    List<Script.Step> steps = new ArrayList<>();
    var joint = Script.Joint.ALWAYS;
    while (true) {
      skipLines();
      if (in.atEnd() || in.next() == ')' || ends.contains(keyword())) {
        if (joint != Script.Joint.ALWAYS) {
          throw in.syntaxError();
        }
        return new Script(steps);
      }
      boolean negated = accept("!");
      in.skipBlanks();
      ShellCommand command = in.nested(this::pipeline);
      in.skipBlanks();
      steps.add(new Script.Step(joint, negated, command, in.here(LINE_END).lookingAt()));
      if (in.accept("&&")) {
        joint = Script.Joint.IF_TRUE;
      } else if (in.accept("||")) {
        joint = Script.Joint.IF_FALSE;
      } else if (joint == Script.Joint.ALWAYS && in.accept("&")) {
        steps.add(
            new Script.Step(
                joint, false, new ShellCommand.Background(steps.removeLast().command()), false));
      } else {
        joint = Script.Joint.ALWAYS;
        boolean ended = in.atEnd() || ";\n)#".indexOf(in.next()) >= 0;
        if (!ended || in.starts(";;")) {
          throw in.syntaxError();
        }
      }
    }
  }

  private ShellCommand pipeline() {
    ShellCommand first = command();
    List<Redirection> redirections = new ArrayList<>();
    do {
      in.skipBlanks();
    } while (redirections.size() <= WordReader.MAX_NESTING && acceptRedirection(redirections));
    first = redirected(first, redirections);
    if (in.starts("||") || !in.accept("|")) {
      return first;
    } else if (in.accept("&")) {
      first = redirected(first, List.of(ERRORS_TO_OUTPUT));
    }
    skipLines();
    if (in.atEnd()) {
      throw in.syntaxError();
    }
    return new ShellCommand.Pipe(first, in.nested(this::pipeline));
  }

  private static ShellCommand redirected(ShellCommand command, List<Redirection> redirections) {
    return redirections.isEmpty()
        ? command
        : new ShellCommand.Redirected(command, List.copyOf(redirections));
  }

  private ShellCommand command() {
    String keyword = keyword();
    if (keyword.isEmpty()) {
      return in.starts("(") ? subshell() : simple();
    }
    in.goTo(in.at() + keyword.length());
    return switch (keyword) {
      case "while" -> loop(false);
      case "until" -> loop(true);
      case "for" -> each();
      case "if" -> choice();
      case "{" -> {
        Script script = script(Set.of("}"));
        expect("}");
        yield new ShellCommand.Group(script, false);
      }
      default -> throw in.syntaxError();
    };
  }

  private ShellCommand subshell() {
    if (in.starts("((")) {
      throw in.syntaxError();
    }
    in.goTo(in.at() + 1);
    Script script = script(Set.of());
    if (!in.accept(")")) {
      throw in.syntaxError();
    }
    return new ShellCommand.Group(script, true);
  }

  private ShellCommand loop(boolean until) {
    Script condition = script(Set.of("do"));
    return new ShellCommand.Loop(condition, until, body());
  }

  private Script body() {
    expect("do");
    Script body = script(Set.of("done"));
    if (body.steps().isEmpty()) {
      throw in.syntaxError();
    }
    expect("done");
    return body;
  }

  private ShellCommand each() {
    in.skipBlanks();
    Matcher name = in.here(NAME);
    if (!name.lookingAt()) {
      throw in.syntaxError();
    }
    in.goTo(name.end());
    in.skipBlanks();
    expect("in");
    List<Word> words = new ArrayList<>();
    in.skipBlanks();
    while (!in.atEndOfCommand()) {
      words.add(in.word());
      in.skipBlanks();
    }
    skipLines();
    return new ShellCommand.Each(name.group(), words, body());
  }

  private ShellCommand choice() {
    List<ShellCommand.Branch> branches = new ArrayList<>();
    do {
      Script condition = script(Set.of("then"));
      expect("then");
      branches.add(new ShellCommand.Branch(condition, script(Set.of("elif", "else", "fi"))));
    } while (accept("elif"));
    Optional<Script> otherwise =
        accept("else") ? Optional.of(script(Set.of("fi"))) : Optional.empty();
    expect("fi");
    return new ShellCommand.Choice(branches, otherwise);
  }

  private ShellCommand simple() {
    List<ShellCommand.Assignment> assignments = new ArrayList<>();
    List<Word> words = new ArrayList<>();
    List<Redirection> redirections = new ArrayList<>();
    while (!in.atEndOfCommand() || in.starts("&>")) {
      if (redirections.size() > WordReader.MAX_NESTING) {
        throw in.unexpected();
      }
      Matcher assigned = in.here(ASSIGNED);
      if (words.isEmpty() && assigned.lookingAt()) {
        in.goTo(assigned.end());
        boolean empty = (in.atEndOfCommand() && !in.starts("#")) || in.blank();
        Word value = empty ? Word.literal("") : in.word();
        assignments.add(new ShellCommand.Assignment(assigned.group(1), value));
      } else if (!acceptRedirection(redirections)) {
        words.add(in.word());
      }
      in.skipBlanks();
    }
    if (words.isEmpty() && assignments.isEmpty() && redirections.isEmpty()) {
      throw in.syntaxError();
    }
    return redirected(new ShellCommand.Simple(assignments, words), redirections);
  }

  private boolean acceptRedirection(List<Redirection> all) {
    if (in.accept("<<<")) {
      in.skipBlanks();
      var parts = new ArrayList<>(in.word().parts());
      parts.add(new Word.Literal("\n", true));
      all.add(new Redirection(false, Redirection.Kind.HERE_STRING, new Word(parts)));
      return true;
    } else if (in.accept("<<")) {
      all.add(new Redirection(false, Redirection.Kind.HERE_DOCUMENT, in.hereDocument()));
      return true;
    }
    Matcher found = in.here(REDIRECTION);
    if (!found.lookingAt()) {
      return false;
    }
    boolean reads = found.group(2).equals("<");
    boolean duplicates = found.group(3) != null;
    if (!found.group(1).matches(reads ? "0?" : duplicates ? "[12]?" : "[12&]?")
        || (reads && duplicates)) {
      throw in.syntaxError();
    }
    in.goTo(found.end());
    boolean errors = found.group(1).equals("2");
    if (duplicates) {
      var kind = found.group(3).equals("&2") ? Redirection.Kind.STDERR : Redirection.Kind.STDOUT;
      all.add(new Redirection(errors, kind, Word.literal("")));
      return true;
    }
    in.skipBlanks();
    if (in.atEndOfCommand()) {
      throw in.unexpected();
    }
    var written =
        found.group(2).equals(">>") ? Redirection.Kind.FILE_APPENDED : Redirection.Kind.FILE;
    all.add(new Redirection(errors, reads ? Redirection.Kind.INPUT : written, in.word()));
    if (found.group(1).equals("&")) {
      all.add(ERRORS_TO_OUTPUT);
    }
    return true;
  }

  private String keyword() {
    Matcher matcher = in.here(KEYWORD);
    return matcher.lookingAt() ? matcher.group(1) : "";
  }

  private boolean accept(String keyword) {
    boolean there = keyword().equals(keyword);
    in.goTo(in.at() + (there ? keyword.length() : 0));
    return there;
  }

  private void expect(String keyword) {
    if (!accept(keyword)) {
      throw in.syntaxError();
    }
  }

  private void skipLines() {
    Matcher skipped = in.here(BETWEEN);
    if (skipped.lookingAt()) {
      in.goTo(skipped.end());
    }
  }
}
