/**
 * The live page: static files that need no library, and the JSON state that they draw. Start at
 * {@link dev.swarmsim.server.page.LiveState}.
 *
 * <p>The page shows the actual state of the world; a manager's view is labelled as such. This
 * package only reads: the page's actions go to the control API.
 */
package dev.swarmsim.server.page;
