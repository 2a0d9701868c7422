package dev.swarmsim.simulator.swarm.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.StoreAction;
import dev.swarmsim.scheduler.model.StoreActions;
import dev.swarmsim.scheduler.store.Store;
import dev.swarmsim.scheduler.store.StoreChanges;
import dev.swarmsim.simulator.swarm.world.node.TransactionCache;
import org.junit.jupiter.api.Test;

class TransactionCacheTest {
  private final TransactionCache cache = new TransactionCache();

  @Test
  void copyOfAnEntryIsNotParsedAgain() {
    StoreActions written = transaction("a");
    cache.put(5000, written.toByteString(), written);

    assertSame(written.getActions(0).getConfig(), config(cache.of(5000, written.toByteString())));
  }

  @Test
  void otherEntryAtTheSameIndexIsParsed() {
    cache.put(7, transaction("a").toByteString(), transaction("a"));

    assertEquals("b", config(cache.of(7, transaction("b").toByteString())).getId());
  }

  @Test
  void logLongerThanTheCacheIsReadCorrectly() {
    for (int pass = 0; pass < 2; pass++) {
      for (int index = 1; index < 40_000; index++) {
        StoreActions written = transaction("c" + index);

        assertEquals("c" + index, config(cache.of(index, written.toByteString())).getId());
      }
    }
  }

  private static Config config(StoreChanges changes) {
    return (Config) new Store().apply(changes).getFirst().object();
  }

  private static StoreActions transaction(String id) {
    return StoreActions.newBuilder()
        .addActions(StoreAction.newBuilder().setConfig(Config.newBuilder().setId(id)))
        .build();
  }
}
