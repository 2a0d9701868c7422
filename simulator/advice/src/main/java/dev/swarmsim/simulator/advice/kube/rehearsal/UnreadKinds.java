package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The doubts about kinds that an import has not read, or not for every namespace. Not thread-safe.
 */
public final class UnreadKinds {
  private static final String CLAUSE = ", which were not read";

  private final Optional<ClusterFile> file;
  private final UserAssumptions assumptions;
  private final Map<ApiKind, Optional<String>> doubts = new EnumMap<>(ApiKind.class);

  UnreadKinds(Optional<ClusterFile> file, UserAssumptions assumptions) {
    this.file = file;
    this.assumptions = assumptions;
  }

  /** Returns whether a doubt is one of these. */
  public static boolean isOne(String doubt) {
    return doubt.contains(CLAUSE);
  }

  /** Returns whether the copy has all objects of a kind. */
  public boolean knows(ApiKind kind) {
    return file.map(known -> known.capture().knows(kind)).orElse(true)
        || isStated(AssumptionForm.NONE, kind);
  }

  /** Returns whether it has all that are in a namespace, or that this one uses. */
  public boolean knows(ApiKind kind, String namespace) {
    return file.map(known -> known.capture().knows(kind, namespace)).orElse(true)
        || isStated(AssumptionForm.NONE, kind);
  }

  private boolean isStated(AssumptionForm form, ApiKind kind) {
    return assumptions.use(
        form,
        one ->
            one.subjects().stream()
                .anyMatch(word -> ImportedKinds.named(word).equals(Optional.of(kind))));
  }

  /** Returns a doubt for each of these kinds that is incomplete. */
  public List<String> anywhere(ApiKind... kinds) {
    return Stream.of(kinds).filter(kind -> !knows(kind)).flatMap(this::doubt).toList();
  }

  /** Returns a doubt for each of these kinds that is incomplete in a namespace. */
  public List<String> in(String namespace, ApiKind... kinds) {
    return Stream.of(kinds).filter(kind -> !knows(kind, namespace)).flatMap(this::doubt).toList();
  }

  private Stream<String> doubt(ApiKind kind) {
    return doubts
        .computeIfAbsent(
            kind,
            _ -> {
              ClusterFile known = file.orElseThrow();
              String doubt =
                  "the "
                      + kind.plural()
                      + CLAUSE
                      + (known.capture().partial().containsKey(kind) ? " completely" : "");
              if (ImportedKinds.ALL.contains(kind)) {
                assumptions.settledBy(
                    doubt,
                    (known.lacksSome(kind) ? AssumptionForm.UNSAVED : AssumptionForm.NONE)
                        .of(kind.plural()));
              }
              return Optional.of(doubt).filter(_ -> !isStated(AssumptionForm.UNSAVED, kind));
            })
        .stream();
  }
}
