package dev.swarmsim.server.api;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.dockerd.ServiceBackend;
import dev.swarmsim.simulator.engine.dockerd.ServiceFilter;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code /services}. */
final class ServiceOperations {

  private ServiceOperations() {}

  static void addTo(Routes routes) {
    routes
        .add("GET", "/services", ServiceOperations::list)
        .add("POST", "/services/create", ServiceOperations::create)
        .add("POST", "/services/{}/update", ServiceOperations::update)
        .add("GET", "/services/{}", ServiceOperations::inspect)
        .add("DELETE", "/services/{}", ServiceOperations::remove);
  }

  private static CompletableFuture<HttpResponse> list(EngineCall call) {
    var filter = new ServiceFilter(call.filters());
    boolean counted = call.request().flag("status");
    return call.await(daemon -> daemon.services().list(filter))
        .thenApply(all -> Responses.ok(all.stream().map(one -> json(one, counted)).toList()));
  }

  private static Map<String, Object> json(ServiceBackend.Listed listed, boolean counted) {
    return counted
        ? ServiceJson.of(listed.service(), listed.count())
        : ServiceJson.of(listed.service());
  }

  private static CompletableFuture<HttpResponse> create(EngineCall call) {
    ServiceSpec spec = ServiceJson.readRequest(call.body());
    return call.await(daemon ->
            daemon
                .services()
                .named(call.login().attachTo(spec, spec))
                .thenCompose(daemon.networks()::resolve)
                .thenCompose(daemon.services()::create))
        .thenApply(service -> Responses.created(service.getId()));
  }

  private static CompletableFuture<HttpResponse> update(EngineCall call) {
    long version = call.objectVersion("service");
    boolean rollback = call.request().parameter("rollback").filter("previous"::equals).isPresent();
    ServiceSpec spec = ServiceJson.readRequest(call.body());
    return call.await(
            daemon -> {
              ServiceBackend services = daemon.services();
              return services
                  .find(call.argument())
                  .thenCombine(daemon.networks().resolve(spec), Update::new)
                  .thenCompose(update ->
                      services.update(
                          update.service(),
                          version,
                          call.login().attachTo(update.spec(), update.service().getSpec()),
                          rollback));
            })
        .thenApply(_ -> Responses.ok(Collections.singletonMap("Warnings", null)));
  }

  /** A service and its new spec. */
  private record Update(Service service, ServiceSpec spec) {}

  private static CompletableFuture<HttpResponse> inspect(EngineCall call) {
    boolean defaults = call.request().flag("insertDefaults");
    return call.await(daemon -> daemon.services().find(call.argument()))
        .thenApply(service ->
            Responses.ok(defaults ? ServiceJson.withDefaults(service) : ServiceJson.of(service)));
  }

  private static CompletableFuture<HttpResponse> remove(EngineCall call) {
    return call.await(daemon -> daemon.services().remove(call.argument()))
        .thenApply(_ -> Responses.done());
  }
}
