/**
 * Serves the files of the live page, {@code web/live} of the report module, and the data that they
 * draw. Start at {@link dev.swarmsim.server.page.DiagramFeed}. {@link
 * dev.swarmsim.server.page.LiveState} is the current state alone, for {@code GET /state}.
 *
 * <p>The page shows the actual state of the world; a manager's view is labelled as such. This
 * package only reads: the page's actions go to the control API.
 */
package dev.swarmsim.server.page;
