package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.api.FieldErrors;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** Validates the status of a job, which other programs write for a job with {@code managedBy}. */
final class JobStatuses {
  private JobStatuses() {}

  static void check(Part status, Tree old) {
    Tree job = old.put("status", status.tree());
    Tree before = old.tree("status");
    boolean complete = Conditions.holds(job, "Complete");
    boolean failed = Conditions.holds(job, "Failed");
    boolean failing = Conditions.holds(job, "FailureTarget");
    boolean succeeding = Conditions.holds(job, "SuccessCriteriaMet");
    boolean indexed = job.text("spec.completionMode").equals("Indexed");
    Part conditions = status.at("conditions").showing(FieldErrors.OMITTED);
    Part end = status.at("completionTime");

    status.notNegative("active", "succeeded", "failed", "ready", "terminating");
    var uncounted = new LinkedHashSet<Object>();
    status.each("uncountedTerminatedPods.succeeded", uid -> uid.unique(uncounted));
    status.each("uncountedTerminatedPods.failed", uid -> uid.unique(uncounted));
    conditions.invalidIf(complete && failed, "cannot set Complete=True and Failed=true conditions");
    conditions.invalidIf(
        complete && failing, "cannot set Complete=True and FailureTarget=true conditions");
    end.invalidIf(
        end.isSet() && !complete,
        "cannot set completionTime when there is no Complete=True condition");
    end.requiredIf(!end.isSet() && complete, "completionTime is required for Complete jobs");
    end.invalidIf(
        end.isSet() && end.text().compareTo(status.text("startTime")) < 0,
        "must be equal to or after `startTime`");
    conditions.invalidIf(
        failed && !failing,
        "cannot set Failed=True condition without the FailureTarget=true condition");
    conditions.invalidIf(
        complete && !succeeding,
        "cannot set Complete=True condition without the SuccessCriteriaMet=true condition");
    if (complete || failed) {
      status
          .at("active")
          .invalidIf(status.number("active") > 0, "active>0 is invalid for finished job");
      status
          .at("startTime")
          .requiredIf(
              !status.has("startTime")
                  && !(job.flag("spec.suspend") && job.number("spec.completions", 1) == 0),
              "startTime is required for finished job");
      status
          .at("uncountedTerminatedPods")
          .asStruct("UncountedTerminatedPods")
          .invalidIf(!uncounted.isEmpty(), "must be empty for finished job");
    }
    if (job.has("spec.completions")) {
      Stream.of("completedIndexes", "failedIndexes")
          .filter(field -> status.changes(field, before))
          .forEach(field ->
              JobSpecs.checkIndexes(status.at(field), field, job.number("spec.completions")));
    }
    status
        .at("completedIndexes")
        .invalidIf(
            status.has("completedIndexes") && !indexed,
            "cannot set non-empty completedIndexes when non-indexed completion mode");
    status
        .at("failedIndexes")
        .invalidIf(
            status.has("failedIndexes") && !job.has("spec.backoffLimitPerIndex"),
            "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
    status
        .at("terminating")
        .invalidIf(
            (complete || failed) && status.number("terminating") > 0,
            "terminating>0 is invalid for finished job");
    status
        .at("ready")
        .invalidIf(
            status.has("ready") && status.number("ready") > status.number("active"),
            "cannot set more ready pods than active");
    conditions.invalidIf(
        succeeding && failed, "cannot set SuccessCriteriaMet=True and Failed=true conditions");
    conditions.invalidIf(
        succeeding && failing,
        "cannot set SuccessCriteriaMet=True and FailureTarget=true conditions");
    conditions.invalidIf(
        job.has("spec.successPolicy") && complete && !succeeding,
        "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True");

    for (String type : List.of("Failed", "Complete", "FailureTarget")) {
      conditions.invalidIf(
          Conditions.holds(old, type) && !Conditions.holds(job, type),
          "cannot disable the terminal " + type + "=True condition");
    }
    // An indexed job whose completions equal its parallelism may shrink.
    boolean elastic = indexed && job.number("spec.completions") == job.number("spec.parallelism");
    for (String counter : elastic ? List.of("failed") : List.of("failed", "succeeded")) {
      status
          .at(counter)
          .showing(status.number(counter))
          .invalidIf(
              status.number(counter) < before.number(counter),
              "cannot decrease the " + counter + " counter");
    }
    end.invalidIf(
        end.isSet() && before.has("completionTime") && status.changes("completionTime", before),
        "field is immutable");
    boolean resumes = Conditions.holds(old, "Suspended") && !Conditions.holds(job, "Suspended");
    status
        .at("startTime")
        .requiredIf(
            before.has("startTime")
                && status.changes("startTime", before)
                && !job.flag("spec.suspend")
                && !resumes,
            "startTime cannot be removed for unsuspended job");
    conditions.invalidIf(
        Conditions.holds(old, "SuccessCriteriaMet") && !succeeding,
        "cannot disable the SuccessCriteriaMet=True condition");
  }
}
