package dev.swarmsim.raft;

import java.util.SortedMap;
import java.util.TreeMap;

/** Client requests of one member. A crash drops the pending ones. */
final class SimRequests {
  private record Placed(long term, SimClients.Operation operation) {}

  private final SimMember member;
  private final HostRules rules;
  private final SortedMap<Long, SimClients.Operation> asked = new TreeMap<>();
  private final SortedMap<Long, Placed> placed = new TreeMap<>();

  SimRequests(SimMember member, HostRules rules) {
    this.member = member;
    this.rules = rules;
  }

  void ask(SimClients.Operation operation) {
    if (!operation.writes() && rules.readsLocally(member)) {
      serve(operation);
      return;
    }
    long request = member.group().nextRequest();
    asked.put(request, operation);
    member.step(
        operation.writes()
            ? new Input.Propose(request, operation.put().encoded(operation.padding()))
            : new Input.Read(request));
  }

  void close() {
    asked.clear();
    placed.clear();
  }

  void accepted(Effect.Accepted accepted) {
    SimClients.Operation operation = asked.remove(accepted.request());
    if (operation == null) {
      return;
    }
    if (rules.completesWhenAppended()) {
      operation.written();
    }
    placed.put(accepted.position().index(), new Placed(accepted.position().term(), operation));
  }

  void rejected(Effect.Refused rejected) {
    SimClients.Operation operation = asked.remove(rejected.request());
    if (operation != null) {
      operation.rejected();
    }
  }

  void readReady(Effect.ReadReady ready) {
    SimClients.Operation operation = asked.remove(ready.request());
    if (operation != null) {
      serve(operation);
    }
  }

  void applied(Entry entry) {
    Placed waiting = placed.remove(entry.index());
    if (waiting == null) {
      return;
    }
    if (waiting.term() == entry.term() || !rules.checksTermOfResult()) {
      waiting.operation().written();
    } else {
      waiting.operation().rejected();
    }
  }

  private void serve(SimClients.Operation read) {
    read.read(member.machine().index(), member.machine().read(read.key()));
  }
}
