package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.apiserver.WatchCache;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.SimAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One command's connection to an API server. Like the user's own computer, it is outside the
 * simulated network: no partition separates it from a machine, but a firewall does.
 */
final class ApiConnection {
  private static final long LATENCY_NANOS = Times.MILLISECOND / 5;
  private static final long HANDSHAKE_NANOS = 10 * Times.SECOND;
  private static final long DIAL_NANOS = 30 * Times.SECOND;
  private static final String UNABLE = "Unable to connect to the server: ";

  /** The server's side of a request. */
  interface Exchange<T> {
    void serve(ApiEndpoint process, ApiServer server, CompletableFuture<T> response);
  }

  private final Infrastructure infrastructure;
  private final SimAddress address;
  private final Supplier<Optional<ApiEndpoint>> servers;
  private final long timeoutNanos;
  private final Optional<ServerChoice> choice;
  private final Set<Runnable> cancellations = new LinkedHashSet<>();
  private boolean closed;

  /** The writes and commands that have reached a server, without those that it has rejected. */
  private int possibleEffects;

  private ApiUser identity = ApiUser.ADMIN;

  /** Creates a connection whose requests have a timeout, or none for 0. */
  ApiConnection(
      Infrastructure infrastructure,
      String node,
      Supplier<Optional<ApiEndpoint>> servers,
      long timeoutNanos,
      Optional<ServerChoice> choice) {
    this.choice = choice;
    this.infrastructure = infrastructure;
    this.address = new SimAddress(node, ApiEndpoint.PORT);
    this.servers = servers;
    this.timeoutNanos = timeoutNanos;
  }

  static KubectlException refused(String address) {
    return KubectlException.fatal(
        "The connection to the server "
            + address
            + " was refused - did you specify the right host or port?",
        1);
  }

  static String url(String node) {
    return "https://" + node + ":" + ApiEndpoint.PORT;
  }

  /** Returns the date on the user's clock, which is never skewed. */
  long dateNanos() {
    return VirtualClock.EPOCH.getEpochSecond() * Times.SECOND + infrastructure.nowNanos();
  }

  /** Ends all requests and watches. Their results never complete. */
  void close() {
    closed = true;
    List.copyOf(cancellations).forEach(Runnable::run);
  }

  CompletableFuture<Void> sleep(long nanos) {
    var slept = new CompletableFuture<Void>();
    infrastructure
        .queue()
        .after(
            nanos,
            () -> {
              if (!closed) {
                slept.complete(null);
              }
            });
    return slept;
  }

  /** Fails a future after a time; never for 0. */
  <T> CompletableFuture<T> within(long nanos, CompletableFuture<T> future, KubectlException error) {
    if (nanos > 0) {
      EventQueue.Scheduled timer =
          infrastructure.queue().after(nanos, () -> future.completeExceptionally(error));
      atEnd(future, timer::cancel);
    }
    return future;
  }

  static void atEnd(CompletableFuture<?> future, Runnable action) {
    var _ = future.whenComplete((_, _) -> action.run());
  }

  List<CustomType> customTypes() {
    return servers.get().map(ApiEndpoint::customTypes).orElse(List.of());
  }

  /** Impersonates a user in all later requests. */
  void actAs(ApiUser user) {
    identity = user;
  }

  ApiUser identity() {
    return identity;
  }

  /** Throws an {@link ApiError} unless the user has a permission. */
  void require(ApiServer server, Access access) {
    if (lacksRoles()) {
      throw Authorizer.withoutRoles(ApiUser.ADMIN.user(), access);
    }
    new Authorizer(server.cache().objects()).require(identity, access);
  }

  /** Returns whether the server knows no permission of the administrator. */
  boolean lacksRoles() {
    return servers.get().filter(ApiEndpoint::forbidsAdmin).isPresent()
        && choice.filter(ServerChoice::isSuperAdmin).isEmpty();
  }

  /** Returns the URL of its server, or throws if a line has none. */
  String url(UserConfig config, KubectlLine line) {
    return choice.map(own -> "https://" + own.address()).orElseGet(() -> url(config.server(line)));
  }

