package dev.swarmsim.simulator.kube.kubeadm;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.Optional;

/**
 * The start of an API server in a static pod.
 *
 * <p>It opens its port once it has a connection to etcd, and exits if that takes 20 s. It forbids
 * every request until it has read its roles, which needs a quorum, and exits if that takes a
 * minute.
 */
record ApiServerStart(
    PlaneContainers containers,
    PlaneContainer container,
    PlaneHealth health,
    PlaneContainers.Machine machine,
    SimProcess process) {
  private static final long CONNECT_NANOS =
      20 * Times.SECOND - PlaneProgram.API_SERVER.startNanos();
  private static final long ROLES_NANOS = 60 * Times.SECOND;
  private static final long POLL_NANOS = Times.SECOND / 2;
  private static final int FATAL = 255;

  void begin() {
    connect(process.nowNanos() + CONNECT_NANOS);
  }

  private void connect(long deadlineNanos) {
    PlaneLaunch launch = container.launch();
    Optional<String> error = launch.etcdError().or(() -> health.etcdConnectionError(launch));
    if (error.isEmpty()) {
      machine.launch(process);
      machine.apiServer().orElseThrow().hasRoles(false);
      container.log().klog('I', "secure_serving.go:211", "Serving securely on [::]:6443");
      containers.changed();
      process.after(POLL_NANOS, () -> readRoles(process.nowNanos() + ROLES_NANOS));
    } else if (process.nowNanos() >= deadlineNanos) {
      fail(
          "instance.go:232",
          "Error creating leases: error creating storage factory: context deadline exceeded");
    } else {
      container
          .log()
          .klog(
              'W',
              "logging.go:55",
              "[core] grpc: addrConn.createTransport failed to connect to {Addr: \"%s\"}. Err: connection error: desc = %s"
                  .formatted(launch.etcdAddress(), TreeJson.of(error.get())));
      process.after(POLL_NANOS, () -> connect(deadlineNanos));
    }
  }

  private void readRoles(long deadlineNanos) {
    if (health.checkStore(container)) {
      machine.apiServer().orElseThrow().hasRoles(true);
      container
          .log()
          .klog(
              'I',
              "shared_informer.go:356",
              "\"Caches are synced\" controller=\"node_authorizer\"");
      containers.changed();
    } else if (process.nowNanos() >= deadlineNanos) {
      fail(
          "hooks.go:204",
          "PostStartHook \"start-service-ip-repair-controllers\" failed: unable to perform initial"
              + " IP and Port allocation check");
    } else {
      process.after(POLL_NANOS, () -> readRoles(deadlineNanos));
    }
  }

  private void fail(String source, String error) {
    container.log().klog('F', source, error);
    containers.exit(container, FATAL, error);
  }
}
