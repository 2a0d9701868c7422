package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.scheduler.JoinToken;
import dev.swarmsim.scheduler.RootCertificate;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.engine.json.TlsInfo;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Prints and optionally rotates the root certificate, which is a placeholder: see {@link
 * RootCertificate}.
 */
@Command(
    name = "docker swarm ca",
    customSynopsis = "docker swarm ca [OPTIONS]",
    description = "Display and rotate the root CA")
final class SwarmCaCommand extends Subcommand {
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  @Option(names = "--rotate", description = "Has every node get a certificate from a new root.")
  private boolean rotate;

  @Option(
      names = "--cert-expiry",
      paramLabel = "DURATION",
      converter = Converters.Duration.class,
      description = "How long certificates are valid from now on.")
  private Long expiryNanos;

  @Option(
      names = {"-d", "--detach"},
      description = "Does not wait until all nodes have theirs.")
  private boolean detach;

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints no progress.")
  private boolean quiet;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var daemon = context.daemon();
    return daemon
        .swarm()
        .inspect()
        .thenCompose(cluster -> {
          if (!rotate) {
            refuseExpiry();
            return show(context, cluster);
          }
          return daemon
              .swarm()
              .update(rotation(cluster))
              .thenCompose(_ -> detach ? Futures.done() : attach(context));
        });
  }

  private void refuseExpiry() {
    if (expiryNanos != null) {
      throw DockerException.refusal(
          "`--cert-expiry` flag requires the `--rotate` flag to update the CA");
    }
  }

  private static CompletableFuture<Void> show(CommandContext context, Cluster cluster) {
    context.printText(TlsInfo.of(cluster).orElseThrow(SwarmCaCommand::noRoot).trustRoot());
    return Futures.done();
  }

  private ControlRequest.UpdateCluster rotation(Cluster cluster) {
    var spec = cluster.getSpec().toBuilder();
    spec.setForceRotateCa(spec.getForceRotateCa() + 1);
    if (expiryNanos != null) {
      spec.setNodeCertificateExpiry(expiryNanos);
    }
    return ControlRequest.UpdateCluster.newBuilder()
        .setVersion(cluster.getMeta().getVersion())
        .setSpec(spec)
        .build();
  }

  private CompletableFuture<Void> attach(CommandContext context) {
    if (!quiet) {
      context.print("desired root digest: ");
      context.print("  rotated TLS certificates: ");
      context.print("  rotated CA certificates:  ");
    }
    return watch(context);
  }

  /** Prints a line per poll and then the result, as docker does without a terminal. */
  private CompletableFuture<Void> watch(CommandContext context) {
    return context
        .daemon()
        .swarm()
        .inspect()
        .thenCompose(cluster -> {
          boolean done = cluster.getRootRotation().isEmpty();
          if (!quiet) {
            context.print("desired root digest: sha256:" + root(cluster).digestHex());
          }
          if (!done && !context.interrupted()) {
            return context.clock().sleep(LOOK_NANOS).thenCompose(_ -> watch(context));
          }
          return quiet ? Futures.done() : show(context, cluster);
        });
  }

  private static JoinToken root(Cluster cluster) {
    return JoinToken.parse(cluster.getJoinTokens().getWorker()).orElseThrow(SwarmCaCommand::noRoot);
  }

  private static DockerException noRoot() {
    return DockerException.refusal("No CA information available");
  }
}
