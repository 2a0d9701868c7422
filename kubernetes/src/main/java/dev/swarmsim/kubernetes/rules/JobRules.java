package dev.swarmsim.kubernetes.rules;

import dev.swarmsim.kubernetes.object.CronSchedule;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/** The rules of a job. */
final class JobRules implements KindRules {
  private static final String UID = "batch.kubernetes.io/controller-uid";

  @Override
  public Tree defaults(Tree job) {
    Tree given = job.tree("spec");
    Tree spec =
        PodDefaults.filled(
            given.has("parallelism") ? given : given.withDefault("completions", 1),
            Tree.of(
                "parallelism",
                1,
                "backoffLimit",
                given.has("backoffLimitPerIndex") ? Integer.MAX_VALUE : 6,
                "completionMode",
                "NonIndexed",
                "suspend",
                false,
                "manualSelector",
                false,
                "podReplacementPolicy",
                given.has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed"));
    return job.put("spec", completed(spec))
        .withDefault("metadata.labels", given.at("template.metadata.labels"));
  }

  private static Tree completed(Tree spec) {
    return spec.with("template.spec", PodDefaults.ofSpec(spec.tree("template.spec")))
        .edit(
            "podFailurePolicy.rules",
            rule -> rule.edit("onPodConditions", pattern -> pattern.withDefault("status", "True")));
  }

  @Override
  public Tree admit(Tree given, Context context) {
    Tree job = given;
    if (!job.flag("spec.manualSelector")) {
      Tree labels = generatedLabels(job);
      job =
          job.with(
                  "spec.template.metadata.labels",
                  labels.putAll(job.tree("spec.template").labels()))
              .with(
                  "spec.selector.matchLabels",
                  job.tree("spec.selector.matchLabels").put(UID, job.uid()));
    }
    // Labels that came from the template follow it.
    boolean follows =
        Tree.same(given.at("metadata.labels"), given.at("spec.template.metadata.labels"));
    return follows ? job.with("metadata.labels", job.at("spec.template.metadata.labels")) : job;
  }

  private static Tree generatedLabels(Tree job) {
    return Tree.of(
        UID,
        job.uid(),
        "controller-uid",
        job.uid(),
        "batch.kubernetes.io/job-name",
        job.name(),
        "job-name",
        job.name());
  }

  /** Rejects, among others, the copy of another job that still has that job's labels. */
  private static void checkGenerated(Part job) {
    Tree expected = generatedLabels(job.tree());
    Part labels = job.at("spec.template.metadata.labels");
    for (String key : List.of("controller-uid", "job-name", UID, "batch.kubernetes.io/job-name")) {
      String demand = "must be '" + expected.value(key) + "'";
      if (labels.key(key).isSet()) {
        labels
            .key(key)
            .showing(labels.value())
            .invalidIf(!labels.key(key).is(expected.value(key)), demand);
      } else {
        labels.key(key).required(demand);
      }
    }
    Part selector = job.at("spec.selector");
    selector
        .asStruct("LabelSelector")
        .invalidIf(
            MetadataRules.isUsable(selector)
                && !Selector.at(job.tree(), "spec.selector").matches(expected),
            "`selector` not auto-generated");
  }

  @Override
  public void validate(Part job, Tree old, Context context) {
    Part spec = job.at("spec");
    Tree before = old.tree("spec");
    if (!spec.flag("manualSelector") && spec.has("selector")) {
      checkGenerated(job);
    }
    JobSpecs.check(spec);
    spec.at("selector").required();
    MetadataRules.checkSelector(spec.at("selector"));
    if (MetadataRules.isUsable(spec.at("selector"))) {
      WorkloadSpecs.checkMatch(spec, Selector.at(job.tree(), "spec.selector"));
    }
    String lastHost = job.tree().name() + "-" + (spec.number("completions") - 1);
    job.at("metadata.name")
        .invalidIf(
            spec.at("completionMode").is("Indexed")
                && spec.number("completions") > 0
                && !NameRules.label(lastHost).isEmpty(),
            "will not able to create pod with invalid DNS label: " + lastHost);
    if (old.isEmpty()) {
      return;
    }
    if (spec.at("completionMode").is("Indexed")) {
      spec.ifSet(
          "completions",
          count ->
              count.invalidIf(
                  spec.changes("completions", before)
                      && count.number() != spec.number("parallelism"),
                  "can only be modified in tandem with spec.parallelism"));
    } else {
      spec.immutable(before, "completions");
    }
    spec.at("selector")
        .asStruct("LabelSelector")
        .invalidIf(spec.changes("selector", before), "field is immutable");
    boolean waits = old.flag("spec.suspend") && !old.has("status.startTime");
    spec.at("template")
        .invalidIf(
            waits ? !unplaced(job.tree()).equals(unplaced(old)) : spec.changes("template", before),
            "field is immutable");
    spec.immutable(before, "completionMode");
    spec.at("podFailurePolicy")
        .asStruct("PodFailurePolicy")
        .invalidIf(spec.changes("podFailurePolicy", before), "field is immutable");
    spec.immutable(before, "backoffLimitPerIndex", "managedBy");
    spec.at("successPolicy")
        .asStruct("SuccessPolicy")
        .invalidIf(spec.changes("successPolicy", before), "field is immutable");
  }

  /** Returns the part of a template that is fixed even before a suspended job has started. */
  private static Tree unplaced(Tree job) {
    Tree spec = job.tree("spec.template.spec");
    return spec.without("nodeSelector")
        .without("tolerations")
        .without("schedulingGates")
        .put("affinity", spec.tree("affinity").without("nodeAffinity"));
  }

  @Override
  public void validateStatus(Part status, Tree old) {
    JobStatuses.check(status, old);
  }

  @Override
  public List<String> advice(Part job, Tree old) {
    return advice(job, "spec", old);
  }

  private static List<String> advice(Part object, String path, Tree old) {
    return object.changes("spec", old)
        ? Stream.concat(
                MetadataRules.hostNameAdvice(object, old, "Pod names and hostnames").stream(),
                PodAdvice.of(object.at(path + ".template.spec")).stream())
            .toList()
        : List.of();
  }

  @Override
  public List<String> warnings(Tree job) {
    return warnings("spec", job);
  }

  private static List<String> warnings(String path, Tree object) {
    return IgnoredFields.ofPod(path + ".template.spec", object.tree(path).tree("template.spec"));
  }

  @Override
  public List<String> generationFields() {
    return List.of("spec");
  }

  /** The rules of a cron job. */
  static final class OfCronJob implements KindRules {
    private static final String JOB = "spec.jobTemplate.spec";
    private static final int MAX_NAME = 52;

    @Override
    public Tree defaults(Tree cron) {
      return cron.put(
              "spec",
              PodDefaults.filled(
                  cron.tree("spec"),
                  Tree.of(
                      "concurrencyPolicy",
                      "Allow",
                      "suspend",
                      false,
                      "successfulJobsHistoryLimit",
                      3,
                      "failedJobsHistoryLimit",
                      1)))
          .with(JOB, completed(cron.tree(JOB)));
    }

    @Override
    public List<String> checkName(String name) {
      return name.length() > MAX_NAME
          ? List.of("must be no more than 52 characters")
          : NameRules.subdomain(name);
    }

    @Override
    public void validate(Part cron, Tree old, Context context) {
      Part spec = cron.at("spec");
      Part schedule = spec.at("schedule");
      if (schedule.required()) {
        try {
          CronSchedule.parse(schedule.text().replaceFirst("^(CRON_)?TZ=\\S+ ", ""));
        } catch (IllegalArgumentException malformed) {
          if (schedule.text().startsWith("@every ")) {
            schedule.notSimulated(malformed.getMessage());
          } else {
            schedule.invalid(malformed.getMessage());
          }
        }
        schedule.invalidIf(
            schedule.text().contains("TZ"),
            "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
      }
      spec.notNegative("startingDeadlineSeconds");
      spec.ifSet(
          "timeZone",
          zone ->
              zone.invalidIf(
                  !ZoneId.getAvailableZoneIds().contains(zone.text()),
                  zone.is("")
                      ? "timeZone must be nil or non-empty string"
                      : zone.is("Local")
                          ? "timeZone must be an explicit time zone as defined in"
                              + " https://www.iana.org/time-zones"
                          : "unknown time zone " + zone.text()));
      spec.at("concurrencyPolicy").oneOf("Allow", "Forbid", "Replace");
      Part job = cron.at(JOB);
      JobSpecs.check(job);
      job.ifSet(
          "selector",
          selector ->
              selector.asStruct("LabelSelector").invalid("`selector` will be auto-generated"));
      if (job.flag("manualSelector")) {
        job.errors().oneOf(job.at("manualSelector").path(), true, List.of("nil", "false"));
      }
      spec.notNegative("successfulJobsHistoryLimit", "failedJobsHistoryLimit");
    }

    @Override
    public List<String> advice(Part cron, Tree old) {
      return JobRules.advice(cron, JOB, old);
    }

    @Override
    public List<String> warnings(Tree cron) {
      return JobRules.warnings(JOB, cron);
    }

    @Override
    public List<String> generationFields() {
      return List.of("spec");
    }
  }
}
