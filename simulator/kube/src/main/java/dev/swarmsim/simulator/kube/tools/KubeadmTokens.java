package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.kubeadm.Credentials;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The token and the certificate key that let a machine join. Both are secrets in {@code
 * kube-system}, so a restore of etcd can remove them.
 */
record KubeadmTokens(ToolRun run, KubeadmClient cluster) {
  private static final String NAMESPACE = "kube-system";
  private static final String CERTIFICATES = "kubeadm-certs";
  private static final String TOKEN = "bootstrap-token-";
  private static final String HASH = "sha256:" + PlaneContainer.hash("ca.crt");
  private static final long KEY_NANOS = 120 * Times.MINUTE;

  private static KubeadmTokens ofAdmin(ToolRun run) {
    run.line().requireNoOperand();
    if (run.node().role() != KubeNode.Role.CONTROL_PLANE || run.node().isReplaced()) {
      throw new ToolException(
          "failed to load admin kubeconfig: open /root/.kube/config: no such file or directory");
    }
    return new KubeadmTokens(run, new KubeadmClient(run, List.of(run.machine())));
  }

  private String random(int length, int radix) {
    RandomGenerator random =
        run.cluster().infrastructure().randomNow("kubeadm " + radix, run.machine());
    var text = new StringBuilder();
    while (text.length() < length) {
      text.append(Character.forDigit(random.nextInt(radix), radix));
    }
    return text.toString();
  }

  private long dateNanos() {
    return ProcessTimers.EPOCH_NANOS + run.nowNanos();
  }

  private CompletableFuture<Void> store(Tree secret) {
    return cluster
        .send(ApiRequest.create(ApiKind.SECRET, secret))
        .thenCompose(result ->
            result.code() == 409
                ? cluster.send(ApiRequest.update(ApiKind.SECRET, secret))
                : CompletableFuture.completedFuture(result))
        .thenAccept(KubeadmClient::body);
  }

  /** {@code kubeadm token create}. */
  static CompletableFuture<?> create(ToolRun run) {
    KubeadmTokens tokens = ofAdmin(run);
    ToolLine line = run.line();
    String ttl = line.text("ttl", "24h");
    long nanos =
        GoDuration.parse(ttl)
            .orElseThrow(() ->
                new ToolException(
                    "invalid argument \"%s\" for \"--ttl\" flag: use a time such as 2h"
                        .formatted(ttl)));
    String key = line.text("certificate-key", "");
    if (!key.isEmpty() && !line.isOn("print-join-command")) {
      throw new ToolException("cannot use --certificate-key without --print-join-command");
    }
    String token = new StringBuilder(tokens.random(22, 36)).insert(6, '.').toString();
    Tree secret =
        ApiKind.SECRET
            .named(NAMESPACE, TOKEN + token.substring(0, 6))
            .put("type", "bootstrap.kubernetes.io/token")
            .put(
                "stringData",
                Tree.of(
                    "token-id",
                    token.substring(0, 6),
                    "token-secret",
                    token.substring(7),
                    "expiration",
                    nanos == 0 ? null : Times.format(tokens.dateNanos() + nanos)));
    String join =
        "kubeadm join %s:6443 --token %s --discovery-token-ca-cert-hash %s%s"
            .formatted(
                KubeadmFiles.BALANCER,
                token,
                HASH,
                key.isEmpty() ? "" : " --control-plane --certificate-key " + key);
    return KubeadmClient.wrapped(
            "failed to create or update bootstrap token with name " + secret.name(),
            tokens.store(secret))
        .thenRun(() -> run.print(line.isOn("print-join-command") ? join : token));
  }

  /** {@code kubeadm init phase upload-certs}. */
  static CompletableFuture<?> uploadCertificates(ToolRun run) {
    KubeadmTokens tokens = ofAdmin(run);
    if (!run.line().isOn("upload-certs")) {
      run.print("[upload-certs] Skipping phase. Please see --upload-certs");
      return ToolRun.done();
    }
    String key = run.line().text("certificate-key", tokens.random(64, 16));
    Tree secret =
        ApiKind.SECRET
            .named(NAMESPACE, CERTIFICATES)
            .put(
                "stringData",
                Tree.of(
                    "key-hash",
                    PlaneContainer.hash(key),
                    "expiration",
                    Times.format(tokens.dateNanos() + KEY_NANOS)));
    run.print(
        "[upload-certs] Storing the certificates in Secret \"kubeadm-certs\" in the \"kube-system\""
            + " Namespace");
    return KubeadmClient.wrapped(
            "error execution phase upload-certs: error uploading certs", tokens.store(secret))
        .thenRun(() -> run.print("[upload-certs] Using certificate key:\n" + key));
  }

