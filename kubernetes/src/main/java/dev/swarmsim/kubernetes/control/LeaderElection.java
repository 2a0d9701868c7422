package dev.swarmsim.kubernetes.control;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Elects one process by a lease in {@code kube-system}, as client-go does.
 *
 * <p>The leader renews the lease every 2 s, and gives up after 10 s without success. Another takes
 * it if it has no holder, or has not changed for its {@code leaseDurationSeconds} on that process's
 * own clock. Each renewal sets that field to 15. The election ends with the leadership: the process
 * has to exit.
 */
public final class LeaderElection {
  private static final long LEASE_SECONDS = 15;
  private static final long RENEW_DEADLINE_NANOS = 10 * Times.SECOND;
  private static final long RETRY_NANOS = 2 * Times.SECOND;

  /** Half of the deadline, so that one lost request cannot end the leadership. */
  private static final long REQUEST_NANOS = RENEW_DEADLINE_NANOS / 2;

  /** Receives the start and the end of the leadership. */
  public interface Candidate {
    void elected();

    void deposed();
  }

  private final ApiClient client;
  private final Timers timers;
  private final RandomGenerator random;
  private final String name;
  private final String identity;
  private final Candidate candidate;
  private Runnable cancelDeadline = () -> {};
  private Tree seen = Tree.EMPTY;
  private long seenNanos;
  private boolean leads;

  /** Counts the requests that have ended. Only one is pending at a time. */
  private long ended;

  /**
   * Starts to campaign.
   *
   * @param name the name of the lease
   */
  public LeaderElection(
      ApiClient client,
      Timers timers,
      RandomGenerator random,
      String name,
      String node,
      Candidate candidate) {
    this.client = client;
    this.timers = timers.routine();
    this.random = random;
    this.name = name;
    this.identity = node + "_" + Names.uid(random);
    this.candidate = candidate;
    read();
  }

  private void read() {
    send(
        ApiRequest.get(ApiKind.LEASE, "kube-system", name),
        result -> {
          if (result.succeeded() && !result.body().tree("spec").equals(seen.tree("spec"))) {
            seenNanos = timers.monotonicNanos();
          }
          seen = result.succeeded() ? result.body() : seen;
          if (result.code() == 404) {
            write(
                ApiRequest.create(ApiKind.LEASE, held(ApiKind.LEASE.named("kube-system", name))),
                this::retry);
          } else if (result.succeeded() && mayTake()) {
            renew(this::retry);
          } else {
            retry();
          }
        });
  }

  private boolean mayTake() {
    String holder = seen.text("spec.holderIdentity");
    long durationNanos = seen.number("spec.leaseDurationSeconds", 0) * Times.SECOND;
    return holder.isEmpty()
        || holder.equals(identity)
        || timers.monotonicNanos() - seenNanos >= durationNanos;
  }

  private void renew(Runnable onFailure) {
    write(ApiRequest.update(ApiKind.LEASE, held(seen)), onFailure);
  }

  private Tree held(Tree lease) {
    String now = Times.formatMicros(timers.dateNanos());
    Tree spec = lease.tree("spec");
    if (!spec.text("holderIdentity").equals(identity)) {
      spec =
          Tree.of(
              "holderIdentity",
              identity,
              "acquireTime",
              now,
              "leaseTransitions",
              spec.number("leaseTransitions", -1) + 1);
    }
    return lease.put("spec", spec.put("leaseDurationSeconds", LEASE_SECONDS).put("renewTime", now));
  }

  private void write(ApiRequest request, Runnable onFailure) {
    send(
        request,
        result -> {
          if (!result.succeeded()) {
            onFailure.run();
            return;
          }
          seen = result.body();
          cancelDeadline.run();
          cancelDeadline = timers.after(RETRY_NANOS + RENEW_DEADLINE_NANOS, candidate::deposed);
          // The leader first assumes that it knows the lease, and reads it if that fails.
          timers.after(RETRY_NANOS, () -> renew(this::read));
          if (!leads) {
            leads = true;
            new EventRecorder(client, timers, name, "")
                .record(Notice.normal(seen, "LeaderElection", identity + " became leader"));
            candidate.elected();
          }
        });
  }

  private void retry() {
    timers.after(RETRY_NANOS + (leads ? 0 : random.nextLong(RETRY_NANOS * 6 / 5)), this::read);
  }

  private void send(ApiRequest request, Consumer<ApiResult> receiver) {
    long number = ended;
    Consumer<ApiResult> first =
        result -> {
          if (ended == number) {
            ended++;
            receiver.accept(result);
          }
        };
    Runnable cancel =
        timers.after(
            REQUEST_NANOS,
            () -> first.accept(new ApiError(504, "Timeout", "context deadline exceeded").result()));
    client.send(
        request,
        result -> {
          cancel.run();
          first.accept(result);
        });
  }
}
