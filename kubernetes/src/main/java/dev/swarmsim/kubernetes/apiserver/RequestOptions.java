package dev.swarmsim.kubernetes.apiserver;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.SelectorParser;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.MetadataRules;
import java.util.List;

/** Validates the options of lists and deletions. */
final class RequestOptions {
  private static final String MATCH = "resourceVersionMatch";

  private RequestOptions() {}

  static void checkList(ApiRequest request) {
    for (String option : List.of("timeoutSeconds", "limit")) {
      if (!request.option(option).matches("(-?[0-9]{1,18})?")) {
        throw ApiError.badRequest(
            "strconv.ParseInt: parsing \"%s\": invalid syntax".formatted(request.option(option)));
      }
    }
    checkSelector(request.option("labelSelector"));
    ObjectFilter.checkSyntax(request.option("fieldSelector"));
    var errors = new FieldErrors();
    String match = request.option(MATCH);
    if (!match.isEmpty()) {
      if (request.option("resourceVersion").isEmpty()) {
        errors.forbidden(
            MATCH, "resourceVersionMatch is forbidden unless resourceVersion is provided");
      }
      if (!request.option("continue").isEmpty()) {
        errors.forbidden(MATCH, "resourceVersionMatch is forbidden when continue is provided");
      }
      errors.oneOf(MATCH, match, List.of("Exact", "NotOlderThan", ""));
      if (match.equals("Exact") && request.option("resourceVersion").equals("0")) {
        errors.forbidden(
            MATCH, "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"");
      }
    }
    if (!request.option("sendInitialEvents").isEmpty()) {
      errors.forbidden("sendInitialEvents", "sendInitialEvents is forbidden for list");
    }
    errors.throwFor("meta.k8s.io", "ListOptions", "");
    var _ = ObjectFilter.of(request);
    if (!request.option("continue").isEmpty() && !request.option("resourceVersion").matches("0?")) {
      throw ApiError.badRequest("specifying resource version is not allowed when using continue");
    }
  }

  /** Returns the size of a page; 0 for all objects. */
  static long limit(ApiRequest request) {
    // As in Kubernetes, a list that may be stale has no pages.
    return request.option("resourceVersion").equals("0") || request.option("limit").startsWith("-")
        ? 0
        : request.numberOption("limit");
  }

  private static void checkSelector(String text) {
    try {
      for (Selector.Requirement requirement : SelectorParser.parse(text).requirements()) {
        var errors = new FieldErrors();
        String key = requirement.key();
        List<String> problems = MetadataRules.keyProblems(key);
        if (!problems.isEmpty()) {
          errors.invalid("<nil>", key, String.join("; ", problems));
        }
        for (int i = 0; i < requirement.values().size(); i++) {
          String value = requirement.values().get(i);
          if (requirement.operator().matches("[GL]t") && !value.matches("[-+]?[0-9]{1,18}")) {
            errors.invalid(
                "values[" + i + "]",
                value,
                "for 'Gt', 'Lt' operators, the value must be an integer");
          }
          if (!MetadataRules.valueProblems(value).isEmpty()) {
            errors.invalid(
                "values[" + i + "][" + key + "]",
                value,
                String.join("; ", MetadataRules.valueProblems(value)));
          }
        }
        if (!errors.isEmpty()) {
          throw ApiError.badRequest("unable to parse requirement: " + errors);
        }
      }
    } catch (IllegalArgumentException malformed) {
      throw ApiError.badRequest(malformed.getMessage());
    }
  }

  static void checkDeletion(ApiRequest request, Tree options) {
    if (request.isAcknowledged()) {
      return;
    }
    var errors = new FieldErrors();
    String policy = "propagationPolicy";
    if (options.has(policy) && options.has("orphanDependents")) {
      errors.invalid(
          policy,
          options.get(policy),
          "orphanDependents and deletionPropagation cannot be both set");
    }
    errors.oneOf(
        policy, options.text(policy, "nil"), List.of("Foreground", "Background", "Orphan", "nil"));
    errors.throwFor("meta.k8s.io", "DeleteOptions", "");
  }
}
