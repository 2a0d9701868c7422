package dev.swarmsim.simulator.docker.payload;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.model.ConfigSpec;
import dev.swarmsim.scheduler.model.Driver;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates a config from a file or standard input. */
@Command(
    name = "docker config create",
    customSynopsis = "docker config create [OPTIONS] CONFIG file|-",
    description = "Create a config from a file or STDIN")
final class ConfigCreateCommand extends Subcommand {
  @Mixin private LabelOptions labels;

  @Option(
      names = "--template-driver",
      paramLabel = "DRIVER",
      description = "Kept and shown; nothing is filled in.")
  private String templating = "";

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    var spec =
        ConfigSpec.newBuilder()
            .setAnnotations(labels.of(arguments().getFirst()))
            .setData(content(context));
    if (!templating.isEmpty()) {
      spec.setTemplating(Driver.newBuilder().setName(templating));
    }
    return context.daemon().configs().create(spec.build()).thenAccept(context::print);
  }

  private ByteString content(CommandContext context) {
    String file = arguments().get(1);
    try {
      return PayloadInput.read(context, file);
    } catch (DockerException unreadable) {
      throw DockerException.refusal(
          "Error reading content from \"%s\": %s".formatted(file, unreadable.getMessage()));
    }
  }
}
