package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.List;
import java.util.Optional;

/** The orchestrators that a {@link ScenarioReader} accepts. */
public interface Dialects {
  /** Returns their profiles, beginning with that of a scenario that names none. */
  List<OrchestratorProfile> profiles();

  /** Returns the checks and commands of one; called only for a scenario that needs them. */
  Dialect of(OrchestratorProfile orchestrator);

  /** Returns the orchestrator that a person means by a word. */
  default Optional<OrchestratorProfile> named(String word) {
    return profiles().stream().filter(one -> one.isCalled(word)).findFirst();
  }

  /** Returns the error in a command line of a client, such as {@code docker}. */
  default Optional<String> validate(String client, String line) {
    if (ScenarioCatalogue.isTool(client)) {
      return profiles().stream()
          .filter(one -> one.has(Capability.ETCD_TOOLS))
          .findFirst()
          .flatMap(one -> of(one).commandCheck().apply(client + " " + line));
    }
    return profiles().stream()
        .filter(one -> one.client().equals(client))
        .findFirst()
        .flatMap(one -> of(one).commandCheck().apply(line));
  }
}
