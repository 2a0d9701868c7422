package dev.swarmsim.kubernetes.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which connections to the pod {@code db} a rule lets in. */
class NetworkPoliciesTest {
  private static final NetworkPolicies.End DB =
      new NetworkPolicies.End(
          pod("shop", "db")
              .plus(
                  "spec.containers",
                  Tree.EMPTY.plus("ports", Tree.of("name", "sql", "containerPort", 5432))),
          "10.244.1.2");
  private static final Tree WEB = Tree.of("matchLabels", Tree.of("app", "web"));

  private final NetworkPolicies policies = new NetworkPolicies(new ObjectCache());

  private static Tree pod(String namespace, String app) {
    return ApiKind.POD.named(namespace, app).withLabel("app", app);
  }

  private void isolate(Tree... rules) {
    policies
        .objects()
        .put(
            ApiKind.NETWORK_POLICY,
            "shop/p",
            ApiKind.NETWORK_POLICY
                .named("shop", "p")
                .with("spec.policyTypes", List.of("Ingress"))
                .with("spec.ingress", List.of(rules)));
  }

  private boolean allows(Tree client, int port) {
    return policies.allowsIn(new NetworkPolicies.End(client, "10.244.2.7"), DB, "TCP", port);
  }

  @Test
  void podIsOpenUntilAPolicySelectsItAndOnlyInThatDirection() {
    assertTrue(allows(pod("shop", "web"), 1));
    isolate();
    assertFalse(allows(pod("shop", "web"), 1));
    assertTrue(policies.allowsNames(DB.pod()));
    isolate(Tree.EMPTY);
    assertTrue(allows(Tree.EMPTY, 1));
  }

  @Test
  void podSelectorMeansThePolicysNamespaceUnlessThePeerNamesOthers() {
    isolate(Tree.EMPTY.plus("from", Tree.of("podSelector", WEB)));
    assertTrue(allows(pod("shop", "web"), 1));
    assertFalse(allows(pod("other", "web"), 1));

    isolate(Tree.EMPTY.plus("from", Tree.of("podSelector", WEB, "namespaceSelector", Tree.EMPTY)));
    assertTrue(allows(pod("other", "web"), 1));
    assertFalse(allows(pod("other", "job"), 1));
    assertFalse(allows(Tree.EMPTY, 1));
  }

  @ParameterizedTest
  @CsvSource({
    "5432, true",
    "5433, false",
    "7999, false",
    "8000, true",
    "8010, true",
    "8011, false",
    "53, false"
  })
  void portsAreNamesRangesAndProtocols(int port, boolean allowed) {
    isolate(
        Tree.of(
            "ports",
            List.of(
                Tree.of("protocol", "TCP", "port", "sql"),
                Tree.of("protocol", "TCP", "port", 8000, "endPort", 8010),
                Tree.of("protocol", "UDP", "port", 53))));

    assertEquals(allowed, allows(Tree.EMPTY, port));
  }

  @ParameterizedTest
  @CsvSource({
    "0.0.0.0/0, 10.244.3.0/24, true",
    "10.244.0.0/16, 10.244.2.0/24, false",
    "10.245.0.0/16, 10.245.2.0/24, false"
  })
  void blockHasItsRangeWithoutItsExceptions(String range, String hole, boolean allowed) {
    isolate(
        Tree.EMPTY.plus(
            "from", Tree.of("ipBlock", Tree.of("cidr", range, "except", List.of(hole)))));

    assertEquals(allowed, allows(Tree.EMPTY, 1));
  }
}
