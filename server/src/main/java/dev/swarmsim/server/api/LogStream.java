package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.LogEntry;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.dockerd.LogAttributes;
import dev.swarmsim.simulator.engine.dockerd.LogFilter;
import dev.swarmsim.simulator.engine.dockerd.Timestamps;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import dev.swarmsim.simulator.run.WorldStage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Streams container output to one client, tracking the position in each log. Output is framed
 * unless the container has a TTY. Polls for new lines several times per virtual second.
 */
final class LogStream {
  private static final String MULTIPLEXED = "application/vnd.docker.multiplexed-stream";
  private static final String RAW = "application/vnd.docker.raw-stream";
  private static final long SERVICE_POLL_NANOS = 500_000_000;
  private static final long CONTAINER_POLL_NANOS = 50_000_000;

  private final EngineCall call;
  private final Function<WorldStage, List<Source>> sources;
  private final Options options;
  private final TreeMap<String, Integer> read = new TreeMap<>();
  private final Format format;
  private volatile boolean disconnected;

  /**
   * A container whose log is streamed.
   *
   * @param container the container id
   * @param details the attributes that {@code details=1} adds to each line
   */
  record Source(String node, String container, String details) {}

  /**
   * Settings of a stream.
   *
   * @param terminal whether lines end as on a TTY
   * @param framed whether each line has a frame header
   * @param streams tests whether {@code stdout} or {@code stderr} is requested
   * @param follows whether to wait for new lines
   * @param pollNanos the polling interval
   * @param over tests whether the output has ended
   */
  private record Options(
      boolean terminal,
      boolean framed,
      Predicate<String> streams,
      boolean follows,
      long pollNanos,
      Predicate<WorldStage> over) {}

  /** Which lines a request for logs selects, and what precedes them. */
  private record Format(LogFilter filter, boolean timestamps, boolean details) {
    static final Format PLAIN =
        new Format(new LogFilter("", Optional.empty(), Optional.empty()), false, false);

    static Format of(EngineCall call) {
      return new Format(
          new LogFilter(call.parameter("tail"), time(call, "since"), time(call, "until")),
          call.request().flag("timestamps"),
          call.request().flag("details"));
    }

    private static Optional<Long> time(EngineCall call, String name) {
      String text = call.parameter(name);
      if (!text.isEmpty() && Timestamps.fromUnixSeconds(text).isEmpty()) {
        throw new ApiException(
            500, "strconv.ParseInt: parsing \"%s\": invalid syntax".formatted(text));
      }
      return Timestamps.fromUnixSeconds(text).filter(_ -> !text.equals("0"));
    }
  }

  private LogStream(
      EngineCall call, Function<WorldStage, List<Source>> sources, Options options, Format format) {
    this.call = call;
    this.sources = sources;
    this.options = options;
    this.format = format;
  }

  /** Streams the logs of several containers; with {@code follow}, until the client disconnects. */
  static HttpResponse of(
      EngineCall call, boolean terminal, Function<WorldStage, List<Source>> sources) {
    boolean follows = call.request().flag("follow");
    var stream =
        new LogStream(
            call,
            sources,
            new Options(
                terminal, !terminal, call.request()::flag, follows, SERVICE_POLL_NANOS, _ -> false),
            Format.of(call));
    return new HttpResponse.Streamed(200, terminal ? RAW : MULTIPLEXED, stream::begin);
  }

  /** Streams the log of one container; with {@code follow}, until it exits. */
  static HttpResponse of(EngineCall call, Container container, Image image) {
    var source =
        new Source(
            call.node().node(),
            container.id(),
            call.request().flag("details") ? LogAttributes.details(container, image) : "");
    boolean terminal = container.task().getSpec().getContainer().getTty();
    var options =
        new Options(
            terminal,
            !terminal,
            call.request()::flag,
            call.request().flag("follow"),
            CONTAINER_POLL_NANOS,
            stage -> !now(stage, call, container).map(now -> now.state().alive()).orElse(false));
    var stream = new LogStream(call, _ -> List.of(source), options, Format.of(call));
    return new HttpResponse.Streamed(200, terminal ? RAW : MULTIPLEXED, stream::begin);
  }

