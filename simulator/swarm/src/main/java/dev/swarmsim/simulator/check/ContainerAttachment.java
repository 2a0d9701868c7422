package dev.swarmsim.simulator.check;

import dev.swarmsim.simulator.engine.Container;
import java.util.List;
import java.util.function.Supplier;

/**
 * A container that has started or has been connected to a network.
 *
 * @param onNode supplies the containers of its machine that may share a port or an address with it
 * @param everywhere supplies those of all machines
 */
public record ContainerAttachment(
    long timeNanos,
    String node,
    Container container,
    Supplier<List<Container>> onNode,
    Supplier<List<Container>> everywhere) {}
