/**
 * Lesson files: a swarm, and steps in which a learner guesses, acts and reads why.
 *
 * <p>{@link dev.swarmsim.simulator.lessons.LessonReader} turns a file into a {@link
 * dev.swarmsim.simulator.lessons.Lesson}, whose texts are beats that point at the drawing. {@link
 * dev.swarmsim.simulator.lessons.Course} orders the shipped ones. Nothing here runs a swarm: {@code
 * play} does that, {@code experiment} measures over many seeds, and {@code page} serves browsers.
 */
package dev.swarmsim.simulator.lessons;
