package dev.swarmsim.simulator.cluster;

import java.util.function.Predicate;

/**
 * A TCP port that visitors can use.
 *
 * @param workload the name under which its service or workload is drawn
 * @param isOpenOn whether a load balancer sends visitors to a node. It knows that a port in host
 *     mode is open only where the workload runs
 */
public record PublishedPort(int number, String workload, Predicate<String> isOpenOn) {}
