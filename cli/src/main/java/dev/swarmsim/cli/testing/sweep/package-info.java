/**
 * The command {@code sweep}, and the processes of the program that it tests. The search itself is
 * in the server's package {@code sweep}.
 *
 * <p>Start at {@code ExternalProgram}, which starts a {@code ProcessTree}. {@code
 * ProgramEnvironment} provides its variables, with {@code FreePorts} and {@code DockerPlugins}.
 * {@code WorkingDirectory} provides its files: it makes one {@code CopyPlan} from the {@code
 * NamedPaths} and a {@code FileSnapshot}, and a {@code DirectoryCopy} for each run. None of this is
 * a sandbox.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.cli.testing.sweep;
