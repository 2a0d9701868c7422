/**
 * What Kubernetes provides, for the judge. Start at {@code KubeObservations}. {@code PodLevels}
 * reads the replicas, {@code KubeRoutes} the services and ingresses, and {@code KubeDeletions} the
 * data and the deletions that hang. {@code PodReplacements} tries whether new pods work, and {@code
 * NextPlaces} computes whether they have a node. {@code KubeData} describes their mounts. {@code
 * StrayEnds} judges each {@code ServiceEnd}. For a plan, {@code RouteWatch} times the gaps of
 * services, and a {@code CustomRoute} names further ones.
 */
package dev.swarmsim.simulator.advice.kube.harm;
