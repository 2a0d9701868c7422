/**
 * What dockerd 20.10 and runc 1.1 check when a container is created and started, with their texts.
 * Standalone containers and tasks get the same checks, on their {@link
 * dev.swarmsim.simulator.engine.json.ContainerSettings}.
 *
 * <p>Start at {@link CreateChecks}, whose errors reject a task, and {@link StartChecks}, whose
 * errors fail it. They list the checks in Docker's order, and call a class for each topic: {@link
 * MountChecks}, {@link ResourceChecks}, {@link LogDrivers}, {@link KernelChecks} and {@link
 * ImageChecks}.
 *
 * <p>What only a real host or an unknown image could decide is assumed to succeed. Settings that
 * name networks, volumes or other containers are checked where those are looked up.
 */
package dev.swarmsim.simulator.container.settings;
