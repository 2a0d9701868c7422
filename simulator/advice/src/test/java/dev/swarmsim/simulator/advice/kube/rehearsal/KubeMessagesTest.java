package dev.swarmsim.simulator.advice.kube.rehearsal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import java.util.List;
import org.junit.jupiter.api.Test;

class KubeMessagesTest {
  private static final Tree POD = ApiKind.POD.named("shop", "web");

  @Test
  void lackOfRoomOutranksTheOtherFilters() {
    String tainted = "0/2 nodes are available: 1 node(s) had untolerated taint(s)";

    assertEquals(HarmCause.NO_PLACE, KubeMessages.ofScheduler(POD, tainted).cause());
    assertEquals(
        HarmCause.NO_ROOM, KubeMessages.ofScheduler(POD, tainted + ", 1 Too many pods.").cause());
  }

  @Test
  void missingObjectsAreNamedWithTheirNamespace() {
    assertEquals(
        List.of(new Harm.Subject("claim", "shop/db")),
        KubeMessages.ofScheduler(POD, "persistentvolumeclaim \"db\" not found").named());
    for (String message :
        List.of("secret \"db\" not found", "couldn't find key a in Secret shop/db")) {
      assertEquals(
          List.of(new Harm.Subject("secret", "shop/db")),
          KubeMessages.ofKubelet(POD, message).named());
    }
  }

  @Test
  void gistOfAQuotaLeavesOutThePodsRequests() {
    Harm.Reason reason = KubeMessages.ofAdmission("exceeded quota: small, requested: cpu=1");

    assertEquals(HarmCause.QUOTA, reason.cause());
    assertEquals("its pods are rejected: exceeded quota: small", reason.gist());
  }
}
