package dev.swarmsim.simulator.run.history;

import dev.swarmsim.raft.history.HistoryPage;
import dev.swarmsim.raft.history.Linearizability;
import dev.swarmsim.raft.history.Operation;
import dev.swarmsim.raft.history.Verdict;
import dev.swarmsim.simulator.run.history.ClientOperation.Judged;
import dev.swarmsim.simulator.run.history.ClientOperation.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Checks the clients' history for linearizability, key by key. */
public final class HistoryChecker {
  private static final ObjectModel MODEL = new ObjectModel();

  private HistoryChecker() {}

  /**
   * Checks only the writes that succeeded or may have succeeded. A swarm must pass this check.
   *
   * @param budget maximum search steps per key, 1 or more
   */
  public static Verdict writes(List<ClientOperation> history, long budget) {
    return Linearizability.check(MODEL, operations(history, false), budget);
  }

  /**
   * Checks writes, reads and rejections together. A swarm with a stale leader may fail this check,
   * because reads do not consult a quorum.
   *
   * @param budget maximum search steps per key, 1 or more
   */
  public static Verdict all(List<ClientOperation> history, long budget) {
    return Linearizability.check(MODEL, operations(history, true), budget);
  }

  public static List<Operation<ObjectModel.Call, ObjectModel.Response>> operations(
      List<ClientOperation> history, boolean reads) {
    var operations = new ArrayList<Operation<ObjectModel.Call, ObjectModel.Response>>();
    for (ClientOperation each : history) {
      each.judged()
          .filter(judged -> reads || writes(judged))
          .ifPresent(judged -> operations.add(operation(each, judged)));
    }
    return operations;
  }

  private static boolean writes(Judged judged) {
    Optional<ObjectModel.Response> response = judged.response();
    return response.isEmpty() || !MODEL.onlyReads(judged.call(), response.get());
  }

  private static Operation<ObjectModel.Call, ObjectModel.Response> operation(
      ClientOperation each, Judged judged) {
    return judged.response().isPresent()
        ? Operation.answered(
            each.client(),
            each.key(),
            judged.call(),
            judged.response().get(),
            each.calledNanos(),
            each.answeredNanos())
        : Operation.unanswered(each.client(), each.key(), judged.call(), each.calledNanos());
  }

  /**
   * Checks a history and renders it as an HTML page, including failed operations.
   *
   * @param reads whether reads and rejections are checked, as in {@link #all}
   */
  public static String page(
      String title, List<ClientOperation> history, boolean reads, long budget) {
    List<Operation<ObjectModel.Call, ObjectModel.Response>> judged = operations(history, reads);
    var page = new HistoryPage(title);
    judged.forEach(page::add);
    for (ClientOperation each : history) {
      if (each.judged().filter(what -> reads || writes(what)).isEmpty()) {
        page.addFailed(
            each.client(),
            each.key(),
            each.operation() + " " + each.request() + ": " + each.answer(),
            each.calledNanos(),
            each.answeredNanos());
      }
    }
    return page.html(Linearizability.check(MODEL, judged, budget));
  }

  /** Returns a summary such as {@code 312 client operations: 290 ok, 10 fail, 12 unknown}. */
  public static String summary(List<ClientOperation> history) {
    return String.format(
        Locale.ROOT,
        "%d client operations: %d ok, %d fail, %d unknown",
        history.size(),
        count(history, Outcome.OK),
        count(history, Outcome.FAIL),
        count(history, Outcome.UNKNOWN));
  }

  private static long count(List<ClientOperation> history, Outcome outcome) {
    return history.stream().filter(each -> each.outcome() == outcome).count();
  }
}
