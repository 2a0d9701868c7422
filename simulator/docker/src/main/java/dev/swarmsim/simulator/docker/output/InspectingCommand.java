package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/**
 * A command that prints the objects that its arguments name, as the API shows them: those that are
 * found first, then a refusal for the missing ones.
 */
public abstract class InspectingCommand extends Subcommand {
  @Mixin private InspectOptions options;

  @Override
  public final ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(1);
  }

  @Override
  public void check() {
    options.check();
  }

  /** As docker does: where nothing can be asked, an empty array is printed before the refusal. */
  protected final <T> CompletableFuture<T> orEmpty(
      CommandContext context, boolean pretty, CompletableFuture<T> asked) {
    return asked.whenComplete(
        (answer, failure) -> {
          if (failure != null && !pretty && !options.formatted()) {
            context.print("[]");
          }
        });
  }

  /**
   * Prints what the arguments stand for.
   *
   * @param search finds what a name stands for, already in the shape of the API
   * @param missing what is said of a name that stands for nothing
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
        .whenComplete((done, failure) -> printAll(context, found));
  }

  /** Like {@link #inspectEach}, for objects that the node finds without the managers. */
  protected final CompletableFuture<Void> inspectLocal(
      CommandContext context, Function<String, Map<String, Object>> inspect) {
    return inspectEach(context, inspect.andThen(CompletableFuture::completedFuture));
  }

  private void printAll(CommandContext context, List<Map<String, Object>> found) {
    if (options.formatted()) {
      found.forEach(object -> context.print(options.print(object)));
    } else {
      context.print(Json.pretty(found));
    }
  }
}
