package dev.swarmsim.sweep;

import dev.swarmsim.server.BrowserGuard;
import dev.swarmsim.server.EndpointName;
import dev.swarmsim.server.ServedWorld;
import dev.swarmsim.server.api.ArchiveUploads;
import dev.swarmsim.server.client.ApiDialect;
import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.client.ClientNetwork;
import dev.swarmsim.server.client.QuorumOutage;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.server.kube.KubeApiObserver;
import dev.swarmsim.server.kube.KubeCredentials;
import dev.swarmsim.server.kube.KubeDialect;
import dev.swarmsim.server.kube.Kubeconfig;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.observed.ApiObserver;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.swarm.EngineDialect;
import dev.swarmsim.server.swarm.SwarmApiObserver;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The fresh cluster of one run, with its journal. It runs in lockstep: time passes for requests,
 * and when the run advances it.
 */
final class SweptCluster implements AutoCloseable {
  private static final long MAX_JOURNAL_BYTES = 64L << 20;

  private final Path directory;
  private final SessionJournal journal;
  private final SessionWorld world;
  private final boolean speaksKubernetes;
  private final ApiDialect dialect;
  private final ApiObserver observer;
  private final ClientNetwork network;
  private final HttpServer server;
  private volatile UnaryOperator<HttpRequest> credentials = UnaryOperator.identity();

  /**
   * @param directory receives the journal, and in {@code tmp} what is deleted at the end
   * @param files receives the files that the scenario's steps read
   */
  SweptCluster(ScenarioSpec scenario, Build build, Path directory, Map<String, String> files)
      throws IOException {
    this.directory = directory;
    this.speaksKubernetes = scenario.orchestrator().has(Capability.KUBERNETES_API);
    long nowNanos = Duration.between(VirtualClock.EPOCH, Instant.now()).toNanos();
    var header =
        SessionHeader.of(
            scenario, scenario.seed(), nowNanos, 0, /* steps= */ false, /* cloud= */ true, build);
    this.journal =
        SessionJournal.withoutSecrets(
            directory.resolve("session.jsonl"), header, MAX_JOURNAL_BYTES);
    try {
      this.world =
          ServedWorld.open(
              header,
              scenario,
              RunOptions.DEFAULT,
              ScenarioRunner.reader(),
              journal,
              /* drawn= */ false);
    } catch (RuntimeException invalid) {
      journal.close();
      throw invalid;
    }
    world
        .cluster()
        .watchedBy(
            new Observer() {
              @Override
              public void fileRead(String path, String text) {
                files.put(path.replaceFirst("^\\./", ""), text);
              }
            });
    this.dialect = speaksKubernetes ? new KubeDialect() : new EngineDialect();
    this.observer =
        speaksKubernetes
            ? new KubeApiObserver(world.cluster())
            : new SwarmApiObserver(world.cluster());
    this.network =
        new ClientNetwork(
            new QuorumOutage(live(), world.endpoint(EndpointName.CONTROL)),
            scenario.cluster().managers().count());
    this.server = new HttpServer(Limits.DEFAULT, new ArchiveUploads());
    ServedWorld.start(world, /* lockstep= */ true, System.nanoTime());
  }

  SessionJournal journal() {
    return journal;
  }

  LiveWorld live() {
    return world.live();
  }

  ApiDialect dialect() {
    return dialect;
  }

  ApiObserver observer() {
    return observer;
  }

  ClientNetwork network() {
    return network;
  }

  /** Runs a task on the world's thread, and waits for it. */
  <T> T ask(Function<WorldStage, T> task) {
    return live().enter(task).join();
  }

  void run(Consumer<WorldStage> task) {
    var _ =
        ask(stage -> {
          task.accept(stage);
          return true;
        });
  }

