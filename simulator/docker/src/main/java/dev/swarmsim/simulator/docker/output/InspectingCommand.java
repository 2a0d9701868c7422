package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** Base class of inspect commands: prints the objects found, then an error for the missing ones. */
public abstract class InspectingCommand extends Subcommand {
  @Mixin private InspectOptions options;

  @Override
  public void check() {
    options.check();
  }

  /** Prints an empty array before the error if the request fails, as docker does. */
  protected final <T> CompletableFuture<T> orEmpty(
      CommandContext context, boolean pretty, CompletableFuture<T> asked) {
    return asked.whenComplete((_, failure) -> {
      if (failure != null && !pretty && !options.formatted()) {
        context.print("[]");
      }
    });
  }

  /**
   * Prints the objects that the arguments name.
   *
   * @param search finds an object by name, as API JSON
   * @param missing error message for an unknown name
   */
  protected final void printNamed(
      CommandContext context,
      Function<String, Optional<Map<String, Object>>> search,
      Function<String, String> missing) {
    List<Map<String, Object>> found = new ArrayList<>();
    List<String> refusals = new ArrayList<>();
    for (String reference : arguments()) {
      search
          .apply(reference)
          .ifPresentOrElse(found::add, () -> refusals.add(missing.apply(reference)));
    }
    printAll(context, found);
    if (!refusals.isEmpty()) {
      throw DockerException.refusal(String.join("\n", refusals));
    }
  }

  /** Inspects each argument with a request of its own, and prints the results, then the errors. */
  protected final CompletableFuture<Void> inspectEach(
      CommandContext context, Function<String, CompletableFuture<Map<String, Object>>> inspect) {
    List<Map<String, Object>> found = new ArrayList<>();
    return Futures.forEach(
            arguments(), reference -> inspect.apply(reference).thenAccept(found::add))
        .whenComplete((_, _) -> printAll(context, found));
  }

  /** Like {@link #inspectEach}, for objects that the node finds without the managers. */
  protected final CompletableFuture<Void> inspectLocal(
      CommandContext context, Function<String, Map<String, Object>> inspect) {
    return inspectEach(context, inspect.andThen(CompletableFuture::completedFuture));
  }

  private void printAll(CommandContext context, List<Map<String, Object>> found) {
    if (options.formatted()) {
      found.stream().map(options.formatter()).forEach(context::print);
    } else {
      context.print(Json.pretty(found));
    }
  }
}
