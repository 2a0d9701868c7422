package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Starts a job for the latest time of a cron job's schedule, and deletes its old jobs.
 *
 * <p>Only the jobs in {@code status.active} count as running. A job that a user has created from
 * the cron job is not among them, so Forbid and Replace ignore it.
 */
final class CronJobController implements Controller {
  private static final String LAST = "status.lastScheduleTime";

  /** What the API server has answered, until the cached status has it. */
  private static final class Results {
    private final Set<String> goneUids = new TreeSet<>();
    private Tree started = Tree.EMPTY;
    private long startedForNanos;
  }

  private final Memories<Results> results = new Memories<>(ApiKind.CRON_JOB, Results::new);

  @Override
  public String name() {
    return "cronjob-controller";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    change.enqueueOwners(ApiKind.CRON_JOB, ApiKind.JOB, enqueue);
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.CRON_JOB, key)
        .ifPresent(cron -> {
          var round = new Round(cron, results.of(cron, plan), plan);
          round.run();
          plan.setStatus(
              ApiKind.CRON_JOB,
              cron,
              round.cron.with("status.active", List.copyOf(round.active.values())));
        });
  }

  /** One sync, which changes its copy of the status. */
  private static final class Round {
    private final Results results;
    private final SyncPlan plan;

    /** The references to the running jobs, by uid. */
    private final Map<String, Tree> active = new LinkedHashMap<>();

    private Tree cron;

    Round(Tree cron, Results results, SyncPlan plan) {
      this.cron = cron;
      this.results = results;
      this.plan = plan;
    }

    void run() {
      cron.trees("status.active")
          .forEach(reference -> active.put(reference.text("uid"), reference));
      if (results.startedForNanos > Times.parse(cron.text(LAST))) {
        started(results.started, results.startedForNanos);
      }
      results.goneUids.retainAll(active.keySet());
      active.keySet().removeAll(results.goneUids);
      long due = cron.isDeleting() || cron.flag("spec.suspend") ? 0 : CronTimes.due(cron, plan);
      Optional<Tree> existing =
          plan.objects().find(ApiKind.JOB, cron.namespace(), name(due)).filter(_ -> due > 0);
      // An earlier leader has created it, and could not write the status.
      existing
          .filter(job -> Owners.controller(job).text("uid").equals(cron.uid()))
          .ifPresent(job -> started(job, due));
      List<Tree> jobs = Dependents.controlled(cron, ApiKind.JOB, plan.objects());
      jobs.forEach(this::observe);
      List<String> cached = jobs.stream().map(Tree::uid).toList();
      active.values().stream()
          .filter(reference -> !cached.contains(reference.text("uid")))
          .forEach(this::lookUp);
      prune(jobs, "Complete", "spec.successfulJobsHistoryLimit");
      prune(jobs, "Failed", "spec.failedJobsHistoryLimit");
      if (due > 0 && existing.isEmpty()) {
        start(due);
      }
    }

    private String name(long dueNanos) {
      return cron.name() + "-" + dueNanos / Times.MINUTE;
    }

    private static Tree reference(Tree job) {
      return Owners.objectReference(job)
          .put("apiVersion", "batch/v1")
          .put("resourceVersion", job.at("metadata.resourceVersion"));
    }

    private void started(Tree job, long dueNanos) {
      active.putIfAbsent(job.uid(), reference(job));
      cron = cron.with(LAST, Times.format(dueNanos));
    }

    private void observe(Tree job) {
      String ending = JobController.ending(job).text("type");
      if (!ending.isEmpty() && active.remove(job.uid()) != null) {
        plan.report(
            Notice.normal(
                cron,
                "SawCompletedJob",
                "Saw completed job: " + job.name() + ", condition: " + ending));
      } else if (ending.isEmpty()
          && !active.containsKey(job.uid())
          && !results.goneUids.contains(job.uid())) {
        plan.report(
            Notice.warning(
                cron,
                "UnexpectedJob",
                "Saw a job that the controller did not create or forgot: " + job.name()));
      }
      String completed = job.text("status.completionTime");
      if (Times.parse(completed) > Times.parse(cron.text("status.lastSuccessfulTime"))) {
        cron = cron.with("status.lastSuccessfulTime", completed);
      }
    }

    /** Asks the API server for an active job that the cache lacks, since the cache may be stale. */
    private void lookUp(Tree reference) {
      String name = reference.text("name");
      plan.send(ApiRequest.get(ApiKind.JOB, cron.namespace(), name))
          .then(result -> {
            if (result.code() != 404) {
              return Optional.empty();
            }
            gone(reference);
            return Optional.of(
                Notice.normal(cron, "MissingJob", "Active job went missing: " + name));
          });
    }

    private void gone(Tree reference) {
      if (active.containsKey(reference.text("uid"))) {
        results.goneUids.add(reference.text("uid"));
        plan.againAfter(0);
      }
    }

    private void start(long dueNanos) {
      String policy = active.isEmpty() ? "Allow" : cron.text("spec.concurrencyPolicy");
      switch (policy) {
        case "Forbid" ->
            plan.report(
                Notice.normal(
                    cron,
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is"
                        + " Forbid"));
        // The next sync creates the new job. Kubernetes does both in one.
        case "Replace" -> active.values().forEach(this::delete);
        default -> create(dueNanos);
      }
    }

    private void create(long dueNanos) {
      Tree template = cron.tree("spec.jobTemplate");
      Tree job =
          ApiKind.JOB
              .named(cron.namespace(), name(dueNanos))
              .with("metadata.labels", template.at("metadata.labels"))
              .with("metadata.annotations", template.annotations())
              .withAnnotation(
                  "batch.kubernetes.io/cronjob-scheduled-timestamp",
                  CronTimes.local(cron, dueNanos))
              .put("spec", template.get("spec"));
      plan.send(ApiRequest.create(ApiKind.JOB, Owners.controlledBy(job, cron)))
          .then(result -> {
            if (result.succeeded()) {
              results.started = result.body();
              results.startedForNanos = dueNanos;
              plan.againAfter(0);
              return Optional.of(
                  Notice.normal(cron, "SuccessfulCreate", "Created job " + job.name()));
            }
            return Optional.of(
                    Notice.warning(cron, "FailedCreate", "Error creating job: " + result.message()))
                .filter(_ -> result.code() != 409 && !Dependents.isTooLate(result));
          });
    }

    private void prune(List<Tree> jobs, String condition, String limit) {
      jobs.stream()
          .filter(job -> Conditions.holds(job, condition) && !job.isDeleting())
          .sorted(
              Comparator.comparing((Tree job) -> job.text("status.startTime"))
                  .thenComparing(Tree::name)
                  .reversed())
          .skip(cron.number(limit))
          .map(Round::reference)
          .forEach(this::delete);
    }

    private void delete(Tree reference) {
      String name = reference.text("name");
      Tree job =
          ApiKind.JOB.named(cron.namespace(), name).with("metadata.uid", reference.text("uid"));
      plan.send(
              ApiRequest.delete(ApiKind.JOB, job).withBodyField("propagationPolicy", "Background"))
          .then(result -> {
            if (!result.succeeded()) {
              return Optional.of(
                  Notice.warning(cron, "FailedDelete", "Deleted job: " + result.message()));
            }
            gone(reference);
            return Optional.of(Notice.normal(cron, "SuccessfulDelete", "Deleted job " + name));
          });
    }
  }
}