  private static Access access(ApiServer server, ApiRequest request, boolean watch) {
    return Access.of(
        request,
        request.kind() == ApiKind.CUSTOM
            ? CustomType.of(request, server.cache().objects()).resource()
            : request.kind().resource(),
        watch);
  }

  /** Records that a server has received something that may have an effect. */
  void countEffect() {
    possibleEffects++;
  }

  boolean mayHaveHadEffect() {
    return possibleEffects > 0;
  }

  CompletableFuture<ApiResult> send(ApiRequest request) {
    return call((_, server, response) -> {
      if (!request.isRead()) {
        countEffect();
        var _ = response.thenAccept(result -> possibleEffects -= result.code() / 100 == 4 ? 1 : 0);
      }
      if (lacksRoles()) {
        response.complete(
            Authorizer.withoutRoles(ApiUser.ADMIN.user(), access(server, request, false)).result());
      } else if (identity.isAdmin()) {
        server.handle(request, response::complete);
      } else {
        server.withRoles(
            response::complete,
            () -> {
              require(server, access(server, request, false));
              server.handle(identity.sending(request), response::complete);
            });
      }
    });
  }

  /** Runs an exchange on the server, and delivers its result as an event of its own. */
  <T> CompletableFuture<T> call(Exchange<T> exchange) {
    if (closed) {
      return new CompletableFuture<>();
    }
    var response = new CompletableFuture<T>();
    var delivered = new CompletableFuture<T>();
    Runnable cancel = () -> response.cancel(false);
    cancellations.add(cancel);
    atEnd(
        response,
        () -> {
          cancellations.remove(cancel);
          atEnd(
              sleep(LATENCY_NANOS),
              () -> {
                var _ =
                    response.handle((result, failure) ->
                        failure == null
                            ? delivered.complete(result)
                            : delivered.completeExceptionally(failure));
              });
        });
    atEnd(delivered, cancel);
    dial(exchange, response, timeoutNanos > 0 ? Math.min(timeoutNanos, DIAL_NANOS) : DIAL_NANOS);
    return delivered;
  }

  /** Connects, and tries again each second while the packets are dropped. */
  private <T> void dial(Exchange<T> exchange, CompletableFuture<T> response, long leftNanos) {
    if (response.isDone()) {
      return;
    } else if (leftNanos <= 0) {
      response.completeExceptionally(
          KubectlException.fatal(UNABLE + "dial tcp " + address + ": i/o timeout", 1));
    } else if (infrastructure.network().drops(PacketFilters.OUTSIDE, address, true)) {
      long pauseNanos = Math.min(Times.SECOND, leftNanos);
      atEnd(sleep(pauseNanos), () -> dial(exchange, response, leftNanos - pauseNanos));
    } else {
      servers
          .get()
          .ifPresentOrElse(
              process -> connect(process, exchange, response),
              () ->
                  response.completeExceptionally(
                      refused(choice.map(ServerChoice::address).orElse(address.toString()))));
    }
  }

  private <T> void connect(
      ApiEndpoint process, Exchange<T> exchange, CompletableFuture<T> response) {
    atEnd(
        within(
            timeoutNanos,
            response,
            KubectlException.fatal(
                UNABLE
                    + "net/http: request canceled (Client.Timeout exceeded while awaiting headers)",
                1)),
        process.onExit(() ->
            response.completeExceptionally(KubectlException.fatal(UNABLE + "unexpected EOF", 1))));
    // A paused process accepts no connection.
    EventQueue.Scheduled handshake =
        infrastructure
            .queue()
            .after(
                HANDSHAKE_NANOS,
                () ->
                    response.completeExceptionally(
                        KubectlException.fatal(UNABLE + "net/http: TLS handshake timeout", 1)));
    process.serve(server -> {
      handshake.cancel();
      process
          .certificateError()
          .ifPresent(
              error -> response.completeExceptionally(KubectlException.fatal(UNABLE + error, 1)));
      try {
        if (!response.isDone()) {
          exchange.serve(process, server, response);
        }
      } catch (ApiError rejected) {
        response.completeExceptionally(new KubectlException(rejected.result()));
      }
    });
  }

