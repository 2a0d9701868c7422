package dev.swarmsim.simulator.lessons.play;

/**
 * A difference between a lesson's file and what the simulation did.
 *
 * @param line the line of the step or action, from 1
 */
public record LessonProblem(int line, String message) {}