  /** Opens a port for one start of the program. */
  Program.Address listen(HttpHandler handler) throws IOException {
    var anyPort = new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0);
    Path temporary = Files.createDirectories(directory.resolve("tmp")).toAbsolutePath();
    if (!speaksKubernetes) {
      int port = server.open(anyPort, new BrowserGuard(handler, false)).address().getPort();
      return new Program.Address(
          Optional.of("tcp://127.0.0.1:" + port), Optional.empty(), temporary);
    }
    int port =
        server
            .openWithOptionalTls(anyPort, BrowserGuard.forBothSchemes(handler))
            .address()
            .getPort();
    Path file = Files.createTempFile(temporary, "kubeconfig", "");
    Kubeconfig.write(file, new TreeMap<>(Map.of("swarmsim", "http://127.0.0.1:" + port)));
    return new Program.Address(Optional.empty(), Optional.of(file), temporary);
  }

  /** Makes a service account the user of the program's requests. */
  void actAs(String account) {
    Optional<UnaryOperator<HttpRequest>> found =
        ask(stage -> KubeCredentials.ofAccount(stage, account));
    if (found.isEmpty()) {
      throw new SweepException(
          "there is no service account \"%s\"; create it and its roles with steps at 0s, and name it as NAMESPACE/NAME"
              .formatted(account));
    }
    credentials = found.get();
  }

  /** Sends a request of the program without a fault. */
  CompletableFuture<HttpResponse> send(WorldStage stage, HttpRequest request) {
    return send(stage, request, Optional.empty(), ClientNetwork.Listener.NONE);
  }

  CompletableFuture<HttpResponse> send(
      WorldStage stage,
      HttpRequest request,
      Optional<ClientFault> fault,
      ClientNetwork.Listener listener) {
    HttpHandler node = manager(stage, fault.equals(Optional.of(ClientFault.LOSE_QUORUM)));
    return network.send(credentials.apply(request), node, dialect, fault, listener);
  }

  /** Lets the lease of a stopped program expire early. Returns whether it has a holder. */
  boolean expire(ObjectName lease) {
    Optional<HttpRequest> expiry = ask(_ -> observer.expiryOf(lease));
    // If this write fails, the program waits for the whole duration.
    expiry.ifPresent(
        request -> live().enterAsync(stage -> manager(stage, false).handle(request)).join());
    return expiry.isPresent();
  }

  /**
   * Chooses a manager as a load balancer would: the first that runs, if possible one that reaches
   * the leader.
   *
   * @param leading whether it should be the leader. A swarm's client is not moved for that, since
   *     each Engine has its own volumes and containers
   */
  private HttpHandler manager(WorldStage stage, boolean leading) {
    Optional<String> leader = stage.facts().leader();
    List<String> running =
        stage.names().stream()
            .filter(node ->
                stage.view().member(node).isPresent() && stage.cluster().acceptsCommands(node))
            .toList();
    String node =
        running.stream()
            .filter(one ->
                leader
                    .filter(other ->
                        one.equals(other)
                            || (!(leading && speaksKubernetes)
                                && stage.view().connected(one, other)))
                    .isPresent())
            .findFirst()
            .orElse((running.isEmpty() ? stage.names() : running).getFirst());
    return speaksKubernetes
        ? new KubeCredentials(world.endpoint(EndpointName.api(node)))
        : world.endpoint(EndpointName.engine(node));
  }

  /** Starts a step of the scenario through the journal. */
  void startStep(int index) {
    var _ =
        world
            .endpoint(EndpointName.CONTROL)
            .handle(
                new HttpRequest(
                    "POST",
                    "/play",
                    Map.of("step", List.of(Integer.toString(index + 1))),
                    Map.of(),
                    ""))
            .join();
  }

  @Override
  public void close() throws IOException {
    server.close();
    ServedWorld.end(world).exceptionally(_ -> false).join();
    live().close();
    journal.close();
    delete(directory.resolve("tmp"));
  }

  /** Deletes a directory as far as possible: the program may have made its files read-only. */
  static void delete(Path path) {
    try {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        try (var entries = Files.newDirectoryStream(path)) {
          entries.forEach(SweptCluster::delete);
        }
      }
      Files.delete(path);
    } catch (IOException | DirectoryIteratorException undeletable) {
      // It stays in the directory for journals.
    }
  }
}
