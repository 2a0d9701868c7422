package dev.swarmsim.simulator.docker.system;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.InspectOptions;
import dev.swarmsim.simulator.engine.dockerd.SystemBackend;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the simulated client and Engine versions. */
@Command(
    name = "docker version",
    customSynopsis = "docker version [OPTIONS]",
    description = "Show the Docker version information")
final class SystemVersionCommand extends Subcommand {
  @Mixin private InspectOptions options;

  @Override
  public void check() {
    options.check();
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String engine = context.engine().info().serverVersion();
    String arch = SystemBackend.architecture(context.engine().info());
    if (options.formatted()) {
      context.print(options.formatter().apply(json(engine, arch)));
      return Futures.done();
    }
    context.printText(
        """
        Client:
         Version:           28.2.2
         API version:       %s
         OS/Arch:           linux/amd64
         Context:           default

        Server:
         Engine:
          Version:          %s
          API version:      %s (minimum version %s)
          OS/Arch:          linux/%s
          Experimental:     false
        """
            .formatted(
                SystemBackend.API_VERSION,
                engine,
                SystemBackend.API_VERSION,
                SystemBackend.MIN_API_VERSION,
                arch));
    return Futures.done();
  }

  private static Map<String, Object> json(String engine, String arch) {
    var client =
        new JsonObject()
            .put("Version", "28.2.2")
            .put("ApiVersion", SystemBackend.API_VERSION)
            .put("DefaultAPIVersion", "1.50")
            .put("Os", "linux")
            .put("Arch", "amd64")
            .put("Context", "default");
    var server =
        new JsonObject()
            .put("Version", engine)
            .put("ApiVersion", SystemBackend.API_VERSION)
            .put("MinAPIVersion", SystemBackend.MIN_API_VERSION)
            .put("Os", "linux")
            .put("Arch", arch);
    return new JsonObject().put("Client", client.build()).put("Server", server.build()).build();
  }
}
