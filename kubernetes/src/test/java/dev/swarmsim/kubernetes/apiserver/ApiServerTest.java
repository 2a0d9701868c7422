package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the rules that hold for every kind. */
class ApiServerTest {
  private static final ApiKind MAP = ApiKind.CONFIG_MAP;

  private final LoneServer server = new LoneServer(List.of());

  private static Tree map(String name) {
    return MAP.named("default", name);
  }

  private int codeOfGet(String name) {
    return server.call(ApiRequest.get(MAP, "default", name)).code();
  }

  @Test
  void updateOfAnOldVersionConflicts() {
    Tree first = server.create(map("a"));
    server.must(ApiRequest.update(MAP, first.with("data.k", "1")));
    assertEquals(409, server.call(ApiRequest.update(MAP, first.with("data.k", "2"))).code());
  }

  @Test
  void concurrentPatchesAreAllKept() {
    Tree stored = server.create(map("a"));
    List.of("x", "y", "z")
        .forEach(key ->
            server.send(
                ApiRequest.patch(MAP, stored, Tree.EMPTY.with("data." + key, "1")), _ -> {}));
    server.pass(1);
    assertEquals(
        List.of("x", "y", "z"),
        server.must(ApiRequest.get(MAP, "default", "a")).tree("data").keys());
  }

  @Test
  void updateWithoutAChangeKeepsTheVersion() {
    Tree stored = server.create(map("a"));
    assertEquals(stored.revision(), server.must(ApiRequest.update(MAP, stored)).revision());
  }

  @Test
  void onlyTheOptionMakesADryRun() {
    server.must(ApiRequest.create(MAP, map("a")).with("dryRun", "All"));
    server.create(map("b").put("dryRun", true));
    assertEquals(List.of(404, 200), List.of(codeOfGet("a"), codeOfGet("b")));
  }

  @Test
  void finalizerHoldsADeletedObject() {
    Tree stored = server.create(map("a").plus(Owners.FINALIZERS, "example.com/hold"));
    Tree deleting = server.must(ApiRequest.delete(MAP, stored));
    assertEquals(200, codeOfGet("a"));
    server.must(ApiRequest.update(MAP, deleting.without(Owners.FINALIZERS)));
    assertEquals(404, codeOfGet("a"));
  }

  @Test
  void deletionSparesASuccessorWithTheSameName() {
    Tree first = server.create(map("a"));
    server.must(ApiRequest.delete(MAP, first));
    server.create(map("a"));
    assertEquals(409, server.call(ApiRequest.delete(MAP, first)).code());
  }

  @Test
  void laterPagesShowTheStateOfTheFirst() {
    server.create(map("a"));
    Tree second = server.create(map("b"));
    Tree page = server.must(ApiRequest.list(MAP, "default").with("limit", "1"));
    server.must(ApiRequest.delete(MAP, second));
    server.create(map("c"));
    assertEquals(
        List.of(second),
        server
            .must(ApiRequest.list(MAP, "default").with("continue", page.text("metadata.continue")))
            .trees("items"));
  }

  @Test
  void watchFromThePastSeesAnObjectEnterAndLeaveItsSelector() {
    Tree stored = server.create(map("a"));
    for (String value : List.of("in", "in-too", "out")) {
      server.must(ApiRequest.patch(MAP, stored, Tree.EMPTY.withLabel("k", value)));
    }
    var seen = new ArrayList<WatchEvent.Type>();
    var _ =
        server
            .cache()
            .watch(
                ObjectFilter.of(
                    ApiRequest.list(MAP, "default").with("labelSelector", "k in (in,in-too)")),
                stored.revision(),
                new WatchCache.Subscriber() {
                  @Override
                  public void event(WatchEvent event) {
                    seen.add(event.type());
                  }

                  @Override
                  public void expired() {
                    seen.clear();
                  }
                });
    assertEquals(
        List.of(WatchEvent.Type.ADDED, WatchEvent.Type.MODIFIED, WatchEvent.Type.DELETED), seen);
  }

  @Test
  void onlyOneOfTwoConcurrentServicesGetsAnAddress() {
    var codes = new ArrayList<Integer>();
    for (String name : List.of("a", "b")) {
      Tree service =
          ApiKind.SERVICE
              .named("default", name)
              .with("spec.clusterIP", "10.96.0.77")
              .plus("spec.ports", Tree.of("port", 80));
      server.send(ApiRequest.create(ApiKind.SERVICE, service), result -> codes.add(result.code()));
    }
    server.pass(1);
    assertEquals(List.of(201, 422), codes);
  }

  @Test
  void patchesCannotGrowAnObjectBeyondTheLimitOfEtcd() {
    Tree stored = server.create(ApiKind.SERVICE_ACCOUNT.named("default", "a"));
    Tree name = Tree.of("name", "x".repeat(900_000));
    server.must(
        ApiRequest.patch(
            ApiKind.SERVICE_ACCOUNT, stored, Tree.of("imagePullSecrets", List.of(name))));
    ApiResult result =
        server.call(
            ApiRequest.patch(ApiKind.SERVICE_ACCOUNT, stored, Tree.of("secrets", List.of(name))));
    assertEquals(413, result.code());
    assertTrue(result.message().contains("1572864 bytes"), result.message());
  }

  @Test
  void patchCannotNestAnObjectWithoutLimit() {
    Tree stored = server.create(map("a"));
    var operations =
        new ArrayList<Tree>(List.of(Tree.of("op", "add", "path", "/a", "value", Tree.EMPTY)));
    for (int i = 0; i < 3000; i++) {
      operations.addAll(
          List.of(
              Tree.of("op", "add", "path", "/b", "value", Tree.EMPTY),
              Tree.of("op", "move", "from", "/a", "path", "/b/c"),
              Tree.of("op", "move", "from", "/b", "path", "/a")));
    }
    assertEquals(
        422,
        server
            .call(
                new ApiRequest(
                    ApiRequest.Verb.PATCH,
                    MAP,
                    "default",
                    stored.name(),
                    "",
                    operations,
                    Tree.of("patchType", "json")))
            .code());
  }
}
