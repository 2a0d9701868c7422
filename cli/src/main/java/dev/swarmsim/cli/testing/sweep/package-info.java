/**
 * The command {@code sweep}, and the processes of the program that it tests. The search itself is
 * in the server's package {@code sweep}.
 *
 * <p>Start at {@code ExternalProgram}, which starts a {@code ProcessTree}. {@code
 * ProgramEnvironment} provides its variables, with {@code FreePorts} and {@code DockerPlugins}.
 * {@code WorkingDirectory} provides its files: each job has a {@code DirectoryCopy} of the {@code
 * ProjectFiles}, in which {@code GitFiles} lead to no original. {@code Placeholders} and {@code
 * NamedPaths} show what else must be copied. A {@code FileSnapshot} watches the originals, and
 * {@code GitRemotes} diverts pushes. None of this is a sandbox.
 *
 * <p>Internal: not a supported API.
 */
package dev.swarmsim.cli.testing.sweep;
