package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The commands that the members have applied. Checks that all have the same results and states. */
final class AppliedCommands {
  /**
   * A command as one state machine applied it.
   *
   * @param state the state after it
   */
  record Applied(String member, long index, ByteString command, ByteString result, Object state) {
    Applied {
      // A copy, because the state machine may reuse the bytes, and a message must quote what it
      // returned.
      result = result == null ? null : ByteString.copyFrom(result.asReadOnlyByteBuffer());
    }

    /** Describes how this differs from the same command on another state machine. */
    Optional<String> differenceTo(Applied expected) {
      String what = "%s (index %d)".formatted(GroupFinding.show(command), index);
      if (!Objects.equals(result, expected.result)) {
        return Optional.of(
            "the result of %s is %s"
                .formatted(what, GroupFinding.showBoth(result, expected.result)));
      }
      return Objects.equals(state, expected.state)
          ? Optional.empty()
          : Optional.of(
              "the state after %s is %s"
                  .formatted(what, GroupFinding.showBoth(state, expected.state)));
    }
  }

  private final SortedMap<Long, Applied> first = new TreeMap<>();
  private final Consumer<GroupFinding> findings;
  private boolean queried;

  AppliedCommands(Consumer<GroupFinding> findings) {
    this.findings = findings;
  }

  /** Notes that a member has answered a query. */
  void queried() {
    queried = true;
  }

  /** Adds a further cause to a finding that members differ, if the run makes it possible. */
  GroupFinding withCauses(GroupFinding differ) {
    return queried && !differ.getMessage().startsWith("the query")
        ? differ.withHint("Does a query change a field that the snapshot omits?")
        : differ;
  }

  void add(Applied applied) {
    Applied earlier = first.putIfAbsent(applied.index(), applied);
    if (earlier != null) {
      applied
          .differenceTo(earlier)
          .ifPresent(text ->
              findings.accept(
                  new GroupFinding(
                      GroupFinding.REPLICAS_AGREE,
                      "on %s %s, as it was on %s"
                          .formatted(
                              applied.member(),
                              text,
                              earlier.member().equals(applied.member())
                                  ? "it before its restart"
                                  : earlier.member()))));
    }
  }

  /** Returns each command as the first member applied it, in the order of the log. */
  List<Applied> inOrder() {
    return List.copyOf(first.values());
  }
}
