package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.simulator.advice.advisor.Advisor;
import dev.swarmsim.simulator.advice.kube.advisor.KubeAdvisor;
import dev.swarmsim.simulator.advice.swarm.advisor.SwarmAdvisor;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import java.util.List;

/** The table of advisors, one for each orchestrator with {@link Capability#ADVICE}. */
final class Advisors {
  private static final List<Advisor<?, ?>> ALL = List.of(new SwarmAdvisor(), new KubeAdvisor());

  private Advisors() {}

  static Advisor<?, ?> of(OrchestratorProfile orchestrator) {
    return ALL.stream()
        .filter(advisor -> advisor.profile().equals(orchestrator))
        .findFirst()
        .orElseThrow(() ->
            new UserErrorException(
                ExitCode.USAGE,
                "there is no advice for " + orchestrator.title() + "; use Swarm or Kubernetes"));
  }
}
