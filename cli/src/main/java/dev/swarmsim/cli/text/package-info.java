/**
 * Text utilities that the commands share: colours ({@link dev.swarmsim.cli.text.Paint}), durations,
 * seeds, line endings and JSON. Report layout is in {@code dev.swarmsim.cli.report}.
 */
package dev.swarmsim.cli.text;
