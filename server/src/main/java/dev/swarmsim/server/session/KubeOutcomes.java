package dev.swarmsim.server.session;

import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.kube.tools.ToolClient;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Classifies how a request to Kubernetes ended, in the recording and in the replay. The journal has
 * only the status and a hash of a response, so known outputs are recognized by their hashes.
 */
final class KubeOutcomes {
  private static final long REJECTION_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_REVISION = 1000;
  private static final Pattern ROLLED_BACK = Pattern.compile("\"out\":\"(\\S+) rolled back");

  /** The errors of the built-in kubectl after a read has timed out, and so before any write. */
  private static final List<String> TYPED_REJECTIONS =
      List.of(
          "Error from server (Timeout): " + ApiServer.timeout().message() + "\n",
          "error: no objects passed to scale " + ApiServer.timeout().message() + "\n");

  private static final Pattern UNAVAILABLE =
      Pattern.compile(
          "was refused|Unable to connect|etcdserver|\\((Timeout|ServiceUnavailable)\\)");

  /** The changes by etcdctl whose errors {@link #hadError} recognizes. */
  private static final Pattern ETCD_WRITES =
      Pattern.compile("member +(add|(remove|promote|update) .*[0-9a-f]{16})|alarm +disarm");

  private static final Pattern ETCD_NOT_YET =
      Pattern.compile(
          "deadline exceeded|timed out|unhealthy cluster|in sync with|not enough started");

  private KubeOutcomes() {}

  static boolean isTool(Exchange recorded) {
    return recorded.isControl()
        && ScenarioCatalogue.isTool(recorded.call().request().path().replaceFirst("^/", ""));
  }

  /** Returns whether the error of a typed command shows that it wrote nothing. */
  static boolean isRejection(String line, String error) {
    return TYPED_REJECTIONS.contains(error)
        || (line.startsWith("etcdctl ")
            && ToolClient.rejections(line.replaceFirst("^etcdctl ", "")).contains(error));
  }

  static boolean isUnavailable(String output) {
    return UNAVAILABLE.matcher(output).find() || ETCD_NOT_YET.matcher(output).find();
  }

  /** Returns whether etcdctl printed one of some errors, by the hash in the journal. */
  private static boolean hadError(Exchange recorded, Function<String, List<String>> errors) {
    HttpRequest request = recorded.call().request();
    return request.path().equals("/etcdctl")
        && errors.apply(request.body().strip().replaceFirst("^etcdctl ", "")).stream()
            .anyMatch(error -> printedOnly(recorded, error));
  }

  private static boolean printedOnly(Exchange recorded, String error) {
    return isRecorded(recorded, CommandResponse.of(new WorldStage.Printed(1, "", error)));
  }

  /**
   * Returns the recorded response of a {@code rollout undo} that found nothing to roll back.
   *
   * @param dryRun the response to a dry run in the replay, which begins with the workload's name
   */
  static Optional<HttpResponse> skippedRollback(Exchange recorded, HttpResponse dryRun) {
    Matcher workload = ROLLED_BACK.matcher(text(dryRun));
    if (!workload.find()) {
      return Optional.empty();
    }
    return IntStream.rangeClosed(1, MAX_REVISION)
        .mapToObj(revision ->
            "%s skipped rollback (current template already matches revision %d)\n"
                .formatted(workload.group(1), revision))
        .map(line -> CommandResponse.of(new WorldStage.Printed(0, line, "")))
        .filter(response -> isRecorded(recorded, response))
        .findFirst();
  }

  static Optional<ResponseDigest> digest(Exchange recorded) {
    return recorded.response().map(SessionLine.Response::digest);
  }

  static boolean reads(Exchange recorded) {
    HttpRequest request = recorded.call().request();
    return request.method().matches("GET|HEAD") && request.header("upgrade").isEmpty();
  }

  /**
   * Returns whether a recorded request certainly wrote nothing. After a 5xx error the outcome is
   * unknown only if it was a timeout, which has the status 504 or takes seconds.
   */
  static boolean wasRejected(Exchange recorded) {
    return LineOutcome.of(recorded).equals(Optional.of(LineOutcome.REJECTED))
        || hadError(recorded, ToolClient::rejections)
        || TYPED_REJECTIONS.stream().anyMatch(error -> printedOnly(recorded, error))
        || recorded
            .response()
            .filter(response -> response.digest().status() >= 400)
            .filter(response ->
                response.digest().status() < 500
                    || (response.digest().status() != 504
                        && recorded.tookLessThan(REJECTION_NANOS)))
            .isPresent();
  }

  static boolean fails(Exchange recorded, HttpResponse response) {
    if (recorded.isShell()) {
      // The terminal retries each command of the line by itself.
      return false;
    } else if (isTool(recorded)) {
      return failsOtherwise(recorded, response)
          && ETCD_WRITES.matcher(recorded.call().request().body()).find()
          && ETCD_NOT_YET.matcher(text(response)).find()
          && !hadError(recorded, ToolClient::timeouts);
    }
    return recorded.isControl()
        ? failsOtherwise(recorded, response) && UNAVAILABLE.matcher(text(response)).find()
        : !Exchange.isSuccess(ResponseDigest.of(response).status());
  }

  /** Returns whether a typed command fails with another response than in the recording. */
  static boolean failsOtherwise(Exchange recorded, HttpResponse response) {
    return !succeeds(response) && !isRecorded(recorded, response);
  }

  static boolean succeeds(HttpResponse response) {
    return text(response).startsWith("{\"exit\":0,");
  }

  static boolean isRecorded(Exchange recorded, HttpResponse response) {
    return digest(recorded).equals(Optional.of(ResponseDigest.of(response)));
  }

  static String text(HttpResponse response) {
    return response instanceof HttpResponse.Complete whole ? whole.body().strip() : "";
  }
}
