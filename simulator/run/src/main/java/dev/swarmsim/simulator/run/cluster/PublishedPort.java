package dev.swarmsim.simulator.run.cluster;

import java.util.function.Predicate;

/**
 * A TCP port that visitors can use.
 *
 * @param workload the name under which its service or workload is drawn
 * @param isOpenOn whether a load balancer sends visitors to a node. A port in host mode is open
 *     only on the nodes that run the workload
 */
public record PublishedPort(int number, String workload, Predicate<String> isOpenOn) {}
