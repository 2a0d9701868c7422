/**
 * A class: one live swarm for each student, all in one process.
 *
 * <p>Start at {@code ClassroomServer}. It opens a port for {@code StudentRoutes} and a loopback
 * port for {@code TeacherRoutes}. Both use the {@code Classroom}, which owns the {@code Seat}s. A
 * seat owns one {@code SeatSwarm} at a time, made from a {@code StartingPoint}. {@code SeatLimits}
 * rejects what is known to be too large; {@code SeatWatchdog} stops a swarm that is too costly
 * anyway.
 *
 * <p>A seat's {@code LessonGate} reports guesses to the class's {@code Guesses}, and holds them
 * back until the teacher reveals their question. If the class has a {@code ClassStore}, all of this
 * is written there as it changes, and a {@code StoredSwarm} keeps each swarm's journals.
 *
 * <p>Seats have no Engine ports and no access to the host's files.
 */
package dev.swarmsim.server.classroom;
