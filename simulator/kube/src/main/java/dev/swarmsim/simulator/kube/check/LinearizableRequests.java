package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Checks that every request to an API server takes effect at one point between its start and its
 * end.
 *
 * <p>No search is needed, since a revision names that point. A result must be the committed version
 * of its revision, and must not have been replaced before the request began. A conditional write
 * must directly follow the version that it names.
 */
record LinearizableRequests(CheckContext context) implements PlaneListener {

  @Override
  public Optional<Consumer<ApiResult>> began(String node, ApiRequest request) {
    if (!List.of("", "status").contains(request.subresource())
        || Stream.of("resourceVersion", "continue", "dryRun")
            .anyMatch(option -> !request.option(option).isEmpty())) {
      // These may be stale, change nothing, or return no stored object.
      return Optional.empty();
    }
    long revision = context.committed().revision();
    Tree atStart = current(request);
    return Optional.of(result ->
        problem(request, revision, atStart, result)
            .ifPresent(problem ->
                context.fail(
                    "the API server on %s %s".formatted(node, problem),
                    "%s of %s %s began at revision %d, and returned %d with revision %d"
                        .formatted(
                            request.verb(),
                            request.kind().plural(),
                            request.key(),
                            revision,
                            result.code(),
                            result.body().revision()))));
  }

  private Tree current(ApiRequest request) {
    return context.committed().objects().find(request.kind(), request.key()).orElse(Tree.EMPTY);
  }

  private Optional<String> problem(ApiRequest request, long began, Tree atStart, ApiResult result) {
    long revision = result.body().revision();
    if (result.code() == 404 && request.verb() == ApiRequest.Verb.GET) {
      return Optional.of("does not find an object that exists")
          .filter(_ -> !atStart.isEmpty() && current(request).uid().equals(atStart.uid()));
    } else if (!result.succeeded() || revision == 0) {
      return Optional.empty();
    } else if (revision > context.committed().revision()) {
      return Optional.of("returns a revision that is not committed");
    } else if (request.verb() == ApiRequest.Verb.LIST
        || request.verb() == ApiRequest.Verb.DELETE_COLLECTION) {
      return Optional.of("returns a stale list").filter(_ -> request.isRead() && revision < began);
    } else if (revision <= began) {
      return Optional.of("returns a stale object").filter(_ -> revision != atStart.revision());
    }
    return context
        .committed()
        .change(revision)
        .flatMap(change -> problem(request, result.body(), change));
  }

  private static Optional<String> problem(
      ApiRequest request, Tree returned, CommittedChange change) {
    if (!change.object().uid().equals(returned.uid())) {
      return Optional.of("returns an object that was not committed at its revision");
    } else if (request.verb() == ApiRequest.Verb.CREATE && !change.before().isEmpty()) {
      return Optional.of("creates an object over one that exists");
    }
    long read =
        request.verb() == ApiRequest.Verb.UPDATE && request.body() instanceof Tree body
            ? body.revision()
            : 0;
    return Optional.of("acknowledges an update that overwrites a newer version")
        .filter(_ -> read != 0 && read != change.revision() && read != change.before().revision());
  }
}
