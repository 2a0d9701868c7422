package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a secret from a file or standard input. */
@Command(
    name = "docker secret create",
    customSynopsis = "docker secret create [OPTIONS] SECRET [file|-]",
    description = "Create a secret from a file or STDIN as content")
final class SecretCreateCommand extends Subcommand {
  @Mixin private LabelOptions labels;

  @Option(
      names = {"-d", "--driver"},
      paramLabel = "DRIVER",
      description = "Where the secret is kept; the simulation has no such plugins.")
  private String driver = "";

  @Option(
      names = "--template-driver",
      paramLabel = "DRIVER",
      description = "Kept and shown; nothing is filled in.")
  private String templating = "";

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var spec = SecretSpec.newBuilder().setAnnotations(labels.of(arguments().getFirst()));
    if (driver.isEmpty()) {
      spec.setData(PayloadInput.read(context, file()));
    } else if (arguments().size() > 1) {
      throw DockerException.refusal("When using secret driver secret data must be empty");
    } else {
      spec.setDriver(Driver.newBuilder().setName(driver));
    }
    if (!templating.isEmpty()) {
      spec.setTemplating(Driver.newBuilder().setName(templating));
    }
    return context.daemon().secrets().create(spec.build()).thenAccept(context::print);
  }

  private String file() {
    return arguments().size() > 1 ? arguments().get(1) : PayloadInput.STDIN;
  }
}
