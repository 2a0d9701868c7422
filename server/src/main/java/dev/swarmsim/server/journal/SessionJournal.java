package dev.swarmsim.server.journal;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.session.LineOutcome;
import dev.swarmsim.server.session.ObjectNames;
import dev.swarmsim.server.session.RegistryCredentials;
import dev.swarmsim.server.session.ResponseDigest;
import dev.swarmsim.server.session.SessionFile;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.session.StoredJournal;
import dev.swarmsim.server.session.TracePosition;
import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.stored.StoredLines;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.machine.TraceHash;
import dev.swarmsim.simulator.record.Track;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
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
 * Credentials are omitted, except those for simulated registries. An unrequested journal is begun
 * {@linkplain #withoutSecrets without secrets}.
 */
public final class SessionJournal implements StoredJournal {

  /** Offset of the locked byte: beyond the data, so that the lock does not block readers. */
  private static final long LOCKED = Long.MAX_VALUE - 1;

  /** The field of the header that marks a journal without secrets. */
  private static final String PLACEHOLDERS = "placeholders";

  private final FileOutputStream out;
  private final long maxBytes;
  private final Optional<JournalSecrets> secrets;
  private final List<SessionJournal> branches = new ArrayList<>();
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

  private SessionJournal(
      Path file, FileOutputStream out, long maxBytes, Optional<JournalSecrets> secrets) {
    this.secrets = secrets;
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
    return begin(file, header.json(), header.beginsNanos(), maxBytes, Optional.empty());
  }

  /**
   * Like {@link #begin}, but each secret is written as a placeholder. Call {@link #keep} if the
   * file outlasts its session.
   */
  public static SessionJournal withoutSecrets(Path file, SessionHeader header, long maxBytes)
      throws IOException {
    return withoutSecrets(file, header, maxBytes, new JournalSecrets());
  }

  private static SessionJournal withoutSecrets(
      Path file, SessionHeader header, long maxBytes, JournalSecrets secrets) throws IOException {
    return begin(
        file, marked(secrets.hide(header)), header.beginsNanos(), maxBytes, Optional.of(secrets));
  }

  /** Begins a journal for requests that have their placeholders already. */
  static SessionJournal ofPlaceholders(Path file, SessionHeader header) throws IOException {
    return begin(file, marked(header), header.beginsNanos(), Long.MAX_VALUE, Optional.empty());
  }

  private static Map<String, Object> marked(SessionHeader header) {
    var fields = new LinkedHashMap<>(header.json());
    fields.put(PLACEHOLDERS, true);
    return fields;
  }

  /** Returns whether a file is a journal that was begun without secrets. */
  public static boolean isWithoutSecrets(Path file) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    try (StoredLines lines = StoredLines.open(file)) {
      return lines
          .next()
          .filter(header -> header.text().contains("\"" + PLACEHOLDERS + "\":true"))
          .isPresent();
    }
  }

  private static SessionJournal begin(
      Path file,
      Map<String, Object> header,
      long beginsNanos,
      long maxBytes,
      Optional<JournalSecrets> secrets)
      throws IOException {
    // Lock before truncating, and never delete: another session may be writing this file.
    var out = new FileOutputStream(file.toFile(), true);
    if (!lock(out.getChannel())) {
      out.close();
      throw new IOException("another cluster is already recording there");
    }
    out.getChannel().truncate(0);
    PrivateFiles.restrict(file);
    var journal = new SessionJournal(file, out, maxBytes, secrets);
    journal.beginsNanos = beginsNanos;
    journal.put(header);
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
    Path directory = PrivateFiles.createDirectories(file.resolveSibling("branch-" + free));
    Path journal = directory.resolve("session.jsonl");
    branches.add(
        secrets.isPresent()
            ? withoutSecrets(journal, header, maxBytes, secrets.get())
            : begin(journal, header, maxBytes));
    return Optional.of(branches.getLast());
  }

  @Override
  public void began(SessionWorld world) {
    secrets.ifPresent(hidden -> hidden.found().watch(world.cluster()));
  }

  /** Returns the secrets that it has hidden so far; empty if it keeps them. */
  public Optional<RecordingSecrets> secrets() {
    return secrets.map(JournalSecrets::found);
  }

  /**
   * Closes the journal and those of its branches, and lets their hashes fit their placeholders.
   *
   * @param limit the real time after which the hashes stay as they are
   * @return whether it has hidden anything, so that a trace of the session no longer fits it
   */
  public synchronized boolean keep(Duration limit) throws IOException {
    long beganNanos = System.nanoTime();
    close();
    if (secrets.filter(JournalSecrets::hasHidden).isEmpty()) {
      return false;
    }
    JournalRewrite.run(
        file, secrets.get().found(), () -> System.nanoTime() - beganNanos > limit.toNanos());
    for (SessionJournal branch : branches) {
      branch.keep(limit.minusNanos(System.nanoTime() - beganNanos));
    }
    return true;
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
  public synchronized long called(WorldStage stage, String endpoint, HttpRequest request) {
    if (!stopped.isEmpty()) {
      return 0;
    }
    calls++;
    var line = new JsonObject().put("call", calls);
    TracePosition.of(stage).into(line).put("door", endpoint);
    line.put("method", request.method()).put("path", request.path());
    HttpRequest recordable =
        secrets
            .map(hidden -> hidden.hide(endpoint, request))
            .orElseGet(() -> RegistryCredentials.recordable(request));
    line.putIfAny("query", new TreeMap<>(recordable.query()));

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
  public void responded(long number, WorldStage stage, HttpResponse response) {
    var line = new JsonObject().put("answer", number).put("at", stage.nowNanos());
    Optional<LineOutcome> outcome = LineOutcome.of(response);
    if (outcome.filter(known -> known != LineOutcome.FAULT).isPresent()) {
      line.put("step", outcome.get().word());
    } else if (number == stepping && (!isLine || outcome.isPresent())) {
      taken
          .map(ScenarioWriter::untimed)
          .ifPresent(
              step -> line.put("step", secrets.map(hidden -> hidden.scenario(step)).orElse(step)));
    }
    if (number == stepping) {
      stepping = 0;
    }
    put(ResponseDigest.of(response).into(line), stage);
  }

  @Override
  public void opened(long number, WorldStage stage) {
    put(TracePosition.of(stage).into(new JsonObject().put("opened", number)), stage);
  }

  @Override
  public void sent(long number, WorldStage stage, Optional<String> text) {
    var line = TracePosition.of(stage).into(new JsonObject().put("sent", number));
    text.ifPresent(
        known -> line.put("text", secrets.map(hidden -> hidden.input(known)).orElse(known)));
    put(line, stage);
  }

  @Override
  public void ended(long number, WorldStage stage, ResponseDigest streamed) {
    var line = new JsonObject().put("ended", number).put("at", stage.nowNanos());
    put(streamed.into(line), stage);
  }

  @Override
  public void disconnected(long number, WorldStage stage, Optional<ResponseDigest> streamed) {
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
  @Override
  public void end(WorldStage stage) {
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
        .exceptionally(_ -> false)
        .completeOnTimeout(false, 1, TimeUnit.SECONDS)
        .join();
  }

  /** Records the error that stopped the world and stops recording. */
  public void failed(WorldStage stage, Throwable failure) {
    failed(stage, String.valueOf(failure.getMessage()));
  }

  private void failed(WorldStage stage, String message) {
    String shown = secrets().map(found -> found.forProse().in(message)).orElse(message);
    put(TracePosition.of(stage).into(new JsonObject().put("failed", shown)).build());
    stop("the simulation has failed");
  }

  /** Ends the recording as another one has ended. */
  void endLike(SessionFile other, WorldStage stage) {
    switch (other.lines().isEmpty() ? null : other.lines().getLast()) {
      case SessionLine.Closed _ -> end(stage);
      case SessionLine.Failed failed -> failed(stage, failed.text());
      case SessionLine.Full _ -> full(stage);
      case null, default -> stop("the recording was cut off");
    }
  }

  private void full(WorldStage stage) {
    put(TracePosition.of(stage).into(new JsonObject().put("full", true)).build());
    stop("the journal reached its limit of %d MiB".formatted(maxBytes >> 20));
  }

  private void put(JsonObject line, WorldStage stage) {
    put(line.build());
    if (bytes > maxBytes && stopped.isEmpty()) {
      full(stage);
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
