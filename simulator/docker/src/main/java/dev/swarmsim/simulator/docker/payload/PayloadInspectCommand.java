package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.output.InspectingCommand;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** Prints secrets or configs, as JSON or with {@code --pretty}. */
abstract class PayloadInspectCommand<T> extends InspectingCommand {
  private final Lookup<T> lookup;

  @Option(names = "--pretty", description = "Prints a readable summary.")
  private boolean pretty;

  PayloadInspectCommand(Lookup<T> lookup) {
    this.lookup = lookup;
  }

  /** Lists the objects that the arguments may name. */
  abstract CompletableFuture<List<T>> candidates(Dockerd daemon);

  abstract Map<String, Object> json(T payload);

  abstract String text(T payload);

  @Override
  public final CompletableFuture<Void> run(CommandContext context) {
    return orEmpty(context, pretty, candidates(context.daemon()))
        .thenAccept(all -> print(context, all));
  }

  private void print(CommandContext context, List<T> all) {
    if (pretty) {
      context.print(
          arguments().stream()
              .map(reference -> text(lookup.find(all, reference)))
              .collect(Collectors.joining("\n")));
      return;
    }
    printNamed(
        context,
        reference -> lookup.search(all, reference).map(this::json),
        reference -> Futures.refusal(lookup.notFound().apply(reference)));
  }
}
