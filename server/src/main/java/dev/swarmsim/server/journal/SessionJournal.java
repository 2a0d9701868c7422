package dev.swarmsim.server.journal;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.LineOutcome;
import dev.swarmsim.server.session.ObjectNames;
import dev.swarmsim.server.session.RegistryCredentials;
import dev.swarmsim.server.session.ResponseDigest;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.StoredJournal;
import dev.swarmsim.server.session.TracePosition;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.record.Track;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.stored.Checksum;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Writes a journal to a file, in the format described in {@link SessionLine}.
 *
 * <p>Lines are appended without buffering, so a killed process loses none. A request is written
 * before it is handled. Register the journal as an observer of the world, so that it also writes
 * the trace hash every {@link Track#EVERY} events.
 *
 * <p>The file is locked while it is written, so the session cannot be resumed a second time ({@link
 * #isBeingWritten}). A write error or the size limit stops the recording but not the world. Only
 * the owner can read the file, because request bodies contain the secrets that clients create.
 * Credentials are omitted, except those for simulated registries.
 */
public final class SessionJournal implements StoredJournal {

  /** Offset of the locked byte: beyond the data, so that the lock does not block readers. */
  private static final long LOCKED = Long.MAX_VALUE - 1;

  private final FileOutputStream out;
  private final long maxBytes;
  private Path file;
  private long beginsNanos;
  private long bytes;
  private long calls;
  private volatile String stopped = "";

  /** Number of the request whose step is running; 0 for none. */
  private long stepping;

  /** Whether that request is a line of the terminal, which may be more than one step. */
  private boolean isLine;

  /** That step, with its targets resolved to machines. */
  private Optional<Step> taken = Optional.empty();

  private SessionJournal(Path file, FileOutputStream out, long maxBytes) {
    this.file = file;
    this.out = out;
    this.maxBytes = maxBytes;
  }

  /**
   * Creates a journal and writes its header.
   *
   * @param file overwritten if it exists
   * @param maxBytes size limit
   * @throws IOException if the file cannot be written or another session is writing it
   */
  public static SessionJournal begin(Path file, SessionHeader header, long maxBytes)
      throws IOException {
    // Lock before truncating, and never delete: another session may be writing this file.
    var out = new FileOutputStream(file.toFile(), true);
    if (!lock(out.getChannel())) {
      out.close();
      throw new IOException("another cluster is already recording there");
    }
    out.getChannel().truncate(0);
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }
    var journal = new SessionJournal(file, out, maxBytes);
    journal.beginsNanos = header.beginsNanos();
    journal.put(header.json());
    if (!journal.stopped.isEmpty()) {
      throw new IOException(journal.stopped);
    }
    return journal;
  }

  /** Locks the file until it is closed; returns false if it is already locked. */
  private static boolean lock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock(LOCKED, 1, false) != null;
    } catch (OverlappingFileLockException ours) {
      return false;
    }
  }

  /**
   * Returns whether a running session, in this or another process, is writing a journal.
   *
   * @throws IOException if the file cannot be opened
   */
  public static boolean isBeingWritten(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock(LOCKED, 1, false)) {
      return lock == null;
    } catch (OverlappingFileLockException ours) {
      return true;
    }
  }

  /**
   * Renames the file atomically, replacing any existing journal.
   *
   * @param target path in the same directory
   * @throws IOException if the rename fails; recording then continues in the old file
   */
  public synchronized void moveTo(Path target) throws IOException {
    Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
    file = target;
  }

  /** Records in {@code branch-ID} beside this journal; after a resume, in the next free number. */
  @Override
  public synchronized Optional<StoredJournal> beginBranch(int id, SessionHeader header)
      throws IOException {
    int free = id;
    while (Files.exists(file.resolveSibling("branch-" + free))) {
      free++;
    }
    Path directory = Files.createDirectory(file.resolveSibling("branch-" + free));
    return Optional.of(begin(directory.resolve("session.jsonl"), header, maxBytes));
  }

  /** Returns the file that is written. */
  public synchronized Path file() {
    return file;
  }

  /** Returns the number of recorded requests. Thread-safe. */
  public synchronized long calls() {
    return calls;
  }

  @Override
  public synchronized String about() {
    return stopped.isEmpty()
        ? "%d requests in %s".formatted(calls(), file)
        : "no longer recorded: " + stopped;
  }

  /** Returns why the recording stopped; empty while it is running. */
  public String stopped() {
    return stopped;
  }

  @Override
  public synchronized long called(SimStage stage, String endpoint, HttpRequest request) {
    if (!stopped.isEmpty()) {
      return 0;
    }
    calls++;
    var line = new JsonObject().put("call", calls);
    TracePosition.of(stage).into(line).put("door", endpoint);
    line.put("method", request.method()).put("path", request.path());
    line.putIfAny("query", new TreeMap<>(request.query()));
    HttpRequest recordable = RegistryCredentials.recordable(request);
    line.putIfAny("headers", new TreeMap<>(recordable.headers()))
        .putIfAny("body", recordable.body());
    line.putIfAny("names", new ObjectNames(stage).in(endpoint, request));
    put(line, stage);
    stepping = request.path().matches("/step|/shell") ? calls : 0;
    isLine = request.path().equals("/shell");
    taken = Optional.empty();
    return calls;
  }

  @Override
  public void faultBegan(FaultBegan fault) {
    if (stepping != 0) {
      taken = Optional.of(new Step(Optional.empty(), 0, fault.action(), fault.forNanos(), 0));
    }
  }

  @Override
  public void responded(long number, SimStage stage, HttpResponse response) {
    var line = new JsonObject().put("answer", number).put("at", stage.nowNanos());
    Optional<LineOutcome> outcome = LineOutcome.of(response);
    if (outcome.filter(known -> known != LineOutcome.FAULT).isPresent()) {
      line.put("step", outcome.get().word());
    } else if (number == stepping && (!isLine || outcome.isPresent())) {
      taken.ifPresent(step -> line.put("step", ScenarioWriter.untimed(step)));
    }
    if (number == stepping) {
      stepping = 0;
    }
    put(ResponseDigest.of(response).into(line), stage);
  }

  @Override
  public void opened(long number, SimStage stage) {
    put(TracePosition.of(stage).into(new JsonObject().put("opened", number)), stage);
  }

  @Override
  public void sent(long number, SimStage stage, Optional<String> text) {
    var line = TracePosition.of(stage).into(new JsonObject().put("sent", number));
    text.ifPresent(known -> line.put("text", known));
    put(line, stage);
  }

  @Override
  public void ended(long number, SimStage stage, ResponseDigest streamed) {
    var line = new JsonObject().put("ended", number).put("at", stage.nowNanos());
    put(streamed.into(line), stage);
  }

  @Override
  public void disconnected(long number, SimStage stage, Optional<ResponseDigest> streamed) {
    var line = TracePosition.of(stage).into(new JsonObject().put("gone", number));
    streamed.ifPresent(digest -> digest.into(line));
    put(line, stage);
  }

  @Override
  public void recorded(
      long number, long timeNanos, String node, String what, long detail, long hash) {
    // Kubernetes boots before its session begins.
    if (number % Track.EVERY == 0 && timeNanos >= beginsNanos) {
      var line = new JsonObject().put("passed", number);
      put(new TracePosition(timeNanos, number, TraceHash.hash(hash)).into(line).build());
    }
  }

  /** Records a clean shutdown and stops recording. */
  public void end(SimStage stage) {
    put(TracePosition.of(stage).into(new JsonObject().put("closed", true)).build());
    stop("the session has ended");
  }

  /** Ends the recording on the world's thread, but waits at most a second for a busy world. */
  @Override
  public void end(LiveWorld world) {
    world
        .enter(stage -> {
          end(stage);
          return true;
        })
        .exceptionally(failed -> false)
        .completeOnTimeout(false, 1, TimeUnit.SECONDS)
        .join();
  }

  /** Records the error that stopped the world and stops recording. */
  public void failed(SimStage stage, Throwable failure) {
    put(
        TracePosition.of(stage)
            .into(new JsonObject().put("failed", String.valueOf(failure.getMessage())))
            .build());
    stop("the simulation has failed");
  }

  private void put(JsonObject line, SimStage stage) {
    put(line.build());
    if (bytes > maxBytes && stopped.isEmpty()) {
      put(TracePosition.of(stage).into(new JsonObject().put("full", true)).build());
      stop("the journal reached its limit of %d MiB".formatted(maxBytes >> 20));
    }
  }

  private synchronized void put(Map<String, Object> line) {
    if (!stopped.isEmpty()) {
      return;
    }
    byte[] text = (Checksum.seal(Json.compact(line)) + "\n").getBytes(StandardCharsets.UTF_8);
    bytes += text.length;
    try {
      out.write(text);
    } catch (IOException unwritable) {
      stop(unwritable.getMessage());
    }
  }

  private synchronized void stop(String reason) {
    if (stopped.isEmpty()) {
      stopped = reason;
    }
  }

  @Override
  public synchronized void close() throws IOException {
    stop("the journal is closed");
    out.close();
  }
}
