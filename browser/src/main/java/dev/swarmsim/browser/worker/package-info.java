/**
 * The second host of the live world: a Web Worker. Start at {@link
 * dev.swarmsim.browser.worker.WorkerSession}, which {@code web/site/worker.js} calls. The routes
 * are the server's; only those for links and the editor are added here. All of it also runs on the
 * JVM.
 */
package dev.swarmsim.browser.worker;
