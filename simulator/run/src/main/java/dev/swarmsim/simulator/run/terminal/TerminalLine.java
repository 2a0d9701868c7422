package dev.swarmsim.simulator.run.terminal;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.container.shell.ScriptCommands;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.shell.ShellMachine;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.machine.CommandClient;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A line or a pasted block in the terminal: its output so far, and what it has used. */
public final class TerminalLine {
  /** Of a longer output, only the end is kept. */
  public static final int MAX_OUTPUT_CHARACTERS = 1 << 20;

  /** The overhead that each part of the output counts against the limit. */
  private static final int PART_CHARACTERS = 64;

  /** Receives what a line does to the cluster. */
  public interface Listener {
    Listener NONE = new Listener() {};

    /** Called when a client starts. The returned callback runs when the client has ended. */
    default Consumer<CommandClient.Result> commandBegan(String node, String line) {
      return _ -> {};
    }

    /** Called after a fault, whether or not it had an effect. */
    default void faultEnded(boolean applied) {}

    /** Returns the arguments that a client gets. The replay of a session adds flags. */
    default List<String> arguments(String client, List<String> typed) {
      return typed;
    }

    /** Returns whether a client that has failed runs again, as in the replay of a session. */
    default boolean retries(String output) {
      return false;
    }
  }

  /** A run of output of one stream. */
  public record Part(String text, boolean error) {}

  /** A text that waits for the user's editor. */
  public record Edit(String name, String text, CompletableFuture<Optional<String>> saved) {}

  private record OpenPart(StringBuilder text, boolean error) {}

  private final String node;
  private final String text;
  private final Listener listener;
  private final Deque<OpenPart> parts = new ArrayDeque<>();
  private final Set<String> remarks = new TreeSet<>();
  private final CompletableFuture<CommandClient.Result> result = new CompletableFuture<>();
  private Optional<ShellLine> shell = Optional.empty();
  private Optional<Edit> edit = Optional.empty();
  private BiConsumer<String, String> onRead = (_, _) -> {};
  private Optional<String> id = Optional.empty();
  private int characters;
  private boolean cut;
  private boolean cleared;
  private long changes;
  private int actions;
  private boolean needsShell;

  TerminalLine(String node, String text, Listener listener) {
    this.node = node;
    this.text = text;
    this.listener = listener;
  }

  /** Returns the machine on which it was typed. */
  public String node() {
    return node;
  }

  /** Returns the machine on which it runs now, which {@code ssh} and {@code exit} change. */
  public String currentNode() {
    return shell.map(line -> line.machine().name()).orElse(node);
  }

  public CompletableFuture<CommandClient.Result> result() {
    return result;
  }

  /** Returns the gravest gap that the line has hit. */
  Optional<Gap> gap() {
    return shell.flatMap(ShellLine::gap);
  }

  /** Sets the id by which {@link ClusterTerminal#running(String)} finds this line. */
  public void identify(String chosen) {
    id = Optional.of(chosen);
  }

  boolean has(String asked) {
    return id.equals(Optional.of(asked));
  }

  Listener listener() {
    return listener;
  }

  /** Starts the line. The notes from the supplier are printed when it ends. */
  void start(ShellMachine machine, Supplier<List<String>> notes) {
    needsShell =
        ShellLine.problem(text).isPresent() || !ScriptCommands.isPlain(ShellLine.read(text));
    shell = Optional.of(ShellLine.start(machine, text, this::write));
    var _ =
        shell
            .get()
            .status()
            .whenComplete((status, bug) -> {
              if (bug == null) {
                notes.get().forEach(note -> write("swarmsim: " + note + "\n", true));
                gap()
                    .filter(gap -> gap.isAtLeast(Gap.Effect.OMITS) && !gap.stops())
                    .filter(gap -> !stream(true).contains(gap.sentence()))
                    .ifPresent(gap -> remark(gap.sentence()));
                end(status);
              } else {
                result.completeExceptionally(bug);
              }
            });
  }

  void end(int status) {
    edit = Optional.empty();
    String errors = stream(true);
    for (String remark : remarks) {
      errors = errors.replace(remark, "");
    }
    result.complete(new CommandClient.Result(status, stream(false), errors));
  }

