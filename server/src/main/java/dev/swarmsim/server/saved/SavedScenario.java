package dev.swarmsim.server.saved;

import java.util.List;

/**
 * A session as a scenario file.
 *
 * @param notes what it leaves out, and how its run differs from the session; also in its comments
 */
public record SavedScenario(String text, List<String> notes) {}