  /**
   * Watches one object in the server's cache until a test passes. A broken watch is opened again
   * each second.
   *
   * @param test receives each version, and an empty tree if the object is gone; it may throw
   * @return a future that the caller may also fail, to end the watch
   */
  CompletableFuture<Void> watch(ApiKind kind, Tree object, Predicate<Tree> test) {
    var passed = new CompletableFuture<Void>();
    watch(
        KubectlRun.about(object, ApiRequest.get(kind, object.namespace(), object.name()))
            .with("resourceVersion", "0"),
        test,
        passed);
    return passed;
  }

  private void watch(ApiRequest request, Predicate<Tree> test, CompletableFuture<Void> passed) {
    CompletableFuture<Boolean> attempt =
        call((_, server, response) -> {
          require(server, access(server, request, true));
          server.whenRecent(
              request,
              _ -> response.complete(false),
              () -> subscribe(server.watchCache(), request, test, response));
        });
    atEnd(passed, () -> attempt.cancel(false));
    var _ =
        attempt.whenComplete((met, failure) -> {
          if (failure != null && !(failure instanceof KubectlException error && error.isFatal())) {
            passed.completeExceptionally(failure);
          } else if (failure == null && met) {
            passed.complete(null);
          } else {
            atEnd(
                sleep(Times.SECOND),
                () -> {
                  if (!passed.isDone()) {
                    watch(request, test, passed);
                  }
                });
          }
        });
  }

  /**
   * Passes on each change after the request's {@code resourceVersion}. As in kubectl, a watch that
   * the server ends or that reaches the request's timeout is no error, and is not opened again.
   */
  CompletableFuture<Void> follow(ApiRequest list, Consumer<Tree> changed) {
    var opened = new CompletableFuture<Void>();
    return this.<Void>call(
            (_, server, response) -> {
              require(server, access(server, list, true));
              opened.complete(null);
              Runnable end =
                  server
                      .watchCache()
                      .watch(
                          ObjectFilter.of(list),
                          list.numberOption("resourceVersion"),
                          subscriber(changed, response));
              atEnd(response, () -> infrastructure.queue().after(0, end));
            })
        .exceptionally(failure -> {
          KubectlException error = KubectlException.of(failure);
          if (!opened.isDone() || !error.isFatal()) {
            throw error;
          }
          return null;
        });
  }

  private static WatchCache.Subscriber subscriber(
      Consumer<Tree> changed, CompletableFuture<Void> response) {
    return new WatchCache.Subscriber() {
      @Override
      public void event(WatchEvent event) {
        try {
          if (!response.isDone()) {
            changed.accept(event.object());
          }
        } catch (KubectlException failed) {
          response.completeExceptionally(failed);
        }
      }

      @Override
      public void expired() {
        response.complete(null);
      }
    };
  }

  private void subscribe(
      WatchCache cache,
      ApiRequest request,
      Predicate<Tree> test,
      CompletableFuture<Boolean> response) {
    Consumer<Tree> check =
        version -> {
          try {
            if (!response.isDone() && test.test(version)) {
              response.complete(true);
            }
          } catch (KubectlException failed) {
            response.completeExceptionally(failed);
          }
        };
    check.accept(cache.objects().find(request.kind(), request.key()).orElse(Tree.EMPTY));
    Runnable end =
        cache.watch(
            ObjectFilter.of(request),
            cache.revision(),
            new WatchCache.Subscriber() {
              @Override
              public void event(WatchEvent event) {
                check.accept(event.type() == WatchEvent.Type.DELETED ? Tree.EMPTY : event.object());
              }

              @Override
              public void expired() {
                response.complete(false);
              }
            });
    // The cache may be iterating over its watches when the response completes.
    atEnd(response, () -> infrastructure.queue().after(0, end));
  }
}
