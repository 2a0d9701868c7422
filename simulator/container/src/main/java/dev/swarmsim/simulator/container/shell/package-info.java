/**
 * A small shell that computes a script's output, file changes and exit code as a function of time.
 *
 * <p>{@link ShellReader} parses a script, and {@link Shell} evaluates it up to a given time. No
 * real process runs and no call blocks.
 *
 * <p>It supports lists with {@code ;}, {@code &&}, {@code ||}, {@code !} and newlines, {@code
 * while}, {@code until}, {@code for}, {@code if}, groups, variables, {@code $((…))}, {@code $(…)},
 * pipes, output redirection, script files, and what {@link CommandDispatch} finds: {@link
 * Builtins}, network tools, and the {@link MachineProgram}s of its {@link SystemView}. Only {@code
 * sleep} and network tools take time.
 *
 * <p>A file, program or option is present, absent or unknown. A typed script stops at an unknown
 * one, and has that as its {@link Shell#gap}. {@link ProgramRule} says what any other script
 * assumes.
 *
 * <p>In the terminal, a {@link ShellLine} runs the same interpreter once, in step with virtual
 * time, on a {@link ShellMachine}, which adds its own programs.
 */
package dev.swarmsim.simulator.container.shell;
