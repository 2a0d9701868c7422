package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the server outside the swarm that kept a task from starting, from the task's error. */
final class ServerDiagnosis {
  private static final Pattern MOUNT =
      Pattern.compile(
          "failed to mount local volume: .*addr=([^,: ]+).*: connection (refused|timed out)$");

  private ServerDiagnosis() {}

  static Optional<Conclusion> of(Task task) {
    String error = task.getStatus().getErr();
    Matcher mount = MOUNT.matcher(error);
    if (mount.find()) {
      return Optional.of(
          new Conclusion(
              "did not start, because a volume could not be mounted",
              "the NFS server %s is unreachable".formatted(mount.group(1)),
              "bring the server back, or open its port 2049. For another address use a new volume"
                  + " name: a volume that exists on a node keeps its options"));
    }
    if (error.contains("failed to initialize logging driver") && error.contains("connect: ")) {
      String driver = task.getSpec().getLogDriver().getName();
      return Optional.of(
          new Conclusion(
              "did not start, because its log collector is down",
              "--log-driver " + driver + ", which connects before the container starts",
              "bring the collector back, or "
                  + switch (driver) {
                    case "fluentd" -> "add --log-opt fluentd-async=true";
                    case "splunk" -> "add --log-opt splunk-verify-connection=false";
                    default -> "use a udp:// address";
                  }
                  + "; mode=non-blocking does not help"));
    }
    return Optional.empty();
  }
}