  /**
   * Streams new output of a container until it exits; with {@code logs}, earlier output too.
   *
   * @param printed the number of lines already in its log
   */
  static Consumer<HttpResponse.BodyWriter> attached(
      EngineCall call, Container container, int printed, boolean raw, Predicate<String> streams) {
    boolean terminal = container.task().getSpec().getContainer().getTty();
    var options =
        new Options(
            terminal,
            !raw,
            streams,
            call.request().flag("stream") && (streams.test("stdout") || streams.test("stderr")),
            CONTAINER_POLL_NANOS,
            // The container may still be waiting for its first or next start.
            stage ->
                now(stage, call, container)
                    .map(now ->
                        (now.state() == Container.State.EXITED
                                && now.endedAtNanos() != container.endedAtNanos())
                            || (!now.startError().isEmpty()
                                && !now.startError().equals(container.startError())))
                    .orElse(true));
    var stream = new LogStream(call, _ -> List.of(source(call, container)), options, Format.PLAIN);
    if (!call.request().flag("logs") || !ContainerSettings.of(container).keepsLog()) {
      stream.read.put(container.id(), printed);
    }
    return stream::begin;
  }

  /**
   * Returns a streamed response that hijacks the connection if the client requests an upgrade.
   *
   * @param terminal whether the output is raw instead of framed
   */
  static HttpResponse hijacked(
      EngineCall call, boolean terminal, Consumer<HttpResponse.BodyWriter> source) {
    boolean upgrades = call.request().header("upgrade").filter("tcp"::equalsIgnoreCase).isPresent();
    return new HttpResponse.Streamed(
        upgrades ? 101 : 200,
        terminal || !call.version().atLeast(42) ? RAW : MULTIPLEXED,
        upgrades ? Map.of("Connection", "Upgrade", "Upgrade", "tcp") : Map.of(),
        source);
  }

  private static Source source(EngineCall call, Container container) {
    return new Source(call.node().node(), container.id(), "");
  }

  private static Optional<Container> now(WorldStage stage, EngineCall call, Container container) {
    return stage
        .engine(call.node().node())
        .flatMap(engine ->
            engine.containers().stream()
                .filter(other -> other.id().equals(container.id()))
                .findFirst());
  }

  private void begin(HttpResponse.BodyWriter outlet) {
    Responses.ignore(
        call.node()
            .world()
            .enter(stage -> {
              outlet.onClose(() -> disconnected = true);
              poll(stage, outlet);
              return null;
            }));
  }

  /** Sends new lines. Runs on the world's thread. */
  private void poll(WorldStage stage, HttpResponse.BodyWriter outlet) {
    boolean over = options.over().test(stage);
    for (Source source : sources.apply(stage)) {
      List<LogEntry> entries =
          stage.engine(source.node()).map(e -> e.logEntries(source.container())).orElse(List.of());
      List<LogLine> lines = entries.stream().map(LogEntry::line).toList();
      for (LogEntry entry : entries.subList(first(source, lines), lines.size())) {
        LogLine line = entry.line();
        if (options.streams().test(line.error() ? "stderr" : "stdout")
            && format.filter().matches(line)) {
          outlet.write(piece(source, entry));
        }
      }
      if (!lines.isEmpty() || read.containsKey(source.container())) {
        read.put(source.container(), lines.size());
      }
    }
    boolean late = format.filter().endsBefore(stage.nowNanos());
    if (options.follows() && !disconnected && !over && !late) {
      Responses.ignore(stage.sleep(options.pollNanos()).thenRun(() -> poll(stage, outlet)));
    } else {
      outlet.end();
    }
  }

  private int first(Source source, List<LogLine> lines) {
    return Math.min(
        read.getOrDefault(source.container(), format.filter().firstIndex(lines)), lines.size());
  }

  private byte[] piece(Source source, LogEntry entry) {
    LogLine line = entry.line();
    var text = new StringBuilder();
    if (format.timestamps()) {
      text.append(Rfc3339.fixedWidth(line.timeNanos())).append(' ');
    }
    if (format.details()) {
      text.append(source.details()).append(' ');
    }
    text.append(entry.text(options.terminal()));
    return options.framed()
        ? Frames.of(text.toString(), line.error())
        : text.toString().getBytes(StandardCharsets.UTF_8);
  }
}
