/**
 * Lessons in a terminal of 80 by 24 characters. {@link
 * dev.swarmsim.cli.learn.lesson.TerminalLesson} turns typed lines into moves, which a {@code
 * Sitting} keeps. {@code Screen} formats what is shown, and {@link
 * dev.swarmsim.cli.learn.lesson.Pager} waits before anything scrolls away.
 */
package dev.swarmsim.cli.learn.lesson;
