package dev.swarmsim.cli.operate.kube;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Renders a kustomization with the user's kubectl. */
public final class Kustomization {
  private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

  private Kustomization() {}

  /** Returns its manifests, or throws a {@link UserErrorException}. */
  public static String render(Path directory, CliContext context) {
    try (var kubectl = new Kubectl(List.of(), context, TIMEOUT_NANOS)) {
      return kubectl.kustomize(directory).await().requireOutput();
    } catch (ImportException failed) {
      throw new UserErrorException(
          ExitCode.USAGE, "-k needs kubectl kustomize, but " + failed.getMessage());
    }
  }
}
