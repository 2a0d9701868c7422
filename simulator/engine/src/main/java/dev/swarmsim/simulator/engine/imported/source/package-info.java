/**
 * Turns what Docker returns or prints into the content of a swarm file.
 *
 * <p>{@code LiveSwarmReader} queries a manager, and {@code LeaderlessManager} covers one without a
 * leader. {@code SavedOutput} reads saved JSON and, with {@code PastedTable} and {@code
 * ListedObjects}, tables; {@code PastedInfo} reads the text of {@code docker info}. All feed a
 * {@code SwarmCollector}, which uses {@code NewerFields}, {@code InsertedDefaults} and {@code
 * MissingObjects}. The caller does the I/O.
 */
package dev.swarmsim.simulator.engine.imported.source;
