/**
 * A cluster's objects, the effects on them, and a client's requests, in a form that can be compared
 * between runs. Each orchestrator implements {@link dev.swarmsim.server.observed.ApiObserver}, and
 * {@code sweep} compares. For {@code saved}, {@code ClientCommands} turns requests into commands.
 *
 * <p>Three classes find secrets: {@code SecretValues} in commands, {@code SecretDocument} in YAML
 * and JSON, and {@code SecretText} in anything else. Their rules are in {@code SecretRules}, and
 * {@code SecretPlaceholders} numbers the rest. {@code CommandOutline} masks what {@code import}
 * hides. {@code RecordingSecrets} applies the search to a whole recording, and {@code Replacements}
 * replaces the values in their other places.
 */
package dev.swarmsim.server.observed;
