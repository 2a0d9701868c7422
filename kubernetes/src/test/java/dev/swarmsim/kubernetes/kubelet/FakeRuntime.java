package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.AttachableDisk;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Containers whose image says what they do, and a log of what the kubelet asks of them.
 *
 * <ul>
 *   <li>{@code exit3:5} exits with code 3 after 5 s. Any other keeps running.
 *   <li>{@code slow:5} takes 5 s from SIGTERM to its exit with code 0. Any other takes no time.
 *   <li>{@code remote} must be pulled, which takes 2 s. So must {@code missing}, and that fails.
 *   <li>{@code Invalid} is no name, {@code uncreatable} cannot be created, and {@code broken} does
 *       not start.
 * </ul>
 *
 * <p>The command of a probe or a hook has a letter for each call, of which the last repeats: {@code
 * y} passes, {@code n} fails, and {@code a} is assumed.
 */
final class FakeRuntime implements PodRuntime {
  private static final class Run {
    private Launch launch;
    private String id;
    private long startedNanos;
    private long finishedNanos;
    private int exitCode;
    private boolean current = true;

    String name() {
      return launch.container().text("name");
    }

    String image() {
      return launch.container().text("image");
    }

    long tagNanos() {
      return Times.seconds(Long.parseLong(image().substring(image().indexOf(':') + 1)));
    }
  }

  final List<String> log = new ArrayList<>();
  final List<String> probes = new ArrayList<>();
  final List<Launch> launches = new ArrayList<>();
  final Map<String, SortedMap<String, String>> directories = new TreeMap<>();
  final Set<String> connected = new TreeSet<>();
  final Map<String, String> assumptions = new TreeMap<>();
  List<String> logins = List.of();
  int measurements;

  private final Timers timers;
  private final Supplier<Long> seconds;
  private final List<Run> runs = new ArrayList<>();
  private final Map<String, Integer> calls = new TreeMap<>();
  private final Map<String, MemoryUse> uses = new TreeMap<>();
  private final Set<String> pulled = new TreeSet<>();
  private Consumer<String> onExit;
  private Runnable onMemoryChange;

  FakeRuntime(Timers timers, Supplier<Long> seconds) {
    this.timers = timers;
    this.seconds = seconds;
  }

  private void log(String text) {
    log.add(seconds.get() + " " + text);
  }

  /** Sets the memory of the containers with a name, and tells the kubelet unless it grows. */
  void use(String container, long mebibytes, boolean grows) {
    MemoryUse before = uses.put(container, new MemoryUse(container, mebibytes << 20, grows));
    if (before == null || !before.grows()) {
      onMemoryChange.run();
    }
  }

  void powerOff() {
    connected.clear();
    runs.forEach(run -> run.current = false);
    runs.forEach(run -> exit(run, 255));
  }

  private void exit(Run run, int code) {
    if (run.finishedNanos == 0) {
      run.finishedNanos = timers.dateNanos();
      run.exitCode = code;
      timers.after(0, () -> onExit.accept(run.launch.pod().uid()));
    }
  }

  private Run find(String id) {
    return runs.stream().filter(run -> run.id.equals(id)).findFirst().orElseThrow();
  }

  private Stream<Run> of(String uid) {
    return runs.stream().filter(run -> run.launch.pod().uid().equals(uid));
  }

  @Override
  public void onExit(Consumer<String> listener) {
    onExit = listener;
  }

  @Override
  public void onMemoryChange(Runnable listener) {
    onMemoryChange = listener;
  }

  @Override
  public List<MemoryUse> memory(String uid) {
    measurements++;
    return of(uid)
        .filter(run -> run.finishedNanos == 0 && uses.containsKey(run.name()))
        .map(run -> uses.get(run.name()))
        .toList();
  }

  @Override
  public List<String> pods() {
    return runs.stream().map(run -> run.launch.pod().uid()).distinct().toList();
  }

