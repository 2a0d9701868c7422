package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The controllers of one controller manager. A new controller is one class and one row. */
public final class ControllerTable {
  /** The kinds that they watch. */
  public static final List<ApiKind> KINDS =
      Stream.of(ApiKind.values()).filter(kind -> kind != ApiKind.EVENT).toList();

  private ControllerTable() {}

  /** Creates those of a cluster that was not imported. */
  public static List<Controller> create(boolean cloud) {
    return create(cloud, _ -> false);
  }

  /**
   * Creates them without any memory.
   *
   * @param cloud whether a service of the type LoadBalancer gets an address
   * @param imported whether the object with a uid is from a real cluster, whose load is unknown
   */
  public static List<Controller> create(boolean cloud, Predicate<String> imported) {
    var controllers =
        new ArrayList<Controller>(
            List.of(
                new DeploymentController(),
                new ReplicaSetController(ApiKind.REPLICA_SET),
                new ReplicaSetController(ApiKind.REPLICATION_CONTROLLER),
                new DaemonSetController(),
                new StatefulSetController(),
                new JobController(),
                new CronJobController(),
                new NodeSetup(),
                new NodeMonitor(),
                new TaintEviction(),
                new PodCollector(PodCollector.MAX_FINISHED),
                new EndpointsController(),
                new EndpointSliceController(),
                new EndpointsMirror(),
                new GarbageCollector(),
                new NamespaceDefaults(),
                new NamespaceController(),
                new DefinitionCleanup(),
                new QuotaController(),
                new BudgetController(),
                new VolumeBinder(),
                new VolumeReclaimer(),
                new LocalProvisioner(),
                new VolumeProtection(),
                new VolumeExpander(),
                new AttachDetachController(),
                new AssumedAttacher(),
                new AutoscalerController(imported),
                new RoleAggregation(),
                new TokenController()));
    if (cloud) {
      controllers.add(new CloudBalancers());
    }
    return controllers;
  }
}
