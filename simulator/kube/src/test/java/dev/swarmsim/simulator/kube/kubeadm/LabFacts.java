package dev.swarmsim.simulator.kube.kubeadm;

import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reduces the result of a command to what must agree: its exit code, its errors, and the states of
 * containers, pods and nodes. Ids, ages, counts of restarts and the layout are left out.
 */
final class LabFacts {
  /** The groups of a match are a fact. */
  private static final List<Pattern> FACTS =
      """
      ^\\p{XDigit}{13} .* (Running|Exited) +(\\S+)
      ^(?:\\S+ +)?((?:etcd|kube-[a-z-]+)-\\w+|late) +(\\d/\\d) +(\\w+)
      ^(\\w+) +(Ready|NotReady) +(?:control-plane|<none>)
      ^(?:/registry/configmaps/default/)?(before|after|meanwhile|last-write)(?: +\\d|$)
      ^(namespace/\\S+) +Active
      ^(\\S+ (?:created|annotated|image updated)|\\S+ "\\S+" deleted)
      ^Error from server (\\((?:Forbidden|NotFound)\\))
      (User "kubernetes-admin" cannot \\w+ resource "\\w+")
      ^The connection to the (server \\S+ was refused)
      ^(?:Get|Error from server).*:(6443|10250): connect: connection (refused)
      ^(?:Unable to connect.*(?:stream error|deadline|Timeout)|Error from server \\(Timeout\\))()
      ^(Unable to connect to the server:) (?:unexpected )?(EOF)
      ^(Error: .*)
      (Leaderelection lost|Error creating leases|PostStartHook "[\\w-]+" failed)
      (couldn't parse as pod\\(yaml: line \\d+)
      (back-off \\w+ restarting failed container=\\S+)
      ^(CrashLoopBackOff|ImagePullBackOff|Exited)$
      (/etc/kubernetes/(?!manifests/sed)\\S+: no such file)
      (signed by unknown authority|executable file not found)
      ^ +(Reason|Exit Code): +(\\w+)
      ^ +(Image): +\\S+/(\\w+):
      (Startup probe failed).*(refused)
      ^\\p{XDigit}+, (started), (\\w+), (https?://[a-z]*)
      ( is (?:un)?healthy|(?<=, )etcdserver: no leader|^\\[-]\\w+ failed|RAFT NO LEADER|^ \\d{3}$)
      ^(?:\\d+ )?(kube-scheduler --\\w+)
      ^(/var/lib/etcd[\\w.-]*)$
      (node.kubernetes.io/unreachable:\\w+)
      (^Snapshot saved|successfully rolled out|This node has joined|^kubeadm join)
      """
          .lines()
          .map(pattern -> Pattern.compile(pattern, Pattern.MULTILINE))
          .toList();

  private LabFacts() {}

  static String of(int exitCode, String output) {
    var facts = new TreeSet<String>();
    for (Pattern pattern : FACTS) {
      for (Matcher match = pattern.matcher(output); match.find(); ) {
        String fact =
            IntStream.rangeClosed(1, match.groupCount())
                .mapToObj(match::group)
                .filter(group -> group != null)
                .collect(Collectors.joining(" "));
        facts.add(fact.isEmpty() ? "timeout" : fact.strip());
      }
    }
    return "exit " + exitCode + (facts.isEmpty() ? "" : ": " + String.join("; ", facts));
  }
}
