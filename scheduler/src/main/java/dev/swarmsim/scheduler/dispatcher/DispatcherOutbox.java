package dev.swarmsim.scheduler.dispatcher;

import dev.swarmsim.scheduler.model.SwarmMessage;
import java.util.ArrayList;
import java.util.List;

/** Queue of the dispatcher's outgoing messages. */
final class DispatcherOutbox {
  private final List<DispatcherEffect> effects = new ArrayList<>();

  void send(String nodeId, String address, SwarmMessage.Builder message) {
    effects.add(new DispatcherEffect.ToNode(nodeId, address, message.build()));
  }

  /** Returns and clears the pending effects, in order. */
  List<DispatcherEffect> drain() {
    var drained = List.copyOf(effects);
    effects.clear();
    return drained;
  }
}
