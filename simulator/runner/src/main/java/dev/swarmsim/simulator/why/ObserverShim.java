package dev.swarmsim.simulator.why;

import dev.swarmsim.simulator.run.Observer;

/**
 * Keeps a {@link Chronicle} assignable to {@link Observer} for programs that rely on it.
 *
 * @deprecated a chronicle is a {@code SwarmObserver}; pass it to {@code RunOptions.withChronicle}
 */
@Deprecated
interface ObserverShim extends Observer {}
