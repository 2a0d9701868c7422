package dev.swarmsim.simulator.engine.image;

import dev.swarmsim.scheduler.model.ContainerSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The defaults that an image gives its containers, and the settings that builds inherit.
 *
 * @param process entrypoint (as {@code command}), command (as {@code args}), environment, labels,
 *     user, working directory, stop signal and health check
 * @param ports exposed ports, such as {@code 80/tcp}; sorted
 * @param volumes paths that get an anonymous volume; sorted
 * @param onBuild instructions for builds that start from the image
 * @param shell what runs the shell form of instructions; empty for {@code /bin/sh -c}
 */
public record ImageConfig(
    ContainerSpec process,
    List<String> ports,
    List<String> volumes,
    List<String> onBuild,
    List<String> shell,
    String author) {
  public static final ImageConfig EMPTY = of(ContainerSpec.getDefaultInstance());

  private static final String PATH =
      "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  public ImageConfig {
    ports = List.copyOf(new TreeSet<>(ports));
    volumes = List.copyOf(new TreeSet<>(volumes));
    onBuild = List.copyOf(onBuild);
    shell = List.copyOf(shell);
  }

  public static ImageConfig of(ContainerSpec process) {
    return new ImageConfig(process, List.of(), List.of(), List.of(), List.of(), "");
  }

  public ImageConfig withProcess(UnaryOperator<ContainerSpec.Builder> change) {
    return new ImageConfig(
        change.apply(process.toBuilder()).build(), ports, volumes, onBuild, shell, author);
  }

  public ImageConfig plusPorts(List<String> more) {
    return new ImageConfig(process, concat(ports, more), volumes, onBuild, shell, author);
  }

  public ImageConfig plusVolumes(List<String> more) {
    return new ImageConfig(process, ports, concat(volumes, more), onBuild, shell, author);
  }

  public ImageConfig withOnBuild(List<String> triggers) {
    return new ImageConfig(process, ports, volumes, triggers, shell, author);
  }

  public ImageConfig withShell(List<String> words) {
    return new ImageConfig(process, ports, volumes, onBuild, words, author);
  }

  public ImageConfig withAuthor(String name) {
    return new ImageConfig(process, ports, volumes, onBuild, shell, name);
  }

  /** Adds Docker's default {@code PATH} unless one is set. */
  public ImageConfig withDefaultPath() {
    return environment().containsKey("PATH")
        ? this
        : withProcess(spec -> spec.clearEnv().addEnv(PATH).addAllEnv(process.getEnvList()));
  }

  /** Returns the environment by name, in order of definition. */
  public Map<String, String> environment() {
    var variables = new LinkedHashMap<String, String>();
    process
        .getEnvList()
        .forEach(entry -> variables.put(variable(entry), entry.substring(entry.indexOf('=') + 1)));
    return variables;
  }

  /** Returns the words that run a command line in the image's shell. */
  public List<String> inShell(String line) {
    return concat(shell.isEmpty() ? List.of("/bin/sh", "-c") : shell, List.of(line));
  }

  /**
   * Fills what a container's spec leaves unset (moby, {@code merge} in daemon/commit.go). An
   * entrypoint in the spec discards the image's command; an entrypoint of one empty word means
   * none.
   */
  public ContainerSpec applyTo(ContainerSpec given) {
    ContainerSpec.Builder spec =
        process.toBuilder().clearCommand().clearArgs().clearEnv().mergeFrom(given);
    if (given.getCommandCount() == 0) {
      spec.addAllCommand(process.getCommandList());
      if (given.getArgsCount() == 0) {
        spec.addAllArgs(process.getArgsList());
      }
    } else if (given.getCommandList().equals(List.of(""))) {
      spec.clearCommand();
    }
    if (given.getHealthCheck().getTestCount() > 0) {
      spec.getHealthCheckBuilder().clearTest().addAllTest(given.getHealthCheck().getTestList());
    }
    var set = new TreeSet<>(given.getEnvList().stream().map(ImageConfig::variable).toList());
    process.getEnvList().stream()
        .filter(entry -> !set.contains(variable(entry)))
        .forEach(spec::addEnv);
    return spec.build();
  }

  private static String variable(String entry) {
    int sign = entry.indexOf('=');
    return sign < 0 ? entry : entry.substring(0, sign);
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
