/** Tests of the pages in Chromium. Start at {@link dev.swarmsim.cli.browser.Browser}. */
package dev.swarmsim.cli.browser;
