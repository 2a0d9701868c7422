package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.plane.PlaneCertificates;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * {@code kubeadm certs}. It works without a cluster, and leaves out the authorities, which last ten
 * years.
 */
final class KubeadmCerts {
  private static final String ROW = "%-27s%-25s%-16s%-24s%s";
  private static final List<String> MONTHS =
      List.of("Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split(" "));

  private record Certificate(String name, String authority, String purpose) {}

  private static final List<Certificate> ALL =
      List.of(
          new Certificate(
              "admin.conf",
              "ca",
              "embedded in the kubeconfig file for the admin to use and for kubeadm itself"),
          new Certificate("apiserver", "ca", "for serving the Kubernetes API"),
          new Certificate("apiserver-etcd-client", "etcd-ca", "the apiserver uses to access etcd"),
          new Certificate(
              "apiserver-kubelet-client", "ca", "for the API server to connect to kubelet"),
          new Certificate(
              "controller-manager.conf",
              "ca",
              "embedded in the kubeconfig file for the controller manager to use"),
          new Certificate(
              "etcd-healthcheck-client", "etcd-ca", "for liveness probes to healthcheck etcd"),
          new Certificate("etcd-peer", "etcd-ca", "for etcd nodes to communicate with each other"),
          new Certificate("etcd-server", "etcd-ca", "for serving etcd"),
          new Certificate("front-proxy-client", "front-proxy-ca", "for the front proxy client"),
          new Certificate(
              "scheduler.conf",
              "ca",
              "embedded in the kubeconfig file for the scheduler manager to use"),
          new Certificate(
              "super-admin.conf", "ca", "embedded in the kubeconfig file for the super-admin"));

  private KubeadmCerts() {}

  private static PlaneCertificates certificates(ToolRun run) {
    run.line().requireNoOperand();
    if (!run.node().hasEtcd() || run.node().etcdPod().flags().isEmpty()) {
      throw new ToolException(
          run.machine() + " has no certificates of a control plane; a kubelet renews its own");
    }
    return run.node().etcdPod().certificates();
  }

  static CompletableFuture<?> check(ToolRun run) {
    PlaneCertificates certificates = certificates(run);
    String date = Times.format(certificates.notAfterNanos());
    String expires =
        "%s %s, %s %s UTC"
            .formatted(
                month(date), date.substring(8, 10), date.substring(0, 4), date.substring(11, 16));
    String residual = residual(certificates.notAfterNanos() - certificates.dateNanos());
    run.print(
        ROW.formatted(
            "CERTIFICATE",
            "EXPIRES",
            "RESIDUAL TIME",
            "CERTIFICATE AUTHORITY",
            "EXTERNALLY MANAGED"));
    ALL.forEach(
        one -> run.print(ROW.formatted(one.name(), expires, residual, one.authority(), "no")));
    return ToolRun.done();
  }

  /** Returns the short name of the month in a date of RFC 3339. */
  static String month(String date) {
    return MONTHS.get(Integer.parseInt(date.substring(5, 7)) - 1);
  }

  private static String residual(long nanos) {
    long minutes = nanos / Times.MINUTE;
    if (nanos < 0) {
      return "<invalid>";
    } else if (minutes < 60) {
      return minutes == 0 ? nanos / Times.SECOND + "s" : minutes + "m";
    }
    return minutes < 24 * 60 ? minutes / 60 + "h" : minutes / (24 * 60) + "d";
  }

  static CompletableFuture<?> renew(ToolRun run) {
    certificates(run).renew();
    run.cluster()
        .infrastructure()
        .log("the certificates of %s are renewed".formatted(run.machine()));
    run.cluster().infrastructure().changed();
    ALL.forEach(one -> run.print("certificate %s renewed".formatted(one.purpose())));
    run.print(
        "\n"
            + "Done renewing certificates. You must restart the kube-apiserver,"
            + " kube-controller-manager, kube-scheduler and etcd, so that they can use the new"
            + " certificates.");
    return ToolRun.done();
  }
}
