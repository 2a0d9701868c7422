/**
 * The controllers of kube-controller-manager.
 *
 * <p>{@link ControllerTable} lists them. Each is a function from the cache to a plan of requests;
 * {@code control} runs them.
 *
 * <ul>
 *   <li>Workloads: {@link ReplicaSetController}; {@link DeploymentController} with {@link
 *       RolloutSizes} and {@link DeploymentStatus}; {@link StatefulSetController} with {@link
 *       StatefulMember}; {@link DaemonSetController}, {@link JobController} and {@link
 *       CronJobController}, each with the classes that begin like it. They share {@link Ownership},
 *       {@link SlowStart}, {@link DeletionOrder}, {@link TemplateHistory}, {@link Dependents} and
 *       {@link Memories}.
 *   <li>Nodes: {@link NodeSetup}, {@link NodeMonitor}, {@link TaintEviction}, {@link PodCollector}.
 *   <li>Services: {@link EndpointsController}, {@link EndpointSliceController} and {@link
 *       EndpointsMirror} with {@link SliceWriter}, {@link CloudBalancers}.
 *   <li>Volumes: {@link VolumeBinder}, {@link VolumeReclaimer}, {@link LocalProvisioner}, {@link
 *       VolumeProtection}, {@link VolumeExpander}. {@link AttachDetachController} decides where a
 *       disk goes, and {@link AssumedAttacher} stands in for its driver.
 *   <li>Load: {@link AutoscalerController} with {@link MetricReading} and {@link ScalingHistory},
 *       and {@link PodUsage}.
 *   <li>Access: {@link RoleAggregation}, {@link TokenController}.
 *   <li>The rest: {@link GarbageCollector}, {@link NamespaceController}, {@link QuotaController},
 *       {@link BudgetController}, {@link NamespaceDefaults}. {@link LiveReads} confirms what their
 *       cache says.
 * </ul>
 */
package dev.swarmsim.kubernetes.controller;
