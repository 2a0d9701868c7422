package dev.swarmsim.raft.host;

import dev.swarmsim.raft.RaftConfig;
import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.raft.history.Recorder;
import dev.swarmsim.raft.history.Register;
import dev.swarmsim.raft.history.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Clients of the key-value store at work while everything breaks; what they saw. */
final class StoreRun {
  private static final long FAULTS_END_NANOS = TimeUnit.SECONDS.toNanos(12);
  private static final long CLIENTS_END_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final long END_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final int CLIENTS = 5;

  private StoreRun() {}

  /**
   * What came of it.
   *
   * @param verdict whether some order of the operations explains all answers
   * @param operations how many operations had an outcome
   * @param afterwards how many of them after the last fault was over
   * @param faults how many faults there were
   * @param events how many events the world had, the same whenever the run is repeated
   */
  record Outcome(Verdict verdict, int operations, int afterwards, int faults, long events) {}

  static Outcome play(long seed, RaftConfig.Reads reads, SimulatedStore.RuleOverrides plant) {
    RaftConfig config = RaftConfig.local().but().reads(reads).build();
    var store = new SimulatedStore(seed, 3 + 2 * (int) (seed & 1), config, plant);
    var recorder =
        new Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>>(
            store.queue()::nowNanos);
    List<StoreClient> clients = new ArrayList<>();
    for (int number = 0; number < CLIENTS; number++) {
      clients.add(new StoreClient(store, recorder, number, CLIENTS_END_NANOS));
    }
    clients.forEach(StoreClient::start);
    var faults = new StoreFaults(store, FAULTS_END_NANOS);
    faults.start();
    store.runUntil(CLIENTS_END_NANOS - TimeUnit.SECONDS.toNanos(3));
    int before = finished(clients);
    store.runUntil(END_NANOS);
    Verdict verdict = Linearizability.check(new Register<>(Optional.empty()), recorder.history());
    return new Outcome(
        verdict,
        finished(clients),
        finished(clients) - before,
        faults.faults(),
        store.queue().executed());
  }

  private static int finished(List<StoreClient> clients) {
    return clients.stream().mapToInt(StoreClient::finished).sum();
  }
}
