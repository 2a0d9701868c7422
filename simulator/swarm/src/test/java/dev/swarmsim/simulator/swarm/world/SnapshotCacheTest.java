package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.simulator.swarm.world.node.SnapshotCache;
import org.junit.jupiter.api.Test;

class SnapshotCacheTest {
  private final SnapshotCache cache = new SnapshotCache();

  @Test
  void equalSnapshotIsNeitherEncodedNorParsedAgain() {
    StoreSnapshot first = snapshot("a");

    assertSame(cache.encode(first), cache.encode(snapshot("a")));
    assertSame(first, cache.decode(snapshot("a").toByteString()));
  }

  @Test
  void otherSnapshotsKeepTheirOwnContent() {
    for (int i = 0; i < 10; i++) {
      assertEquals(snapshot("a" + i).toByteString(), cache.encode(snapshot("a" + i)));
      assertEquals(snapshot("b" + i), cache.decode(snapshot("b" + i).toByteString()));
    }
  }

  private static StoreSnapshot snapshot(String id) {
    return StoreSnapshot.newBuilder().addConfigs(Config.newBuilder().setId(id)).build();
  }
}
