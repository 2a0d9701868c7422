package dev.swarmsim.simulator.scenario.commandline;

import java.util.List;

/**
 * A request to move the terminal into a container, as for {@code docker exec -it NAME sh}.
 *
 * @param machine where the container runs; empty for the machine of the terminal
 * @param name what the user calls it
 * @param shell the program that the user has named
 * @param environment further variables, as {@code NAME=VALUE}
 * @param directory empty for the container's own, and likewise the user
 * @param isMain whether that shell is the main process, whose end is the container's
 * @param exec the words of a command that runs one program in it; empty if there is none
 */
public record ContainerLogin(
    String machine,
    String containerId,
    String name,
    String shell,
    List<String> environment,
    String directory,
    String user,
    boolean isMain,
    List<String> exec) {}
