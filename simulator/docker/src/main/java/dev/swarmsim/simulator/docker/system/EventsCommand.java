package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.base.template.Struct;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.FilterFlags;
import dev.swarmsim.simulator.docker.output.FormatTemplate;
import dev.swarmsim.simulator.engine.EngineEvent;
import dev.swarmsim.simulator.engine.dockerd.EventFilter;
import dev.swarmsim.simulator.engine.dockerd.Timestamps;
import dev.swarmsim.simulator.engine.json.EventJson;
import dev.swarmsim.simulator.engine.json.Rfc3339;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Prints the Engine's past events from {@code --since}, then streams new ones until {@code
 * --until}.
 */
@Command(
    name = "docker events",
    customSynopsis = "docker events [OPTIONS]",
    description = "Get real time events from the server")
final class EventsCommand extends Subcommand {

  @Option(names = "--since", paramLabel = "TIME", description = "Begins with events since then.")
  private String since = "";

  @Option(names = "--until", paramLabel = "TIME", description = "Stops at this time.")
  private String until = "";

  @Option(
      names = {"-f", "--filter"},
      paramLabel = "KEY=VALUE",
      description = "Prints only what matches.")
  private List<String> filters = new ArrayList<>();

  @Option(names = "--format", paramLabel = "FORMAT", description = "json or a template.")
  private String format = "";

  @Override
  public void check() {
    filter();
    FormatTemplate.parse(format);
  }

  private EventFilter filter() {
    return new EventFilter(FilterFlags.parse(filters));
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    long now = context.clock().nowNanos();
    var ended = new CompletableFuture<Void>();
    context
        .daemon()
        .system()
        .events(
            filter(),
            Timestamps.optionalNanos(since, now),
            Timestamps.optionalNanos(until, now),
            event -> context.print(line(event)),
            () -> ended.complete(null))
        .ifPresent(context::whenInterrupted);
    return ended;
  }

  private String line(EngineEvent event) {
    Map<String, Object> json = EventJson.of(event);
    if (format.equals("json")) {
      return Json.compact(json);
    }
    if (!format.isEmpty()) {
      // Go field names that differ from the JSON in name or position.
      json.put("ID", field(event.id()));
      json.put("Time", field(json.get("time")));
      json.put("TimeNano", field(json.get("timeNano")));
      json.put("Scope", field(event.scope()));
      return FormatTemplate.parse(format).fill(new Struct("events.Message", json));
    }
    String attributes =
        event.attributes().entrySet().stream()
            .map(entry -> entry.getKey() + "=" + entry.getValue())
            .collect(Collectors.joining(", "));
    return "%s %s %s %s (%s)"
        .formatted(
            Rfc3339.fixedWidth(event.timeNanos()),
            event.type(),
            event.action(),
            event.id(),
            attributes);
  }

  /** A field that templates know and {@code {{json .}}} leaves out. */
  private static Struct.Method field(Object value) {
    return _ -> value;
  }
}
