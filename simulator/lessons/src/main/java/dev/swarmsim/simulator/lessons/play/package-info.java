/**
 * Plays a lesson on a simulated swarm.
 *
 * <p>{@link dev.swarmsim.simulator.lessons.play.LessonPlay} is the one player behind the terminal,
 * the live page and the offline page. It runs as events of the world, so replaying a session also
 * restores the learner's progress. Its {@code LessonActionRunner} produces {@link
 * dev.swarmsim.simulator.lessons.play.Evidence}, which the front ends display. {@code StopFinder},
 * {@code LearnerInput} (mistakes and going back) and {@code StepGrader} (results and score) only
 * observe, so they never change a run. {@link dev.swarmsim.simulator.lessons.play.LessonRehearsal}
 * plays every combination of choices, and its {@code DrawingCheck} compares each {@link
 * dev.swarmsim.simulator.lessons.play.LessonRemark} with the drawing.
 */
package dev.swarmsim.simulator.lessons.play;
