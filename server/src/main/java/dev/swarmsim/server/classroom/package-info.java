/**
 * A class: one live swarm for each student, all in one process.
 *
 * <p>Start at {@code ClassroomServer}. It opens a port for {@code StudentRoutes} and a loopback
 * port for {@code TeacherRoutes}. Both use the {@code Classroom}, which owns the {@code Seat}s. A
 * seat owns one {@code SeatSwarm} at a time, made from a {@code StartingPoint}. {@code SeatLimits}
 * rejects what is known to be too large; {@code SeatWatchdog} stops a swarm that is too costly
 * anyway.
 *
 * <p>Seats have no Engine ports, no recordings and no access to the host's files. Internal: not a
 * supported API.
 */
package dev.swarmsim.server.classroom;
