package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.JsonPatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that large objects are stored, and remembered, only up to a number of bytes. */
class MemoryLimitsTest {
  private static final ApiKind MAP = ApiKind.CONFIG_MAP;
  private static final int MILLION = 1_000_000;

  private final LoneServer server = new LoneServer(List.of());

  private static Tree map(String name, int bytes) {
    return MAP.named("default", name).with("data.k", "x".repeat(bytes));
  }

  /** Without nodes the limit is 20 MiB, which holds 20 million bytes and not 21. */
  private void fill() {
    IntStream.range(0, 20).forEach(i -> server.create(map("m" + i, MILLION)));
  }

  @Test
  void fullStoreRejectsGrowthUntilSomethingIsDeleted() {
    fill();
    ApiRequest more = ApiRequest.create(MAP, map("more", MILLION));

    assertEquals(403, server.call(more).code());
    assertTrue(server.call(more).message().contains("at most 20 MiB of objects"));
    server.must(ApiRequest.delete(MAP, server.must(ApiRequest.get(MAP, "default", "m0"))));
    assertEquals(201, server.call(more).code());
  }

  @Test
  void overfullStoreTakesAcknowledgedWritesSmallUpdatesAndEvents() {
    fill();
    server.must(ApiRequest.create(MAP, map("old", MILLION)).with(ApiRequest.ACKNOWLEDGED, "true"));

    assertEquals(403, server.call(ApiRequest.create(MAP, map("new", 1))).code());
    server.must(ApiRequest.patch(MAP, map("old", 0), Tree.EMPTY.with("data.more", "1")));
    server.create(ApiKind.EVENT.named("default", "e").with("involvedObject.namespace", "default"));
  }

  @Test
  void objectWithVeryManyItemsIsRejectedBeforeItGetsDefaults() {
    Tree pod =
        ApiKind.POD
            .named("default", "p")
            .with("spec.containers", Collections.nCopies(50_001, Tree.EMPTY));

    ApiResult result = server.call(ApiRequest.create(ApiKind.POD, pod));

    assertEquals(413, result.code());
    assertTrue(result.message().contains("at most 50000 objects"), result.message());
  }

  @Test
  void jsonPatchMayNotCopyALongListTooOften() {
    Tree object = Tree.of("list", Collections.nCopies(MILLION, "x"));
    Tree replace = Tree.of("op", "replace", "path", "/list/0", "value", "y");

    assertEquals("y", JsonPatch.apply(object, List.of(replace)).texts("list").getFirst());
    ApiError error =
        assertThrows(
            ApiError.class, () -> JsonPatch.apply(object, Collections.nCopies(101, replace)));
    assertEquals(413, error.result().code());
  }

  @Test
  void concurrentWritesDoNotPassTheLimit() {
    IntStream.range(0, 30)
        .forEach(i -> server.send(ApiRequest.create(MAP, map("m" + i, MILLION)), _ -> {}));
    server.pass(1);

    assertEquals(20, server.objects().in(MAP, "default").size());
  }

  @Test
  void largeVersionsExpireOnlyThePastOfTheirOwnKind() {
    long start = server.create(map("a", MILLION)).revision();
    IntStream.range(1, 12).forEach(i -> server.must(ApiRequest.update(MAP, map("a", MILLION + i))));

    assertTrue(server.cache().at(MAP, start).isEmpty());
    assertTrue(server.cache().at(MAP, start + 6).isPresent());
    assertTrue(server.cache().at(ApiKind.POD, start).isPresent());
  }

  @Test
  void smallChangesOfALargeObjectKeepItsPast() {
    Tree stored = server.create(map("a", MILLION));
    IntStream.range(1, 12)
        .forEach(
            i -> server.must(ApiRequest.patch(MAP, stored, Tree.EMPTY.with("data.n", "v" + i))));

    assertTrue(server.cache().at(MAP, stored.revision()).isPresent());
  }
}
