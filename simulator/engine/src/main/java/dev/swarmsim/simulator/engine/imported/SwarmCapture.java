package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import java.util.List;
import java.util.stream.Stream;

/**
 * The content of a swarm file.
 *
 * @param objects the objects, with the fields that the Engine API shows
 * @param capturedNanos when they were read, on the clock of their timestamps
 * @param hidden the key of the placeholders in them
 * @param notes what was left out or assumed, one sentence each
 */
public record SwarmCapture(
    StoreSnapshot objects, long capturedNanos, HiddenValues hidden, List<String> notes) {
  public SwarmCapture {
    notes = notes.stream().distinct().toList();
  }

  /** Returns this capture with other objects and additional notes. */
  public SwarmCapture with(StoreSnapshot changed, List<String> more) {
    return new SwarmCapture(
        changed, capturedNanos, hidden, Stream.concat(notes.stream(), more.stream()).toList());
  }

  /** Returns this capture without the key of its placeholders. */
  public SwarmCapture withoutKey() {
    return hidden.canCompare()
        ? new SwarmCapture(objects, capturedNanos, HiddenValues.NONE, notes)
            .with(objects, List.of(ImportGap.HASH_KEY.note()))
        : this;
  }

  /** Undoes {@link #withoutKey}, if the key is known. */
  SwarmCapture withKey(HiddenValues key) {
    List<String> others =
        notes.stream().filter(note -> !note.equals(ImportGap.HASH_KEY.note())).toList();
    return key.canCompare() ? new SwarmCapture(objects, capturedNanos, key, others) : this;
  }

  /**
   * Returns a capture of objects that were just read. The key of a simulated copy, or its id, moves
   * out of its swarm label.
   */
  public static SwarmCapture of(StoreSnapshot.Builder objects, long nowNanos, List<String> notes) {
    Annotations.Builder swarm =
        objects.getClustersBuilder(0).getSpecBuilder().getAnnotationsBuilder();
    var hidden = new HiddenValues(swarm.getLabelsOrDefault(HiddenValues.KEY_LABEL, ""));
    String keyId = swarm.getLabelsOrDefault(HashKeys.ID_LABEL, "");
    swarm.removeLabels(HiddenValues.KEY_LABEL).removeLabels(HashKeys.ID_LABEL);

    var capture = new SwarmCapture(objects.build(), nowNanos, hidden, notes);
    return keyId.isEmpty()
        ? capture
        : capture
            .with(capture.objects, List.of(ImportGap.HASH_KEY.note()))
            .withKey(HashKeys.find(keyId));
  }
}