  /** Sends Ctrl-C. */
  public void interrupt() {
    needsShell |= !result.isDone();
    shell.ifPresent(ShellLine::interrupt);
  }

  /** Interrupts it after {@link ClusterTerminal#TIMEOUT_NANOS}, or later if its editor is open. */
  public void limitTime(EventQueue queue) {
    EventQueue.Scheduled timeout =
        queue.after(
            ClusterTerminal.TIMEOUT_NANOS,
            () -> {
              if (edit().isPresent()) {
                limitTime(queue);
              } else {
                write(
                    "swarmsim: a line may run for 20 minutes of virtual time, so it is"
                        + " interrupted\n",
                    true);
                interrupt();
              }
            });
    var _ = result.thenRun(timeout::cancel);
  }

  // ---- Output

  void write(String written, boolean error) {
    changes++;
    int clear = error ? -1 : written.lastIndexOf(Utilities.CLEAR);
    if (clear >= 0) {
      parts.clear();
      characters = 0;
      cleared = true;
      cut = false;
    }
    String rest = written.substring(clear < 0 ? 0 : clear + Utilities.CLEAR.length());
    if (parts.isEmpty() || parts.getLast().error() != error) {
      parts.add(new OpenPart(new StringBuilder(), error));
      characters += PART_CHARACTERS;
    }
    parts.getLast().text().append(rest);
    characters += rest.length();
    if (characters > MAX_OUTPUT_CHARACTERS) {
      dropOldest();
    }
  }

  /** Returns whether its output has a note that its result lacks. */
  public boolean hasRemarks() {
    return !remarks.isEmpty();
  }

  /**
   * Shows a note once. The note is left out of the result, because a step adds its result to the
   * trace hash.
   */
  void remark(String note) {
    String shown = "swarmsim: " + note + "\n";
    if (remarks.add(shown)) {
      write(shown, true);
    }
  }

  /** Cuts the output to three quarters of the limit, so that few writes have to move the text. */
  private void dropOldest() {
    cut = true;
    for (int excess; (excess = characters - MAX_OUTPUT_CHARACTERS / 4 * 3) > 0; ) {
      StringBuilder oldest = parts.getFirst().text();
      if (oldest.length() > excess) {
        oldest.delete(0, excess);
        characters -= excess;
      } else {
        characters -= parts.removeFirst().text().length() + PART_CHARACTERS;
      }
    }
  }

  /** Returns the output in the order in which it was written. */
  public List<Part> output() {
    var all = new ArrayList<Part>();
    if (cut) {
      all.add(
          new Part(
              "swarmsim: the output exceeds 1 Mi characters, so its start is dropped\n", true));
    }
    parts.stream()
        .filter(part -> !part.text().isEmpty())
        .forEach(part -> all.add(new Part(part.text().toString(), part.error())));
    return all;
  }

  private String stream(boolean error) {
    return output().stream()
        .filter(part -> part.error() == error)
        .map(Part::text)
        .collect(Collectors.joining());
  }

  /** Returns whether it has cleared the screen. Its output is what came after that. */
  public boolean hasCleared() {
    return cleared;
  }

  /** Returns a number that grows whenever its output or its editor changes. */
  public long changes() {
    return changes;
  }

  // ---- The editor

  /** Returns the text that is open in the editor. */
  public Optional<Edit> edit() {
    return edit.filter(open -> !open.saved().isDone());
  }

  CompletableFuture<Optional<String>> edit(String name, String content) {
    changes++;
    needsShell = true;
    edit = Optional.of(new Edit(name, content, new CompletableFuture<>()));
    return edit.get().saved();
  }

  // ---- What it has used

  /** Counts a command of a client, or a fault. */
  void acted() {
    actions++;
  }

  /** Records that it has used a file, a variable or a program that only the shell has. */
  void usedShell() {
    needsShell = true;
  }

  /** Records a file of the machine that a client has read; {@code -} is its standard input. */
  void read(String path, String content) {
    needsShell = true;
    onRead.accept(path, content);
  }

  /** Sets the listener for what its clients read. */
  public void onRead(BiConsumer<String, String> listener) {
    onRead = listener;
  }

  /**
   * Returns whether the line was a single client command or fault that needed no shell, so that a
   * step such as {@code docker} can replace it.
   */
  public boolean isPlain() {
    return actions == 1 && !needsShell;
  }
}
