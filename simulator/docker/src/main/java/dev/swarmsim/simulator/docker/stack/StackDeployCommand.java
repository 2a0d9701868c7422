package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.ServiceImages;
import dev.swarmsim.simulator.docker.command.StackDefinition;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.command.UserEnvironment;
import dev.swarmsim.simulator.docker.command.UserFiles;
import dev.swarmsim.simulator.docker.progress.Convergence;
import dev.swarmsim.simulator.docker.stackfile.Compose;
import dev.swarmsim.simulator.docker.stackfile.ComposeException;
import dev.swarmsim.simulator.docker.stackfile.ComposeLoader;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.docker.stackfile.StackConverter;
import dev.swarmsim.simulator.docker.stackfile.UnsetVariable;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates or updates a stack. */
@Command(
    name = "docker stack deploy",
    customSynopsis = "docker stack deploy [OPTIONS] STACK",
    description = "Deploy a new stack or update an existing stack")
final class StackDeployCommand extends Subcommand implements StackDefinition {
  private static final List<String> RESOLUTIONS = List.of("always", "changed", "never");

  @Mixin private ComposeOptions compose;

  @Option(names = "--prune", description = "Removes services that the file no longer has.")
  private boolean prune;

  @Option(
      names = "--with-registry-auth",
      description = "Sends the login for the registry to the nodes.")
  private boolean registryAuth;

  @Option(
      names = "--resolve-image",
      paramLabel = "WHEN",
      description = "When to ask the registry for images: always, changed or never.")
  private String resolveImage = "always";

  @Option(
      names = {"-d", "--detach"},
      arity = "0..1",
      paramLabel = "BOOL",
      fallbackValue = "true",
      description = "Does not wait for the services to converge.")
  private boolean detach = true;

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints no progress.")
  private boolean quiet;

  @Override
  public void check() {
    compose.check();
    String name = arguments().getFirst();
    if (name.replaceAll("[\\s'\"]", "").isEmpty()) {
      throw DockerException.refusal("invalid stack name: \"%s\"".formatted(name));
    }
    if (!RESOLUTIONS.contains(resolveImage)) {
      throw DockerException.refusal(
          "Invalid option %s for flag --resolve-image".formatted(resolveImage));
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    Compose loaded = compose.load(context, true);
    loaded.warnings().forEach(context::printErrorText);
    try {
      ComposeLoader.checkImages(loaded);
    } catch (ComposeException rejected) {
      throw DockerException.refusal(rejected.getMessage());
    }
    if (!given("--detach")) {
      context.printError(
          "Since --detach=false was not specified, tasks will be created in the background.");
      context.printError("In a future release, --detach=false will become the default.");
    }
    if (!context.engine().info().manager()) {
      throw DockerException.refusal(
          "this node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to"
              + " connect this node to swarm and try again");
    }
    return new StackDeployment(
            context,
            loaded,
            arguments().getFirst(),
            (spec, previous) ->
                ServiceImages.prepare(
                    context, spec, previous, registryAuth, !resolveImage.equals("never")))
        .deploy(prune)
        .thenCompose(ids -> detach ? Futures.done() : converge(context, ids));
  }

  @Override
  public StackConverter converter(
      UserFiles files,
      UserEnvironment environment,
      Optional<String> stdin,
      UnsetVariable.Handler unset) {
    var namespace = new Namespace(arguments().getFirst());
    UnsetVariable.Handler scoped =
        use ->
            unset.valueFor(
                new UnsetVariable(
                    use.name(), use.service().map(namespace::scope), use.mayBePrivate()));
    Compose loaded = compose.load(files, environment, stdin, _ -> {}, scoped, true);
    return new StackConverter(loaded, namespace, files::read);
  }

  private CompletableFuture<Void> converge(CommandContext context, List<String> ids) {
    CompletableFuture<Void> chain = Futures.done();
    for (String id : ids) {
      chain = chain.thenCompose(_ -> new Convergence(context, id, quiet).await());
    }
    return chain;
  }
}
