/**
 * Injects faults into machines, processes, links, disks and clocks.
 *
 * <p>Start with {@link FaultRunner}, which maps each fault of a scenario to a method of an
 * injector, such as {@link PowerInjector} or {@link LinkInjector}. The method returns an {@link
 * dev.swarmsim.simulator.machine.Injection Injection} with the fault's effects. {@link
 * ActiveFaults} ends faults and reports those that had none.
 *
 * <p>Faults of containers and addresses are passed on to the software.
 */
package dev.swarmsim.simulator.machine.fault;
