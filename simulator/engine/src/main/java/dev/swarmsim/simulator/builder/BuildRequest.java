package dev.swarmsim.simulator.builder;

import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * The input of {@code docker build}.
 *
 * @param context the files, by absolute path below the context's root
 * @param dockerfile the path of the Dockerfile in the context
 * @param target the last stage to build; empty for all
 * @param pull whether to pull base images even if they are present
 * @param logins returns the credentials for the registry of a base image
 */
public record BuildRequest(
    SortedMap<String, String> context,
    String dockerfile,
    List<String> tags,
    SortedMap<String, String> arguments,
    SortedMap<String, String> labels,
    String target,
    boolean noCache,
    boolean pull,
    Function<RegistryAddress, RegistryLogin> logins) {}
