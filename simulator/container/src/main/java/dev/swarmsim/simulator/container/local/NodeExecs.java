package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.ContainerFiles;
import dev.swarmsim.simulator.container.ExecProcess;
import dev.swarmsim.simulator.container.host.HostContainer;
import dev.swarmsim.simulator.container.host.Terminal;
import dev.swarmsim.simulator.container.settings.ExecChecks;
import dev.swarmsim.simulator.container.utility.Utilities;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineExecs;
import dev.swarmsim.simulator.engine.Exec;
import dev.swarmsim.simulator.engine.ExecOptions;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.ExecReader;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Runs {@code docker exec} commands and keeps their results for five minutes. */
public final class NodeExecs implements EngineExecs {
  private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);
  private static final long FIRST_PID = 20_000;

  /** Exit code of a command that cannot be started. */
  private static final int CANNOT_START = 126;

  private final EngineHost host;
  private final ContainerEventPublisher events;
  private final OperationQueue operations;
  private final TreeMap<String, Entry> entries = new TreeMap<>();
  private final RandomGenerator ids;
  private long started;

  /** State of one exec instance. */
  private static final class Entry {
    private final String id;
    private final String container;
    private final ExecPlan plan;
    private final ExecOptions options;
    private Optional<Terminal> terminal = Optional.empty();
    private OptionalInt exitCode = OptionalInt.empty();
    private long containerStartNanos;
    private long pid;
    private long endedAtNanos;

    private Entry(String id, String container, ExecPlan plan, ExecOptions options) {
      this.options = options;
      this.id = id;
      this.container = container;
      this.plan = plan;
    }

    private boolean begun() {
      return pid > 0 || exitCode.isPresent();
    }
  }

  public NodeExecs(EngineHost host, OperationQueue operations) {
    this.host = host;
    this.events = new ContainerEventPublisher(host);
    this.operations = operations;
    this.ids =
        host.streams().stream("execs", host.hostname(), host.streams().nameOf(host.nowNanos()));
  }

  @Override
  public CompletableFuture<String> create(String container, ExecPlan plan) {
    return create(container, plan, ExecOptions.NONE);
  }

  @Override
  public CompletableFuture<String> create(String container, ExecPlan plan, ExecOptions options) {
    return operations.submit(() -> {
      Container found = running(container).container();
      entries
          .values()
          .removeIf(
              old -> old.exitCode.isPresent() && host.nowNanos() - old.endedAtNanos > KEPT_NANOS);
      String id =
          String.format(
              Locale.ROOT,
              "%016x%016x%016x%016x",
              ids.nextLong(),
              ids.nextLong(),
              ids.nextLong(),
              ids.nextLong());
      var entry = new Entry(id, found.id(), plan, options);
      entry.containerStartNanos = found.startedAtNanos();
      entries.put(id, entry);
      publish(found, "exec_create: " + String.join(" ", plan.command()), id, Map.of());
      return id;
    });
  }

  private HostContainer running(String reference) {
    HostContainer found = host.containers().find(reference);
    Container now = found.container();
    return switch (now.state()) {
      case RUNNING -> found;
      case PAUSED -> throw ContainerErrors.entersPaused(reference);
      case RESTARTING -> throw ContainerErrors.entersRestarting(now);
      case CREATED, EXITED -> throw ContainerErrors.notRunning(now);
    };
  }

  private void publish(Container container, String action, String id, Map<String, String> more) {
    var attributes = new TreeMap<>(more);
    attributes.put("execID", id);
    events.publish(container, action, attributes);
  }

  private Entry entry(String id) {
    return Optional.ofNullable(entries.get(id))
        .filter(this::exists)
        .orElseThrow(() -> ContainerErrors.noSuchExec(id));
  }

  /** An exec that has not started is removed when its container exits. */
  private boolean exists(Entry entry) {
    return entry.begun()
        || host.containers()
            .withId(entry.container)
            .map(HostContainer::container)
            .filter(now -> now.state().alive() && now.startedAtNanos() == entry.containerStartNanos)
            .isPresent();
  }

  @Override
  public ExecOptions options(String id) {
    return entry(id).options;
  }

  @Override
  public List<String> unfinished(String containerId) {
    return entries.values().stream()
        .filter(entry -> entry.container.equals(containerId) && entry.exitCode.isEmpty())
        .filter(this::exists)
        .map(entry -> entry.id)
        .toList();
  }

  @Override
  public Exec find(String id) {
    Entry entry = entry(id);
    return new Exec(
        id,
        entry.container,
        entry.plan,
        entry.begun() && entry.exitCode.isEmpty(),
        entry.exitCode,
        entry.pid);
  }

  @Override
  public CompletableFuture<Void> start(String id, ExecReader reader) {
    return operations.submit(() -> {
      Entry entry = entry(id);
      if (entry.begun()) {
        throw ContainerErrors.execBegun(id, entry.exitCode.isPresent());
      }
      HostContainer container = running(entry.container);

      publish(
          container.container(),
          "exec_start: " + String.join(" ", entry.plan.command()),
          id,
          Map.of());
      begin(entry, container, reader);
      return null;
    });
  }

  private void begin(Entry entry, HostContainer container, ExecReader reader) {
    try {
      ContainerFiles files = container.lifecycle().files();
      ExecChecks.run(
          container.container(),
          container.lifecycle().program().image(),
          files::all,
          entry.plan,
          entry.options.directory());
      String program = entry.plan.command().getFirst();
      boolean lacksShell =
          program.endsWith("ash") && !container.lifecycle().mayHaveProgram(program);
      if ((lacksShell || !Utilities.isProgram(program))
          && !files.hasScript(program, entry.options.directory())) {
        if (!container.lifecycle().mayHaveProgram(program)) {
          throw ExecChecks.notFound(program);
        }
        var gap =
            new Gap("the image may have the program " + program + ", but it is not simulated");
        reader.lacked(gap);
        if (!reader.wantsOutput()) {
          container.lifecycle().skipped(gap);
        }
        ended(entry, CANNOT_START);
        reader.ended(CANNOT_START);
        return;
      }
    } catch (EngineException error) {
      ended(entry, CANNOT_START);
      reader.notStarted(error, CANNOT_START);
      return;
    }
    started++;
    entry.pid = FIRST_PID + started;
    var output = entry.plan.terminal() ? Terminal.output(reader) : reader;
    ExecReader watching =
        new ExecReader() {
          @Override
          public void printed(String text, boolean error) {
            output.printed(text, error);
          }

          @Override
          public void lacked(Gap gap) {
            output.lacked(gap);
          }

          @Override
          public boolean wantsOutput() {
            return reader.wantsOutput();
          }

          @Override
          public void ended(int exitCode) {
            NodeExecs.this.ended(entry, exitCode);
            publish(
                container.container(),
                "exec_die",
                entry.id,
                Map.of("exitCode", Integer.toString(exitCode)));
            output.ended(exitCode);
          }
        };
    ExecProcess process =
        container.lifecycle().exec(entry.plan, entry.options.directory(), watching);
    entry.terminal = Optional.of(new Terminal(process, entry.plan.terminal(), reader));
  }

  private void ended(Entry entry, int exitCode) {
    entry.exitCode = OptionalInt.of(exitCode);
    entry.endedAtNanos = host.nowNanos();
  }

  @Override
  public void type(String id, String text) {
    entered(id, terminal -> terminal.type(text));
  }

  @Override
  public void endInput(String id) {
    entered(id, Terminal::end);
  }

  private void entered(String id, Consumer<Terminal> action) {
    Optional.ofNullable(entries.get(id)).flatMap(entry -> entry.terminal).ifPresent(action);
  }
}
