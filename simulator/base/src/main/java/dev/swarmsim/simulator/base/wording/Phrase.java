package dev.swarmsim.simulator.base.wording;

import java.util.Arrays;
import java.util.List;

/**
 * The simulator's own messages that appear in docker output or client results, and so reach the
 * trace hash.
 *
 * <p>The hash always uses the original wording, so that rewording a message keeps stored traces
 * valid. To reword one, put the new text before the original, as in {@code NO_LEADER("there is no
 * leader", "the swarm has no leader")}. {@code %s} is an argument; {@link Wording} lists the
 * constraints.
 */
public enum Phrase {
  // ---- Docker commands
  NOT_SIMULATED("swarmsim does not simulate %s"),
  CLOUD_STACKFILE(
      "%s is a stackfile of Docker Cloud, which was discontinued. swarmsim converts it; docker does"
          + " not."),
  EARLY_FLAGS("flags before the command (%s)"),
  STREAMED_STATS("docker stats without --no-stream"),
  IPV6_SUBNETS("IPv6 subnets (%s)"),

  PORT_ON_ONE_ADDRESS(
      "swarmsim does not simulate publishing on one address only; write PUBLISHED:TARGET"),
  CA_CERTIFICATE("swarmsim does not read certificates: %s"),
  NO_COMMAND("docker: no command given"),
  GROUP_WITHOUT_COMMAND("docker: 'docker %s' needs a command"),
  CONTAINER_OF_TASK(
      "container %s belongs to task %s; swarmsim does not %s it: update its service instead"),
  ENGINE_ENDED("error during connect: the Engine on %s ended before it answered: EOF"),

  // ---- The shell in containers
  SHELL_ARGUMENTS(
      "%s: swarmsim's shell does not support these arguments",
      "%s: swarmsim's shell does not know it with these words"),
  SHELL_SYNTAX(
      "unsupported shell syntax at character %s: %s", "not understood from character %s on: %s"),
  SHELL_SUBSTITUTION("unsupported command in $(…)", "not understood: what stands in $(…)"),
  SHELL_INTERNET("%s: %s is not in the swarm, and swarmsim simulates no internet"),
  SHELL_DEPTH("scripts are nested too deeply"),
  SHELL_TEST("not understood: test %s"),
  SHELL_ARITHMETIC("not understood: %s"),
  SHELL_PARENTHESIS("unclosed parenthesis in arithmetic: %s", "a parenthesis is open: %s"),
  SHELL_DIVISION("divided by zero"),
  SHELL_NUMBER("For input string: \"%s\""),
  SHELL_END("unexpected end of file: %s"),

  COMMAND_FAILS("swarmsim runs no images and cannot simulate \"%s\": unsupported commands fail"),
  COMMAND_AS_SERVER(
      "swarmsim runs no images and cannot simulate \"%s\": the container runs until it is stopped"),
  DEFAULT_COMMAND("swarmsim runs no images: without a command, %s runs until it is stopped"),

  // ---- Images
  BUILD_ASSUMED("swarmsim does not run %s; assumed to succeed"),
  BUILD_DOWNLOAD("swarmsim does not download %s; the file is a placeholder"),
  BUILD_UNKNOWN_FILE("swarmsim does not know whether %s exists there; the copy is a placeholder"),
  BUILD_ARCHIVE("swarmsim unpacks tar, gzip and bzip2 up to 1 MiB; %s is copied as it is"),
  BUILD_CACHE("swarmsim keeps no cache mounts; what is written to %s is dropped after this step"),
  BUILD_CREDENTIAL("swarmsim passes no credentials to a build; %s is not mounted"),
  BUILD_NO_NETWORK("swarmsim does not check that what it does not run works with --network=none"),
  BUILD_MODE("swarmsim keeps no file modes; --chmod=%s has no effect"),
  BUILD_REMOTE_FLAG("swarmsim downloads nothing; --%s has no effect"),
  BUILD_PLATFORM("swarmsim has only images for linux/amd64, and uses one in place of %s"),
  BUILD_FRONTEND("swarmsim does not run the frontend %s; it reads an ordinary Dockerfile"),
  NO_BUILDKIT("swarmsim has only the classic builder: set DOCKER_BUILDKIT=0 and use docker build"),
  FILE_OMITTED("swarmsim kept only the size and digest of %s: the file is large, or a placeholder"),
  LAYERS_OMITTED("swarmsim keeps only the size and digest of large layers, not their files"),
  NOT_A_SAVED_IMAGE(
      "open manifest.json: no such file or directory; for an archive from docker export, use docker"
          + " import"),
  DIRECTORY_TOO_LARGE(
      "the small files in %s exceed 8 MiB, the limit of swarmsim's docker command; use the real"
          + " one"),
  ARCHIVE_TOO_LARGE("%s exceeds 1 MiB, the limit of swarmsim's docker command; use the real one"),
  STREAMED_ARCHIVE("archives on the standard input or output of its own docker command"),

  // ---- Clients of a run
  NO_REPLY("no response from %s within %s ms", "no answer from %s within %s ms"),
  ENGINE_DOWN("the Engine on %s does not answer"),
  NOTHING_TO_REPLACE("there is nothing to replace"),
  NOTHING_TO_REMOVE("there is nothing to remove"),

  // ---- Targets of steps and clients
  NO_TARGET("\"%s\" currently matches no node: %s", "\"%s\" stands for no node now: %s"),
  TASK_NOT_RUNNING("%s is not running on any node", "%s runs nowhere"),
  UNKNOWN_NODE("the cluster has %s"),
  NO_LABELLED_NODE("no node has this label"),
  NO_LEADER("the swarm has no leader"),
  NO_OTHER_MANAGER_UP("no other manager is up"),
  NO_NODE_UP("no node is up"),
  NO_MANAGER_UP("no manager is up"),
  NO_WORKER_UP("no worker is up"),
  NO_MANAGERS("the swarm has no managers"),
  NO_WORKERS("the swarm has no workers"),
  NO_NODES("the cluster has no nodes"),
  NO_MINORITY(
      "a swarm with %s managers tolerates no manager failure",
      "a swarm with %s managers may lose none"),
  TOO_FEW_MANAGERS_UP("not enough managers are up"),
  TOO_FEW_BESIDE("%s beside %s"),
  TOO_FEW("%s (%s of %s needed)");

  private static final List<Wording> REWORDED =
      Arrays.stream(values()).map(Phrase::wording).filter(Wording::reworded).toList();

  private final String text;
  private final String inTrace;

  Phrase(String first) {
    this(first, first);
  }

  Phrase(String text, String inTrace) {
    this.text = text;
    this.inTrace = inTrace;
  }

  Wording wording() {
    return new Wording(text, inTrace);
  }

  /** Returns the display text with its arguments filled in. */
  public String with(Object... arguments) {
    return text.formatted(arguments);
  }

  /** Restores the original wording of all phrases in a printed text, for the trace hash. */
  public static String inTrace(String printed) {
    String text = printed;
    for (Wording wording : REWORDED) {
      text = wording.restore(text);
    }
    return text;
  }

  /** Returns the value that a docker command's output contributes to the trace hash. */
  public static int hashOfOutput(String printed) {
    return HelpTexts.hash(printed).orElseGet(() -> inTrace(printed).hashCode());
  }
}
