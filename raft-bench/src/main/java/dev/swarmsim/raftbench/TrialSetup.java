package dev.swarmsim.raftbench;

import dev.swarmsim.raft.host.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a {@link MeasuredMember} starts from.
 *
 * @param index of this member, from 0
 * @param ports {@link #PORTS_PER_MEMBER} free ports of the loopback interface for each member
 * @param directory for the logs: on the disk if they are synced, otherwise in memory
 * @param scratch a directory in memory
 * @param synced whether a majority must have synced a command before it commits
 * @param state the state of this member
 */
record TrialSetup(
    int index,
    List<Integer> ports,
    Path directory,
    Path scratch,
    boolean synced,
    int commandBytes,
    CommandDigest state) {
  /** The log is compacted after this many bytes or {@link #snapshotEveryCommands}. */
  static final int SNAPSHOT_EVERY_BYTES = 64 << 20;

  /** As many as Aeron needs. */
  static final int PORTS_PER_MEMBER = 5;

  static List<Integer> freePorts() {
    return Stream.generate(LoopbackPorts::free)
        .limit((long) MeasuredMember.MEMBERS * PORTS_PER_MEMBER)
        .toList();
  }

  /** Returns a member's first port. */
  int port(int member) {
    return ports.get(member * PORTS_PER_MEMBER);
  }

  /** Returns all addresses of a member. */
  List<String> addresses(int member) {
    return ports.subList(member * PORTS_PER_MEMBER, (member + 1) * PORTS_PER_MEMBER).stream()
        .map(port -> "127.0.0.1:" + port)
        .toList();
  }

  /** Returns our library's default, for those that count only commands. */
  int snapshotEveryCommands() {
    return Math.min(100_000, SNAPSHOT_EVERY_BYTES / commandBytes);
  }

  /** Creates a directory for this member. */
  Path directory(String name) throws IOException {
    return Files.createDirectories(directory.resolve(name + index));
  }
}
