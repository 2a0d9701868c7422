package dev.swarmsim.simulator.engine.builder;

import dev.swarmsim.simulator.engine.RegistryAddress;
import dev.swarmsim.simulator.engine.RegistryLogin;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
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
    Function<RegistryAddress, RegistryLogin> logins) {
  /** Returns the request with the value of {@code --platform}, which may be empty. */
  public BuildRequest forPlatform(String platform) {
    var all = new TreeMap<>(arguments);
    if (!platform.isEmpty()) {
      all.putIfAbsent(Platforms.TARGET, Platforms.completed(platform));
    }
    return new BuildRequest(context, dockerfile, tags, all, labels, target, noCache, pull, logins);
  }
}
