package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.kubectl.ApiEndpoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * One row of the table of commands. A new command is one method and one row.
 *
 * @param name its words, beginning with the program
 * @param flags their names without dashes; one that takes a value ends with {@code =}, and a list,
 *     whose repetitions add up, with {@code =,}
 * @param unused the flags that are accepted with a note, in the same form
 */
record ToolCommand(
    String name,
    List<String> flags,
    List<String> unused,
    Function<ToolRun, CompletableFuture<?>> action) {

  private static final String CLIENT = "endpoints=, command-timeout= ";
  private static final String TLS =
      "cacert= cert= key= insecure-skip-tls-verify insecure-transport dial-timeout=";
  private static final String RESTORE =
      "data-dir= name= initial-cluster= initial-cluster-token= initial-advertise-peer-urls="
          + " skip-hash-check bump-revision= mark-compacted";

  static final List<ToolCommand> ALL =
      List.of(
          etcdctl("member list", "write-out= consistency=", MemberCommands::list),
          etcdctl("member add", "peer-urls= learner", MemberCommands::add),
          etcdctl("member promote", "", MemberCommands::promote),
          etcdctl("member remove", "", MemberCommands::remove),
          etcdctl("member update", "peer-urls=", MemberCommands::update),
          etcdctl("move-leader", "", MemberCommands::moveLeader),
          etcdctl("endpoint status", "write-out= cluster", EndpointCommands::status),
          etcdctl("endpoint health", "write-out= cluster", EndpointCommands::health),
          etcdctl("defrag", "cluster", EndpointCommands::defragment),
          etcdctl("alarm list", "", EndpointCommands::alarms),
          etcdctl("alarm disarm", "", EndpointCommands::disarm),
          etcdctl("get", "prefix keys-only limit=", KeyCommands::get),
          of("etcdctl version", "", CLIENT + TLS, ToolCommand::version),
          of("etcdutl version", "", "", ToolCommand::version),
          etcdctl("snapshot save", "", SnapshotCommands::save),
          of("etcdctl snapshot restore", RESTORE, CLIENT + TLS, SnapshotCommands::restore),
          of("etcdctl snapshot status", "write-out=", CLIENT + TLS, SnapshotCommands::status),
          of("etcdutl snapshot restore", RESTORE, "", SnapshotCommands::restore),
          of("etcdutl snapshot status", "write-out=", "", SnapshotCommands::status),
          of(
              "etcd",
              "name= data-dir= initial-cluster= initial-cluster-state= initial-cluster-token="
                  + " initial-advertise-peer-urls= force-new-cluster strict-reconfig-check"
                  + " heartbeat-interval= election-timeout= pre-vote",
              "cert-file= key-file= trusted-ca-file= client-cert-auth peer-cert-file="
                  + " peer-key-file= peer-trusted-ca-file= peer-client-cert-auth listen-peer-urls="
                  + " listen-client-urls= advertise-client-urls= listen-metrics-urls=",
              ManifestCommand::edit),
          of(
              "kubeadm join",
              "control-plane",
              "token= discovery-token= tls-bootstrap-token= discovery-token-ca-cert-hash="
                  + " discovery-token-unsafe-skip-ca-verification discovery-file= certificate-key="
                  + " cri-socket= v=",
              KubeadmJoin::run),
          of("kubeadm reset", "force skip-phases=,", "cri-socket= v=", KubeadmReset::run),
          of(
              "kubeadm token create",
              "print-join-command certificate-key= ttl=",
              "v=",
              KubeadmTokens::create),
          of(
              "kubeadm init phase upload-certs",
              "upload-certs certificate-key=",
              "v=",
              KubeadmTokens::uploadCertificates),
          of("kubeadm init phase etcd local", "", "v=", KubeadmManifests::etcd),
          of("kubeadm init phase control-plane", "", "v=", KubeadmManifests::controlPlane),
          of("kubeadm certs certificate-key", "", "", KubeadmTokens::newKey),
          of("kubeadm version", "", "", ToolCommand::version),
          of("kubeadm certs check-expiration", "", "", KubeadmCerts::check),
          of("kubeadm certs renew all", "", "", KubeadmCerts::renew));

  /**
   * Returns the command that {@code --help} runs, which lists those of a program that begin with
   * some words.
   */
  static ToolCommand help(List<ToolCommand> commands) {
    return of(
        commands.getFirst().nameWords().getFirst() + " --help",
        "",
        "",
        run -> {
          run.print("swarmsim simulates these commands and flags:");
          for (ToolCommand command : commands) {
            run.print(
                command.flags.stream()
                    .map(flag -> " --" + flag.replace(",", ""))
                    .collect(Collectors.joining("", "  " + command.name, "")));
          }
          return ToolRun.done();
        });
  }

  private static CompletableFuture<?> version(ToolRun run) {
    String program = run.line().command().nameWords().getFirst();
    run.print(
        program.equals("kubeadm")
            ? "kubeadm version: &version.Info{GitVersion:\"" + ApiEndpoint.VERSION + "\"}"
            : program + " version: " + ToolOutput.VERSION + "\nAPI version: 3.6");
    return ToolRun.done();
  }

  private static ToolCommand etcdctl(
      String name, String flags, Function<ToolRun, CompletableFuture<?>> action) {
    return of("etcdctl " + name, CLIENT + flags, TLS, action);
  }

  private static ToolCommand of(
      String name, String flags, String unused, Function<ToolRun, CompletableFuture<?>> action) {
    return new ToolCommand(name, words(flags), words(unused), action);
  }

  private static List<String> words(String text) {
    return text.isEmpty() ? List.of() : List.of(text.strip().split(" "));
  }

  List<String> nameWords() {
    return words(name);
  }

  boolean hasFlag(String flag) {
    return hasSwitch(flag) || takesValue(flag);
  }

  /** Returns whether it has a flag of this name that takes no value. */
  boolean hasSwitch(String flag) {
    return has(flag);
  }

  /** Returns whether it has a flag of this name that takes a value, which may be a list. */
  boolean takesValue(String flag) {
    return has(flag + "=") || takesList(flag);
  }

  boolean takesList(String flag) {
    return has(flag + "=,");
  }

  private boolean has(String entry) {
    return flags.contains(entry) || unused.contains(entry);
  }
}
