package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kube.kubeadm.Credentials;
import java.util.Optional;

/** Checks the certificates with which etcdctl connects. */
record ClientCertificates(ToolRun run) {
  static final String ADVICE =
      "etcd needs certificates, such as --cacert %1$sca.crt --cert %1$sserver.crt --key %1$sserver.key"
          .formatted(Credentials.DIRECTORY + "etcd/");

  /** Returns the error of each attempt to connect; empty if etcd accepts the client. */
  Optional<String> handshakeError() {
    if (!run.checksCredentials()) {
      return Optional.empty();
    }
    ToolLine line = run.line();
    if (line.text("cert", "").isEmpty() != line.text("key", "").isEmpty()) {
      throw new ToolException(
          "KeyFile and CertFile must both be present[key: %s, cert: %s]"
              .formatted(line.text("key", ""), line.text("cert", "")),
          ToolException.BAD_ARGUMENTS);
    }
    String certificate = content("cert");
    String key = content("key");
    String authority = content("cacert");
    if (line.flags().containsKey("cert") && !Credentials.arePair(certificate, key)) {
      throw new ToolException(
          "tls: private key does not match public key", ToolException.BAD_ARGUMENTS);
    } else if (!line.flags().containsKey("cacert")
        && certificate.isEmpty()
        && !line.text("endpoints", "").startsWith("https")) {
      return Optional.of("error reading server preface: EOF");
    }
    return line.isOn("insecure-skip-tls-verify")
        ? Credentials.rejection(certificate)
        : Credentials.handshakeError(authority, certificate);
  }

  private String content(String flag) {
    String path = run.line().text(flag, "");
    return path.isEmpty()
        ? ""
        : run.node()
            .kubeadm()
            .orElseThrow()
            .files()
            .read(run.hostPath(path))
            .orElseThrow(() ->
                new ToolException(
                    "open " + path + ": no such file or directory", ToolException.BAD_ARGUMENTS));
  }
}
