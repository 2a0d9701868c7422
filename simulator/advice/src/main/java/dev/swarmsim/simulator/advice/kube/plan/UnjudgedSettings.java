package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.simulator.advice.plan.ObjectChange;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the parts of a change whose effect depends on programs or on their clients, neither of
 * which runs on the copy.
 */
final class UnjudgedSettings {
  /** The kinds whose whole effect the copy shows. */
  private static final Pattern JUDGED_KIND =
      Pattern.compile(
          "node|pod|namespace|poddisruptionbudget|resourcequota|limitrange|priorityclass|storageclass|persistentvolume(claim)?");

  /** The settings of any other kind whose effect it shows. */
  private static final Pattern JUDGED =
      Pattern.compile(
          "(labels|template\\.metadata\\.labels|replicas|(min|max)Replicas|selector|strategy|updateStrategy|paused|suspend|minReadySeconds|progressDeadlineSeconds|revisionHistoryLimit"
              + "|image|imagePullPolicy|resources\\.requests|nodeSelector|nodeName|affinity|tolerations|topologySpreadConstraints|priorityClassName|terminationGracePeriodSeconds"
              + "|volumes|internalTrafficPolicy)\\b.*|volumeMounts(?!.*readOnly$).*|ports.*\\.targetPort|.*kubernetes\\.io/(restartedAt|change-cause)");

  private static final Pattern PREFIX =
      Pattern.compile(
          "^(jobTemplate\\.)?((initC|c)ontainers\\[[^]]*]\\.|template\\.metadata\\.(?=annotations))?");

  private UnjudgedSettings() {}

  static List<String> of(ObjectChange change) {
    if (change.kind().equals("networkpolicy")) {
      return List.of("egress", "which clients may connect");
    }
    if (JUDGED_KIND.matcher(change.kind()).matches()) {
      return List.of();
    }
    if (change.operation() == ObjectChange.Operation.REMOVE) {
      return List.of("what uses it");
    }
    if (change.kind().equals("secret") && change.operation() == ObjectChange.Operation.UNKNOWN) {
      return List.of("data");
    }
    var parts = new TreeSet<String>();
    for (ObjectChange.Setting setting : change.settings()) {
      String name = PREFIX.matcher(setting.name()).replaceFirst("");
      if (!JUDGED.matcher(name).matches()) {
        parts.add(name.split("[.\\[ ]", 2)[0]);
      }
    }
    return List.copyOf(parts);
  }
}
