/**
 * The control API: validates and executes operations on swarm objects, with Docker's error codes
 * and messages.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.control.ControlApi}. Each object kind has a {@code
 * Control} class, and the {@code Rules} classes validate specs. {@code Candidates} narrows a list.
 * Specs are stored as the client sent them; {@link dev.swarmsim.scheduler.Defaults} supplies the
 * unset values. This package handles no HTTP or JSON. Source: SwarmKit, {@code manager/controlapi},
 * and the responses of a real swarm.
 */
package dev.swarmsim.scheduler.control;
