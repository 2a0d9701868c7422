/**
 * Loads compose files and converts them to swarm objects, as docker 28.2 does (docker/cli, {@code
 * cli/compose}).
 *
 * <p>Start at {@link dev.swarmsim.simulator.docker.stackfile.ComposeLoader}. It parses each file
 * ({@code ComposeYaml}), substitutes variables ({@code Interpolation}), validates it ({@code
 * Properties}, {@code SchemaCheck}, {@code FormatVersion}), expands short forms ({@code Canonical},
 * {@code Definitions}, {@code ZeroValues}) and merges the files ({@code Merge}). {@link
 * dev.swarmsim.simulator.docker.stackfile.StackConverter} builds the specs. Errors have docker's
 * message and the position in the file.
 *
 * <p>{@link dev.swarmsim.simulator.docker.stackfile.ProjectLoader} reads the same syntax for {@code
 * docker compose}, which has other keys ({@code ProjectKeys}) and rules for variables ({@code
 * ProjectVariables}). {@code ProjectConverter} builds the arguments of docker commands.
 *
 * <p>Docker's surprises are kept on purpose, so that a file which misbehaves in production does so
 * here. Where docker iterates in random order, this package sorts by name. It does no I/O: the
 * caller supplies files and variables.
 */
package dev.swarmsim.simulator.docker.stackfile;
