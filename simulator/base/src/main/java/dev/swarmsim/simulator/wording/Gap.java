package dev.swarmsim.simulator.wording;

/**
 * Something that a command needs, that a real system may have, and that swarmsim does not simulate.
 * The code that meets it reports this value, so that no caller has to recognize an error text.
 *
 * @param sentence what is missing and what to do instead, as one line without a final stop
 */
public record Gap(String sentence) {}