  @Override
  public List<Instance> instances(String uid) {
    return of(uid)
        .map(run ->
            new Instance(
                run.id,
                run.name(),
                run.launch.attempt(),
                run.image(),
                "sha256:1",
                run.startedNanos,
                run.finishedNanos,
                run.exitCode,
                run.exitCode == 0 ? "Completed" : "Error",
                run.startedNanos == 0 ? "no such file" : "",
                run.current))
        .toList();
  }

  @Override
  public String connect(Tree pod, String range) {
    connected.add(pod.uid());
    return range.replace("0/24", "2");
  }

  @Override
  public void disconnect(String uid) {
    connected.remove(uid);
  }

  @Override
  public void removePod(String uid) {
    runs.removeAll(of(uid).toList());
  }

  @Override
  public String nameError(String image) {
    return image.startsWith("Invalid") ? "must be lowercase" : "";
  }

  @Override
  public boolean hasImage(String image) {
    return pulled.contains(image) || !image.matches("(remote|missing).*");
  }

  @Override
  public void pull(String image, List<String> logins, Consumer<Pulled> done) {
    log("pull " + image);
    this.logins = logins;
    timers.after(
        2 * Times.SECOND,
        () -> {
          boolean missing = image.startsWith("missing");
          if (!missing) {
            pulled.add(image);
          }
          done.accept(new Pulled(missing ? "not found" : "", 7));
        });
  }

  @Override
  public void start(Launch launch, Consumer<String> done) {
    var run = new Run();
    run.launch = launch;
    run.id = "c" + launches.size();
    launches.add(launch);
    log("start " + run.name());
    timers.after(
        Times.MILLISECOND,
        () -> {
          if (run.image().startsWith("uncreatable")) {
            done.accept("no space");
            return;
          }
          runs.add(run);
          if (run.image().startsWith("broken")) {
            exit(run, 128);
          } else {
            run.startedNanos = timers.dateNanos();
          }
          if (run.image().startsWith("exit")) {
            timers.after(run.tagNanos(), () -> exit(run, run.image().charAt(4) - '0'));
          }
          done.accept("");
        });
  }

  @Override
  public void stop(String id, long graceNanos) {
    Run run = find(id);
    log("stop %s in %s".formatted(run.name(), Math.round(graceNanos / 1e9)));
    long takesNanos = run.image().startsWith("slow") ? run.tagNanos() : 0;
    timers.after(
        Math.min(takesNanos, graceNanos), () -> exit(run, takesNanos > graceNanos ? 137 : 0));
  }

  @Override
  public void remove(String id) {
    runs.remove(find(id));
  }

  @Override
  public Optional<String> assumption(String id) {
    return Optional.ofNullable(assumptions.get(id));
  }

  @Override
  public void probe(String id, Tree handler, long timeoutNanos, BiConsumer<Health, String> done) {
    String script = handler.has("exec") ? handler.texts("exec.command").getFirst() : "n";
    int port = handler.count("httpGet.port") + handler.count("tcpSocket.port");
    probes.add(seconds.get() + (port == 0 ? "" : " port " + port));
    int call = calls.merge(id + script, 1, Integer::sum);
    Health health =
        switch (script.charAt(Math.min(call, script.length()) - 1)) {
          case 'y' -> Health.PASSED;
          case 'a' -> Health.ASSUMED;
          default -> Health.FAILED;
        };
    timers.after(
        Times.MILLISECOND, () -> done.accept(health, "within " + Times.duration(timeoutNanos)));
  }

  @Override
  public void writeFiles(String directory, SortedMap<String, String> files) {
    var texts = new TreeMap<String, String>();
    files.forEach((name, content) ->
        texts.put(name, new String(Base64.getDecoder().decode(content), StandardCharsets.UTF_8)));
    directories.put(directory.substring(directory.lastIndexOf('/') + 1), texts);
  }

  @Override
  public String mount(AttachableDisk disk) {
    return "/disks/" + disk.handle();
  }

  /** The image {@code user-NAME} has that user, and {@code user-} has none. */
  @Override
  public Optional<String> imageUser(String name) {
    return Optional.of(name)
        .filter(image -> image.startsWith("user-"))
        .map(image -> image.substring("user-".length()));
  }
}
