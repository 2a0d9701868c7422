package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.tool.Toolset;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Applies {@link ProgramRule} to one evaluation of a script, and remembers the first assumption.
 */
final class Assuming {

  /** The shell's own commands after which its variables, functions or control flow are unknown. */
  private static final Set<String> OF_THE_SHELL =
      Set.of(
          ".",
          "alias",
          "cd",
          "command",
          "declare",
          "eval",
          "exec",
          "exit",
          "getopts",
          "hash",
          "let",
          "local",
          "read",
          "readonly",
          "return",
          "set",
          "shift",
          "shopt",
          "source",
          "type",
          "typeset",
          "unset");

  /** Those that change nothing that the model has. */
  private static final Set<String> HARMLESS = Set.of("trap", "ulimit", "umask", "wait");

  private final Shell shell;
  private ProgramRule programRule;
  private Optional<String> assumption = Optional.empty();

  /** A variable or file whose real value is unknown, and that may explain a failure. */
  private Optional<String> doubt = Optional.empty();

  /** Whether a probe has used a result after an assumption, which may explain a failure too. */
  private boolean usedAssumption;

  /** Whether the latest step of a network tool failed without any assumption. */
  private boolean networkExplainsFailure;

  /** What its first assumption means. */
  private Ending ending = Ending.SKIPS_WORK;

  private enum Ending {
    SKIPS_WORK,
    SERVES,
    IDLES
  }

  /** The number of enclosing conditions, pipes and substitutions. */
  private int observers;

  Assuming(Shell shell, ProgramRule programRule) {
    this.shell = shell;
    this.programRule = programRule;
  }

  boolean succeeds() {
    return programRule.succeeds();
  }

  Optional<String> assumption() {
    return assumption;
  }

  /** Returns its assumption, unless that is only the server or the idle wait in which it ends. */
  Optional<String> undone() {
    return assumption.filter(_ -> ending == Ending.SKIPS_WORK);
  }

  boolean serves() {
    return ending == Ending.SERVES;
  }

  /** Returns whether nothing has been assumed or doubted, so that all values are the real ones. */
  boolean isCertain() {
    return assumption.isEmpty() && doubt.isEmpty() && !shell.isBuild();
  }

  ProgramRule rule() {
    return programRule;
  }

  /** Continues with the rule of another machine or container. */
  void rule(ProgramRule other) {
    programRule = other;
  }

  void note(String unknown) {
    if (programRule.role() != ProgramRule.Role.USER) {
      assumption = assumption.or(() -> Optional.of(unknown));
    }
  }

  void doubt(String unknown) {
    doubt = doubt.or(() -> Optional.of(unknown));
  }

  boolean isProbe() {
    return programRule.role() == ProgramRule.Role.PROBE;
  }

  void readVariable(String name, boolean hasDefault) {
    String value = shell.scope().variable(name).orElse(null);
    if (value == null
        && !hasDefault
        && shell.isTyped()
        && !shell.isOnMachine()
        && shell.toolset() != Toolset.BUSYBOX
        && name.matches("[A-Z]\\w+")) {
      shell.omits(new Gap("the real image may set " + name, Gap.Effect.MAY_OMIT));
    }
    if (value == null && !programRule.knowsVariables() && (!hasDefault || isProbe())) {
      doubt("the variable " + name + " of the image");
    } else if (value != null && HiddenValues.isHidden(value)) {
      doubt("the variable " + name);
    }
  }

  void readFile(String path, String text) {
    readStatus();
    boolean emptyAtStart = text.isEmpty() && shell.context().files().containsKey(path);
    if (FileContent.isOmitted(text)
        || HiddenValues.isHidden(text)
        || (emptyAtStart && !programRule.knowsFile().test(path))) {
      doubt("the file " + path);
    }
  }

  /** A probe may expect an unknown program to fail, as in {@code pgrep backup && exit 1}. */
  void readStatus() {
    usedAssumption |= isProbe() && assumption.isPresent();
  }

  void performed(NetworkAccess.Performed result) {
    result.assumedServer().ifPresent(this::note);
    usedAssumption |= result.assumedServer().isPresent();
    networkExplainsFailure = result.assumedServer().isEmpty() && result.step().status() != 0;
  }

