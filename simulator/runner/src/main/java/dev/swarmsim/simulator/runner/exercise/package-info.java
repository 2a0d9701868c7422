/**
 * Plays the section {@code exercise:} of a scenario, in the same way on a page and in a run. Start
 * at {@code ExercisePlay}. A student's only input is text for the terminal, so an answer is a list
 * of timed lines. {@code ExerciseRules} limits the faults among them. {@code StateGoals} judges the
 * goals that are not conditions, and {@code ExerciseMatch} detects an exercise that was edited in a
 * student's link.
 */
package dev.swarmsim.simulator.runner.exercise;
