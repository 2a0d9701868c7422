import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.check.CustomCheck;
import dev.swarmsim.simulator.check.StoreCommit;

public final class ReplicaLimit implements CustomCheck {
  @Override
  public String name() {
    return "replica-limit";
  }

  @Override
  public void committed(StoreCommit commit) {
    for (var service : commit.store().all(ObjectKind.SERVICE)) {
      long replicas = service.getSpec().getReplicated().getReplicas();
      if (replicas > 3) {
        throw new AssertionError("a service has " + replicas + " replicas");
      }
    }
  }
}
