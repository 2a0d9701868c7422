package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads one object, or a page of a list, from the cache. */
final class ObjectLists {
  private static final Pattern NOT_BASE64 = Pattern.compile("[^\\w-]");

  private ObjectLists() {}

  static Tree get(ObjectCache objects, ApiRequest request) {
    return objects
        .find(request.kind(), request.key())
        .orElseThrow(
            () -> ApiError.notFound(RequestKind.of(request, objects).resource(), request.name()));
  }

  static ApiResult read(WatchCache cache, ApiRequest request) {
    if (request.verb() == ApiRequest.Verb.LIST) {
      return ApiResult.ok(list(cache, request));
    }
    Tree object = get(cache.objects(), request);
    return ApiResult.ok(
        request.subresource().equals("scale")
            ? Scales.of(RequestKind.of(request, cache.objects()), object)
            : object);
  }

  private static Tree list(WatchCache cache, ApiRequest request) {
    ObjectFilter filter = ObjectFilter.of(request);
    long revision = cache.revision();
    Function<ObjectFilter, Stream<Tree>> source = cache.objects()::matching;
    if (!request.option("continue").isEmpty()) {
      String[] token = token(request.option("continue"));
      revision = Long.parseLong(token[0]);
      Collection<Tree> rest =
          cache
              .at(request.kind(), revision)
              .orElseThrow(() ->
                  new ApiError(
                      410,
                      "Expired",
                      "The provided continue parameter is too old to display a consistent list"
                          + " result. You can start a new list without the continue"
                          + " parameter."))
              .tailMap(token[1], false)
              .values();
      source = one -> rest.stream().filter(one::matches);
    } else if (request.option("resourceVersionMatch").equals("Exact")) {
      revision = request.numberOption("resourceVersion");
      Collection<Tree> past =
          cache
              .at(request.kind(), revision)
              .orElseThrow(() ->
                  new ApiError(
                      410, "Expired", "The resourceVersion for the provided list is too old."))
              .values();
      source = one -> past.stream().filter(one::matches);
    }
    long limit = RequestOptions.limit(request);
    List<Tree> items = source.apply(filter).limit(limit == 0 ? Long.MAX_VALUE : limit).toList();
    Tree metadata = Tree.of("resourceVersion", Long.toString(revision));
    // As in Kubernetes, a full page has a token if any object follows, be it selected or not.
    if (limit > 0
        && items.size() == limit
        && filter.required("metadata.name").isEmpty()
        && source
            .apply(ObjectFilter.of(request.with("labelSelector", "").with("fieldSelector", "")))
            .dropWhile(one -> !one.uid().equals(items.getLast().uid()))
            .skip(1)
            .findAny()
            .isPresent()) {
      if (filter.fields().size() == (request.kind() == ApiKind.CUSTOM ? 1 : 0)
          && filter.labels().requirements().isEmpty()) {
        metadata = metadata.put("remainingItemCount", source.apply(filter).count() - limit);
      }

      metadata =
          metadata.put(
              "continue",
              Base64.getUrlEncoder()
                  .withoutPadding()
                  .encodeToString(
                      (revision + " " + request.kind().key(items.getLast()))
                          .getBytes(StandardCharsets.UTF_8)));
    }
    return Tree.of("metadata", metadata, "items", items);
  }

  private static String[] token(String text) {
    Matcher illegal = NOT_BASE64.matcher(text);
    if (illegal.find()) {
      throw ApiError.badRequest(
          "invalid continue token: continue key is not valid: illegal base64 data at input byte "
              + illegal.start());
    }
    boolean encoded = text.length() % 4 != 1;
    String token =
        encoded ? new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8) : "";
    if (!token.matches("[0-9]{1,18} .*")) {
      throw ApiError.badRequest("invalid continue token: continue key is not valid");
    }
    return token.split(" ", 2);
  }
}
