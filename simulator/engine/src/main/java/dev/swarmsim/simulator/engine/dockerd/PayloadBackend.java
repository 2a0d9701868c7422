package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Lists, finds, creates, updates and removes secrets or configs.
 *
 * @param <T> the object
 * @param <S> its spec
 */
public abstract class PayloadBackend<T, S> {
  private final Lookup<T> lookup;
  private final Function<T, Annotations> annotations;

  PayloadBackend(Lookup<T> lookup, Function<T, Annotations> annotations) {
    this.lookup = lookup;
    this.annotations = annotations;
  }

  public final CompletableFuture<List<T>> list() {
    return candidates(List.of());
  }

  /**
   * Returns the objects among which {@link Lookup} finds these references; all if there are none.
   */
  public abstract CompletableFuture<List<T>> candidates(List<String> references);

  public CompletableFuture<List<T>> list(PayloadFilter filter) {
    return list()
        .thenApply(all ->
            all.stream()
                .filter(one -> filter.matches(lookup.id().apply(one), annotations.apply(one)))
                .toList());
  }

  /** Finds an object by id, name or id prefix. */
  public final CompletableFuture<T> find(String reference) {
    return candidates(List.of(reference)).thenApply(all -> lookup.find(all, reference));
  }

  /** Creates an object and returns its id. */
  public abstract CompletableFuture<String> create(S spec);

  /** Replaces the spec if the object is still at the given version. */
  public abstract CompletableFuture<Void> update(T object, long version, S spec);

  public final CompletableFuture<Void> remove(String reference) {
    return find(reference).thenCompose(object -> remove(object));
  }

  public abstract CompletableFuture<Void> remove(T object);
}
