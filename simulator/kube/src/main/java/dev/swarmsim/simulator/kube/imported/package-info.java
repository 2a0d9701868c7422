/**
 * Reads a real Kubernetes cluster into a cluster file. Start at {@link
 * dev.swarmsim.simulator.kube.imported.ClusterFile}.
 *
 * <ul>
 *   <li>Reading: {@code KubectlOutput} splits text into documents, {@code SharedTrees} parses JSON,
 *       {@code ClusterCollector} makes a {@code ClusterCapture} of the {@code ImportedKinds}, and
 *       {@code PrivateValues} hides values. {@code SavedKinds}, {@code SavedCoverage} and {@code
 *       DamagedValues} interpret dumps, and {@code LastManifest} managed fields.
 *   <li>{@code CustomCollector} reduces custom resources to {@code CustomResources}: each {@code
 *       CustomDefinition} to its defaults, and each {@code CustomObject} to hashes of its {@code
 *       CustomFields} with each {@code ServiceReference} and its {@code DerivedSecret}.
 *   <li>The file has only what was read. {@code ClusterMachines}, {@code StartingObjects}, {@code
 *       AssumedObjects}, {@code ObservedPrograms} and {@code ForeignParts} derive the rest whenever
 *       it is opened. {@code StartingStore} is what etcd then holds.
 *   <li>For advice, {@code StandIns} adds an {@code AssumedOperator} and {@code GrowingGroups}, and
 *       {@code NodeSurroundings} reduces a large cluster.
 *   <li>{@code ManifestSet} reads manifests instead, and {@code CustomWorkloads} says which of
 *       their custom resources matter. {@code DefaultCluster} has the {@code RequestedNodes} for
 *       them.
 * </ul>
 *
 * <p>It neither runs kubectl nor starts the copy.
 */
package dev.swarmsim.simulator.kube.imported;
