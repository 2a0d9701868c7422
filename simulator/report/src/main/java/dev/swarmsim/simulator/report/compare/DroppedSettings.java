package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lists the settings of a service that {@link ServiceManifest} does not translate. A setting that
 * has Docker's default is not listed, because the twin has the defaults of Kubernetes on purpose.
 */
final class DroppedSettings {
  private final List<String> dropped = new ArrayList<>();

  private DroppedSettings() {}

  static List<String> of(ServiceSpec spec) {
    var settings = new DroppedSettings();
    settings.data(spec.getTask().getContainer());
    settings.network(spec);
    settings.process(spec.getTask().getContainer());
    settings.task(spec);
    settings.updates(spec);
    return settings.dropped;
  }

  private void add(boolean present, String what) {
    if (present) {
      dropped.add(what);
    }
  }

  private void data(ContainerSpec container) {
    add(container.getMountsCount() > 0, "mounts");
    add(container.getSecretsCount() + container.getConfigsCount() > 0, "secrets and configs");
    // With a tag, the digest is usually the one that docker has looked up for it.
    add(container.getImage().matches("(.*/)?[^:/]*@.*"), "the digest of the image");
    add(!container.getRegistryAuth().isEmpty(), "the login to the registry");
    add(
        container.getEnvList().stream().anyMatch(one -> !one.contains("=")),
        "variables that have no value");
    add(
        container.getEnvList().stream().anyMatch(one -> one.contains("{{")),
        "the expansion of templates in variables");
  }

  private void network(ServiceSpec spec) {
    ContainerSpec container = spec.getTask().getContainer();
    List<PortConfig> ports = spec.getEndpoint().getPortsList();
    add(spec.getTask().getNetworksCount() + spec.getUnusedNetworksCount() > 0, "networks");
    add(spec.getEndpoint().getMode() == EndpointSpec.Mode.DNSRR, "DNS round robin");
    add(ports.stream().anyMatch(port -> !port.getName().isEmpty()), "the names of ports");
    add(
        ports.stream()
            .anyMatch(port ->
                port.getPublishMode() == PortConfig.PublishMode.HOST
                    && port.getPublishedPort() == 0),
        "random ports in host mode");
    add(!container.getHostname().isEmpty(), "the host name");
    add(container.getHostsCount() > 0, "extra hosts");
    add(container.getDns().getSerializedSize() > 0, "DNS settings");
  }

  private void process(ContainerSpec container) {
    add(!container.getUser().isEmpty() || container.getGroupsCount() > 0, "the user and groups");
    add(container.getPrivileges().getSerializedSize() > 0, "security options");
    add(container.getCapabilityAddCount() + container.getCapabilityDropCount() > 0, "capabilities");
    add(container.getReadOnly(), "the read-only root");
    add(container.getInit(), "the init process");
    add(container.getTty() || container.getOpenStdin(), "the terminal and standard input");
    add(!container.getStopSignal().isEmpty(), "the stop signal");
    add(!List.of("", "default").contains(container.getIsolation()), "the isolation");
    add(container.getSysctlsCount() > 0, "sysctls");
    add(container.getUlimitsCount() > 0, "ulimits");
    add(container.getOomScoreAdj() != 0, "the OOM score");
    HealthCheck check = container.getHealthCheck();
    if (check.getTestCount() < 2) {
      add(
          check.toBuilder().clearTest().build().getSerializedSize() > 0,
          "the timing of the image's health check");
    } else {
      add(check.getStartInterval() > 0, "the start interval of the health check");
    }
  }

  private void task(ServiceSpec spec) {
    TaskSpec task = spec.getTask();
    RestartPolicy restart = task.getRestart();
    add(
        Stream.of(spec.getAnnotations().getLabelsMap(), task.getContainer().getLabelsMap())
            .map(Map::keySet)
            .flatMap(keys -> keys.stream())
            .anyMatch(key -> !key.startsWith("com.docker.stack.")),
        "labels");
    add(task.getLogDriver().getSerializedSize() > 0, "the log driver");
    add(
        task.getReservations().getGenericCount() + task.getLimits().getGenericCount() > 0,
        "generic resources");
    add(
        task.getLimits().getPids() + task.getReservations().getPids() > 0,
        "the limit of processes");
    add(
        task.getPlacement().getPlatformsCount() > 0,
        "the choice of nodes by the image's platforms");
    // A job of Kubernetes repeats a failed pod, and Swarm never restarts a job's completed task.
    RestartPolicy.Condition condition = Defaults.restartCondition(task);
    add(
        (spec.hasReplicatedJob()
                ? condition == RestartPolicy.Condition.NONE
                : condition != RestartPolicy.Condition.ANY)
            || restart.getMaxAttempts() > 0
            || restart.getWindow() > 0
            || Defaults.restartDelayNanos(task) != Defaults.RESTART_DELAY_NANOS,
        "the restart policy");
  }

  private void updates(ServiceSpec spec) {
    UpdateConfig update = Defaults.update(spec);
    add(
        update.getFailureAction() == UpdateConfig.FailureAction.ROLLBACK,
        "the rollback after a failed update");
    add(
        update.getFailureAction() == UpdateConfig.FailureAction.CONTINUE,
        "the continuation of a failed update");
    add(
        Defaults.monitorNanos(update) != Defaults.UPDATE_MONITOR_NANOS
            || update.getMaxFailureRatio() > 0,
        "the monitoring of updates");
    UpdateConfig rollback = Defaults.rollback(spec);
    add(
        !rollback.toBuilder()
            .setMonitor(Defaults.monitorNanos(rollback))
            .build()
            .equals(Defaults.UPDATE),
        "the settings for rollbacks");
  }
}
