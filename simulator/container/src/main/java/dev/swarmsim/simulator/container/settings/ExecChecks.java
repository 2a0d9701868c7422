package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ExecPlan;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;

/** What dockerd and runc check when an exec starts. */
public final class ExecChecks {
  private ExecChecks() {}

  /**
   * Checks the user, the working directory and the program.
   *
   * @param directory empty for that of the container
   * @throws EngineException if the process cannot start
   */
  public static void run(
      Container container,
      Image image,
      Supplier<SortedMap<String, String>> files,
      ExecPlan plan,
      String directory) {
    ContainerSpec main = image.config().applyTo(container.task().getSpec().getContainer());
    ContainerSpec.Builder spec =
        main.toBuilder()
            .clearCommand()
            .addAllCommand(plan.command())
            .addAllEnv(plan.environment())
            .setUser(plan.user().isEmpty() ? main.getUser() : plan.user())
            .setDir(directory.isEmpty() ? main.getDir() : directory);
    var inImage = new ImageChecks(spec.build(), image, files);
    inImage.user(List.of());
    if (!directory.isEmpty() && !directory.startsWith("/")) {
      throw failed("Cwd must be an absolute path");
    }
    // The daemon has created the container's own working directory.
    boolean created =
        FileTrees.asDirectory(main.getDir()).startsWith(FileTrees.asDirectory(directory));
    if (!created && inImage.lacksDirectory(directory)) {
      throw failed(
          "unable to start container process: chdir to cwd (\"%s\") set in config.json failed: no such file or directory"
              .formatted(directory));
    }
    Optional<String> error = inImage.programError();
    if (error.isPresent()) {
      throw failed(error.get());
    }
  }

  /** Returns the error for a program that does not exist. */
  public static EngineException notFound(String program) {
    return failed(ImageChecks.notFound(program));
  }

  private static EngineException failed(String reason) {
    boolean invalid =
        reason.matches(".*(not found in .PATH|no such file or directory|permission denied)");
    return new EngineException(
        invalid ? 400 : 500, "OCI runtime exec failed: exec failed: " + reason + ": unknown");
  }
}
