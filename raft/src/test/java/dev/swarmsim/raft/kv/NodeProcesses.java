package dev.swarmsim.raft.kv;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.swarmsim.raft.host.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/** Three nodes, each with its own JVM and files. */
final class NodeProcesses implements AutoCloseable {
  static final int SIZE = 3;
  private final Path directory;
  private final List<String> members = new ArrayList<>();
  private final List<String> clientPorts = new ArrayList<>();
  private final Process[] processes = new Process[SIZE];

  NodeProcesses(Path directory) throws IOException {
    this(directory, "");
  }

  /** Starts the nodes with these entries, each with its separator, before their class path. */
  NodeProcesses(Path directory, String library) throws IOException {
    this.directory = directory;
    for (int i = 0; i < SIZE; i++) {
      String client = LoopbackPorts.freeAddress();
      clientPorts.add(client);
      members.add("%d=%s/%s".formatted(i + 1, LoopbackPorts.freeAddress(), client));
    }
    for (int i = 0; i < SIZE; i++) {
      start(i, library);
    }
  }

  List<String> clientPorts() {
    return clientPorts;
  }

  void start(int node) throws IOException {
    start(node, "");
  }

  void start(int node, String library, String... jvmOptions) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(jvmOptions));
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx128m", "-cp"));
    command.add(library + System.getProperty("java.class.path"));
    command.add(KeyValueProcess.class.getName());
    command.add(Integer.toString(node + 1));
    command.add(data(node).toString());
    command.addAll(members);
    processes[node] =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()))
            .start();
  }

  /** Ends a process as {@code kill -9} does. */
  void kill(int node) throws InterruptedException, IOException {
    Process process = processes[node];
    if (!process.isAlive()) {
      throw new AssertionError(
          "node %d ended by itself with %d:%n%s"
              .formatted(node + 1, process.exitValue(), Files.readString(log(node), UTF_8)));
    }
    process.destroyForcibly().waitFor();
  }

  void pause(int node) throws IOException, InterruptedException {
    signal("-STOP", node);
  }

  void resume(int node) throws IOException, InterruptedException {
    signal("-CONT", node);
  }

  private void signal(String signal, int node) throws IOException, InterruptedException {
    var kill = new ProcessBuilder("kill", signal, Long.toString(processes[node].pid())).start();
    if (kill.waitFor() != 0) {
      throw new AssertionError("kill %s of node %d failed".formatted(signal, node + 1));
    }
  }

  /** Returns the node that reports leadership in the latest term, if any. */
  OptionalInt leader() {
    OptionalInt leader = OptionalInt.empty();
    long latest = -1;
    for (int node = 0; node < SIZE; node++) {
      try (var line = LineConnection.open(clientPorts.get(node), 200)) {
        String[] status = line.request("status", 200).split(" ", -1);
        long term = Long.parseLong(status[4]);
        if (status[2].equals("leader") && term > latest) {
          latest = term;
          leader = OptionalInt.of(node);
        }
      } catch (IOException e) {
        // The node is down, so it is not the leader.
      }
    }
    return leader;
  }

  /** Waits until a node has logged a text, and returns its log. */
  String awaitLog(int node, String text) throws IOException, InterruptedException {
    while (!Files.readString(log(node), UTF_8).contains(text)) {
      if (processes[node].waitFor(20, TimeUnit.MILLISECONDS)) {
        break;
      }
    }
    return Files.readString(log(node), UTF_8);
  }

  boolean runs(int node) {
    return processes[node].isAlive();
  }

  Path data(int node) {
    return directory.resolve("node-" + (node + 1));
  }

  Path log(int node) {
    return directory.resolve("node-%d.log".formatted(node + 1));
  }

  /** Ends all processes, paused ones too. */
  @Override
  public void close() {
    for (Process process : processes) {
      if (process != null) {
        process.destroyForcibly().onExit().join();
      }
    }
  }
}
