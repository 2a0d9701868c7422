import static org.junit.jupiter.api.Assertions.*;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.testkit.SwarmCampaign;
import org.junit.jupiter.api.Test;

class ReplicaLimitTest {
  @Test
  void randomCommandsExceedTheLimit() {
    var campaign = SwarmCampaign.of(DefaultCampaign.scenario()).seeds(0, 99).checkedBy(ReplicaLimit::new);

    var failure = assertThrows(AssertionError.class, campaign::assertHolds);

    assertTrue(failure.getMessage().contains("shrunk to:"));
    System.out.println(failure.getMessage());   // the lowest failing seed, and its smallest scenario
  }
}
