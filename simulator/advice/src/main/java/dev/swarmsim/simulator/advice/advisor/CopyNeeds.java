package dev.swarmsim.simulator.advice.advisor;

import java.util.Optional;

/**
 * What a question needs of a large cluster. Its copy may leave out the rest.
 *
 * @param whole whether everything must run, as for a page that draws it
 * @param node the only node that the question touches
 */
public record CopyNeeds(boolean whole, Optional<String> node) {}
