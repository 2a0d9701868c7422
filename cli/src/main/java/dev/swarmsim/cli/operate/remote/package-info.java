/**
 * Read-only access to a real Docker Engine. {@code DockerHostOptions} finds a {@code DockerHost} as
 * the docker command does, and {@code ReadOnlyClient} sends GET requests over an {@code
 * EngineStream}: a Unix socket, TCP, TLS ({@code ClientTls}) or ssh ({@code SshStream}).
 */
package dev.swarmsim.cli.operate.remote;