  /** {@code kubeadm certs certificate-key}. */
  static CompletableFuture<?> newKey(ToolRun run) {
    run.line().requireNoOperand();
    run.print(new KubeadmTokens(run, new KubeadmClient(run, List.of())).random(64, 16));
    return ToolRun.done();
  }

  // ---- For a join

  private String token() {
    return run.line().text("token", run.line().text("discovery-token", ""));
  }

  /** Rejects the flags of a join that cannot work, before it connects. */
  void checkFlags() {
    if (!run.checksCredentials()) {
      return;
    } else if (!token().matches("[a-z0-9]{6}\\.[a-z0-9]{16}")) {
      run.advise(
          "on a control plane, kubeadm token create --print-join-command prints the whole command");
      throw new ToolException(
          "discovery.bootstrapToken.token: Invalid value: \"%s\": the bootstrap token is invalid"
              .formatted(token()));
    } else if (!run.line().flags().containsKey("discovery-token-ca-cert-hash")
        && !run.line().isOn("discovery-token-unsafe-skip-ca-verification")) {
      throw new ToolException(
          "discovery.bootstrapToken.caCertHashes: Invalid value: \"\": using token-based discovery"
              + " without caCertHashes can be unsafe. Pass"
              + " --discovery-token-unsafe-skip-ca-verification flag to continue");
    }
  }

  /** Returns a value of a secret; an empty string if the secret is missing or has expired. */
  private CompletableFuture<String> read(String name, String key) {
    return cluster
        .send(ApiRequest.get(ApiKind.SECRET, NAMESPACE, name))
        .thenApply(result -> {
          String expiration = value(result, "expiration");
          return expiration.isEmpty() || expiration.compareTo(Times.format(dateNanos())) > 0
              ? value(result, key)
              : "";
        });
  }

  private static String value(ApiResult secret, String key) {
    return new String(
        Base64.getDecoder().decode(secret.body().tree("data").value(key)), StandardCharsets.UTF_8);
  }

  /** Fails unless the cluster knows the token. kubeadm retries this check. */
  CompletableFuture<Void> checkToken() {
    return !run.checksCredentials()
        ? ToolRun.done()
        : read(TOKEN + token().substring(0, 6), "token-secret")
            .thenAccept(secret -> {
              if (!secret.equals(token().substring(7))) {
                throw new ToolException(
                    "could not find a JWS signature in the cluster-info ConfigMap for token ID \"%s\""
                        .formatted(token().substring(0, 6)));
              }
            });
  }

  void checkAuthority() {
    if (run.checksCredentials()
        && !run.line().text("discovery-token-ca-cert-hash", HASH).equals(HASH)) {
      throw new ToolException(
          "cluster CA found in cluster-info ConfigMap is invalid: none of the public keys \"%s\" are pinned"
              .formatted(HASH));
    }
  }

  /** Fails unless a new control plane has the shared certificates, or the key to download them. */
  CompletableFuture<Void> checkCertificates() {
    if (!run.checksCredentials()) {
      return ToolRun.done();
    } else if (!run.line().flags().containsKey("certificate-key")) {
      for (String name : List.of("ca.key", "sa.key", "front-proxy-ca.key", "etcd/ca.key")) {
        if (run.node()
            .kubeadm()
            .orElseThrow()
            .files()
            .read(Credentials.DIRECTORY + name)
            .isEmpty()) {
          run.advise(
              "add --certificate-key, with the key that kubeadm init phase upload-certs"
                  + " --upload-certs prints on a control plane");
          throw new ToolException(
              "error execution phase preflight: One or more conditions for hosting a new control plane instance is not satisfied: open %s: no such file or directory"
                  .formatted(Credentials.DIRECTORY + name));
        }
      }
      return ToolRun.done();
    }
    return KubeadmClient.wrapped(
        "error execution phase control-plane-prepare/download-certs: error downloading certs",
        read(CERTIFICATES, "key-hash")
            .thenAccept(hash -> {
              if (hash.isEmpty()) {
                throw new ToolException(
                    "error downloading the secret: Secret \"kubeadm-certs\" was not found in"
                        + " the \"kube-system\" Namespace. This Secret might have expired."
                        + " Please, run `kubeadm init phase upload-certs --upload-certs` on a"
                        + " control plane to generate a new one");
              } else if (!hash.equals(
                  PlaneContainer.hash(run.line().text("certificate-key", "")))) {
                throw new ToolException(
                    "error decoding secret data with provided key: cipher: message"
                        + " authentication failed");
              }
            }));
  }
}
