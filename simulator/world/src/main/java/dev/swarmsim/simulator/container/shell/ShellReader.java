package dev.swarmsim.simulator.container.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses shell scripts. Any unsupported syntax rejects the whole script. */
public final class ShellReader {
  private static final Pattern REDIRECTION =
      Pattern.compile("([12]?)(>>|>)[ \\t]*(&[12]|/dev/null)?");
  private static final Pattern ASSIGNED = Pattern.compile("([A-Za-z_]\\w*)=");
  private static final Pattern BETWEEN = Pattern.compile("(#[^\n]*|[ \t\r\n]|;(?!;))*");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern KEYWORD =
      Pattern.compile("(while|until|for|if|then|elif|else|fi|do|done|in|[{}!])(?=[\\s;)]|$)");

  private final WordReader in;

  ShellReader(WordReader in) {
    this.in = in;
  }

  /**
   * Parses a script.
   *
   * @throws IllegalArgumentException if it is malformed or uses pipes, input redirection,
   *     background commands, functions or {@code case}
   */
  public static Script read(String text) {
    var in = new WordReader(text);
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
        return new Script(steps);
      }
      boolean negated = accept("!");
      in.skipBlanks();
      steps.add(new Script.Step(joint, negated, command()));
      in.skipBlanks();
      if (in.accept("&&")) {
        joint = Script.Joint.IF_TRUE;
      } else if (in.accept("||")) {
        joint = Script.Joint.IF_FALSE;
      } else {
        joint = Script.Joint.ALWAYS;
        boolean ended = in.atEnd() || ";\n)#".indexOf(in.next()) >= 0;
        if (!ended || in.starts(";;")) {
          throw in.syntaxError();
        }
      }
    }
  }

  private ShellCommand command() {
    String keyword = keyword();
    if (keyword.isEmpty()) {
      return in.next() == '(' ? subshell() : simple();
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
    OutputTarget output = OutputTarget.TO_STDOUT;
    while (!in.atEndOfCommand()) {
      Matcher redirection = in.here(REDIRECTION);
      Matcher assigned = in.here(ASSIGNED);
      if (redirection.lookingAt()) {
        in.goTo(redirection.end());
        output = redirected(redirection, output);
      } else if (words.isEmpty() && assigned.lookingAt()) {
        in.goTo(assigned.end());
        Word value = in.atEndOfCommand() || in.blank() ? Word.literal("") : in.word();
        assignments.add(new ShellCommand.Assignment(assigned.group(1), value));
      } else {
        words.add(in.word());
      }
      in.skipBlanks();
    }
    if (words.isEmpty() && assignments.isEmpty()) {
      throw in.syntaxError();
    }
    return new ShellCommand.Simple(assignments, words, output);
  }

  /** Parses a redirection. Redirections of standard error are accepted and ignored. */
  private OutputTarget redirected(Matcher redirection, OutputTarget before) {
    String target = redirection.group(3);
    boolean errors = redirection.group(1).equals("2");
    if (target == null) {
      in.skipBlanks();
      Word file = in.word();
      var kind =
          redirection.group(2).equals(">>")
              ? OutputTarget.Kind.FILE_APPENDED
              : OutputTarget.Kind.FILE;
      return errors ? before : new OutputTarget(kind, file);
    }
    if (errors || target.equals("&1")) {
      return before;
    }
    return target.equals("&2")
        ? new OutputTarget(OutputTarget.Kind.STDERR, Word.literal(""))
        : new OutputTarget(OutputTarget.Kind.FILE, Word.literal("/dev/null"));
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
