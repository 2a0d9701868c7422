package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.backend;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.deleted;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.Workloads.workload;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the adoption and the release of a workload's pods. */
class OwnershipTest {
  private static final String KEY = "default/web";
  private static final Tree SET = workload(ApiKind.REPLICA_SET, "replicas: 1");

  private final Sync sync = new Sync(new ReplicaSetController(ApiKind.REPLICA_SET));

  private Sync confirmed() {
    return sync.given(SET, backend("1 orphan")).run(KEY).answer(_ -> ApiResult.ok(SET));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it exists           | 200 | uid-web | false | update 1
          it is being deleted | 200 | uid-web | true  | get web
          it was replaced     | 200 | other   | false | get web
          it is gone          | 404 |         | false | get web
          """)
  void orphanIsAdoptedOnlyIfTheServerHasTheOwner(
      String claim, int code, String uid, boolean deleting, String expected) {
    Tree live = (deleting ? deleted(SET) : SET).with("metadata.uid", uid);
    sync.given(SET, backend("1 orphan")).run(KEY).answer(_ -> new ApiResult(code, live, List.of()));
    assertEquals(expected, writes(sync.run(KEY)), claim);
  }

  @Test
  void adoptedPodHasOneReferenceToItsController() {
    Tree other = Owners.reference(node("a", ""));
    sync.given(SET, backend("1").with(Owners.PATH, List.of(other, Owners.reference(SET))))
        .run(KEY)
        .answer(_ -> ApiResult.ok(SET));
    assertEquals(0, sync.againNanos());
    assertEquals(
        List.of(other, Owners.controller(backend("1"))),
        written(sync.run(KEY), ApiKind.POD).trees(Owners.PATH));
  }

  @Test
  void laterOrChangedOrphanNeedsAnotherRead() {
    assertEquals("update 1, get web", writes(confirmed().given(backend("2 orphan")).run(KEY)));
    assertEquals("get web", writes(sync.given(backend("1 orphan unready")).run(KEY)));
  }

  @Test
  void releasedPodKeepsItsOtherOwners() {
    Tree other = Owners.reference(node("a", ""));
    sync.given(SET, backend("1 relabeled").plus(Owners.PATH, other)).run(KEY);
    assertEquals(List.of(other), written(sync, ApiKind.POD).trees(Owners.PATH));
  }

  @Test
  void deletedOwnerNeitherAdoptsNorReleases() {
    sync.given(deleted(SET), backend("1 orphan"), backend("2 relabeled"), backend("3")).run(KEY);
    assertEquals(null, writes(sync));
    assertEquals(1, sync.status(ApiKind.REPLICA_SET).number("replicas"));
  }

  @Test
  void podOfAnotherControllerDoesNotCountForASecondOwner() {
    assertEquals(
        "create web-",
        writes(
            sync.given(SET, backend("1 foreign").plus(Owners.PATH, Owners.reference(SET)))
                .run(KEY)));
  }
}
