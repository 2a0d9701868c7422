package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.LocalArchives;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.command.UserFiles;
import dev.swarmsim.simulator.engine.dockerd.ContainerArchives;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Copies between a container and the user's files, by the rules of {@code cp -a}. */
@Command(
    name = "docker cp",
    customSynopsis = "docker cp [CONTAINER:]SRC_PATH [CONTAINER:]DEST_PATH",
    description = "Copy files between a container and the local filesystem")
final class CpCommand extends Subcommand {
  @Option(
      names = {"-q", "--quiet"},
      description = "No effect: there is no progress bar.")
  boolean quiet;

  @Option(
      names = {"-a", "--archive"},
      description = "No effect: files have no owners.")
  boolean archive;

  /** One side of a copy; without a container, a path of the user. */
  private record Operand(String container, String path) {
    static Operand of(String text) {
      int colon = text.startsWith("/") || text.startsWith(".") ? -1 : text.indexOf(':');
      return new Operand(text.substring(0, Math.max(0, colon)), text.substring(colon + 1));
    }

    boolean isLocal() {
      return container.isEmpty();
    }
  }

  @Override
  public void check() {
    long local = arguments().stream().map(Operand::of).filter(Operand::isLocal).count();
    if (local != 1) {
      throw DockerException.refusal(
          local == 0
              ? "copying between containers is not supported"
              : "must specify at least one container source");
    }
    if (arguments().contains("")) {
      throw DockerException.refusal(
          (arguments().getFirst().isEmpty() ? "source" : "destination") + " can not be empty");
    }
    if (arguments().contains("-")) {
      throw DockerException.notSimulated(
          "archives on the standard input or output of its own docker command");
    }
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    Operand from = Operand.of(arguments().get(0));
    Operand to = Operand.of(arguments().get(1));
    if (from.isLocal()) {
      copyIn(context.files(), from.path(), context.daemon().archivesOf(to.container()), to.path());
    } else {
      copyOut(
          context.daemon().archivesOf(from.container()), from.path(), context.files(), to.path());
    }
    return Futures.done();
  }

  private static void copyIn(UserFiles user, String from, ContainerArchives container, String to) {
    Optional<String> file = user.content(from);
    SortedMap<String, String> tree = LocalArchives.directory(user, from, _ -> true);
    if (file.isEmpty() && tree.isEmpty()) {
      throw DockerException.refusal(
          "lstat %s: no such file or directory".formatted(FileTrees.resolve("/root", from)));
    }
    Optional<ContainerArchives.PathStat> existing = container.find(to);
    boolean into = existing.filter(ContainerArchives.PathStat::isDirectory).isPresent();
    if (!into) {
      checkTarget(file.isEmpty(), existing.isPresent(), to);
    }
    String name = FileTrees.resolve("/", FileTrees.name((into ? from : to).replaceFirst("/$", "")));
    container.write(
        into ? to : FileTrees.parent(to),
        file.isPresent()
            ? new TreeMap<>(Map.of(name, file.get()))
            : FileTrees.moved(tree, "/", name));
  }

  private static void copyOut(ContainerArchives container, String from, UserFiles user, String to) {
    SortedMap<String, String> files = container.read(from);
    ContainerArchives.PathStat source = container.stat(from);
    boolean into = to.matches("\\./?") || !user.list(to).isEmpty();
    if (!into) {
      checkTarget(source.isDirectory(), user.content(to).isPresent(), to);
    }
    FileTrees.moved(files, "/" + source.name(), into ? to + "/" + source.name() : to)
        .forEach((path, content) -> {
          if (!path.endsWith("/")) {
            user.write(path, content);
          }
        });
  }

  /** Checks a target that is not an existing directory. */
  private static void checkTarget(boolean copiesDirectory, boolean exists, String target) {
    if (copiesDirectory && exists) {
      throw DockerException.refusal("cannot copy directory");
    }
    if (!copiesDirectory && target.endsWith("/")) {
      throw DockerException.refusal("no such directory");
    }
  }
}
