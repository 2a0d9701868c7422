/**
 * Compiles Java classes to JavaScript with TeaVM. This package runs only during the build.
 *
 * <p>Start at {@link BrowserBuild}. It has the {@link Patcher} write changed copies of library
 * classes, and then runs the {@link TeaVmCompiler}. A class anywhere in this module declares a
 * change with {@link Patch}, {@link Addition}, {@link Cut} or {@link ClassRewrite}.
 *
 * <p>{@link ManualPages} writes the manual of the site.
 */
package dev.swarmsim.browser.compile;