  /** Returns false once a program was assumed, since that may have written any file. */
  boolean trustsFiles() {
    return assumption.isEmpty() && shell.assumed().isEmpty();
  }

  /** Returns whether a path that the model lacks is really absent. */
  boolean knowsMissing(String path) {
    return trustsFiles() && programRule.knowsFile().test(path);
  }

  /** Returns whether a made-up response of a server would decide what the script does. */
  boolean dependsOnResponse() {
    return (programRule.role() == ProgramRule.Role.TASK || isProbe())
        && shell.outputs().isCaptured();
  }

  /** Runs a command whose status or output the script examines. */
  ControlFlow observed(Supplier<ControlFlow> command) {
    observers++;
    return shell
        .continuation()
        .then(
            command.get(),
            flow -> {
              observers--;
              return flow;
            });
  }

  /** Handles a command that the shell lacks, at least with these arguments. */
  ControlFlow unknown(List<String> words) {
    boolean replaces = words.getFirst().equals("exec") && words.size() > 1;
    String name = words.get(replaces ? 1 : 0);
    if (succeeds()
        && name.matches("(.*/)?tail")
        && words.stream().anyMatch(word -> word.matches("-[fF]"))) {
      return shell.clock().sleep(Long.MAX_VALUE);
    }
    if (assumption.isEmpty() && !succeeds()) {
      ending = endingIn(words);
    }
    note(describe(name));
    if (programRule.role() == ProgramRule.Role.WORKER
        && shell.endsScript()
        && name.matches("(.*/)?(ba|a)?sh")) {
      // The rest of the script is unknown, but it would not have ended.
      return shell.clock().sleep(Long.MAX_VALUE);
    }
    return !succeeds() || observers > 0 || replaces || OF_THE_SHELL.contains(name)
        ? ControlFlow.UNKNOWN
        : shell.clock().sleep(programRule.takesNanos());
  }

  /** A last command is a server, unless it names a file that the user may look for later. */
  private Ending endingIn(List<String> words) {
    if (String.join(" ", words).matches("(/usr/bin/)?tail -[fF] /dev/null")) {
      return Ending.IDLES;
    }
    boolean namesFile =
        words.stream()
            .skip(1)
            .map(word -> word.replaceFirst("^[^/]*=", ""))
            .anyMatch(path ->
                path.startsWith("/tmp/")
                    || (shell.context().mounts().isMounted(path)
                        && !shell.context().mounts().isMountPoint(path)
                        && !shell.tree().isTaken(path)));
    return shell.endsScript() && !namesFile && !shell.commands().has(words.getFirst())
        ? Ending.SERVES
        : Ending.SKIPS_WORK;
  }

  /**
   * Returns whether a program is known to be absent. The script may have changed its directory or
   * its PATH, or have written the program.
   */
  boolean isMissing(String name) {
    if (!trustsFiles() || OF_THE_SHELL.contains(name) || HARMLESS.contains(name)) {
      return false;
    } else if (name.matches("[^ ]*/[^ ]*")) {
      return !shell.tree().isTaken(name)
          && programRule.lacksProgram().test(shell.tree().resolve(name));
    }
    return Objects.equals(
            shell.scope().variable("PATH").orElse(null), shell.context().variables().get("PATH"))
        && programRule.lacksProgram().test(name);
  }

  private String describe(String name) {
    if (HiddenValues.isHidden(name)) {
      return "a command that the import left out";
    }
    return name.contains(" ")
        ? name
        : (shell.commands().has(name) ? "this use of " : "the program ") + name;
  }

  /**
   * Ends a typed script that has met a gap. Ends one that is meant to succeed with success if it
   * could not be followed, or failed for a doubtful reason.
   */
  ControlFlow conclude(ControlFlow flow) {
    if (flow == ControlFlow.UNKNOWN && shell.isTyped()) {
      return ControlFlow.EXIT;
    }
    boolean doubtful = doubt.isPresent() || (usedAssumption && !networkExplainsFailure);
    if (!succeeds() || (flow != ControlFlow.UNKNOWN && (shell.status() == 0 || !doubtful))) {
      return flow;
    }
    note(doubt.orElse("this script"));
    return shell
        .continuation()
        .ifNext(shell.clock().sleep(programRule.takesNanos()), () -> ControlFlow.EXIT);
  }
}
