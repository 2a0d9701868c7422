/**
 * The recording of a run, and the pages that draw it.
 *
 * <p>Start at {@link dev.swarmsim.simulator.report.DiagramRecorder}, an observer whose writers,
 * such as {@code DiagramMembers} and {@code DiagramFaults}, add rows to {@code DiagramRows}. The
 * live page, lessons, the report and the operators' pages all draw these rows. Recording does not
 * change the run's trace.
 *
 * <p>{@link dev.swarmsim.simulator.report.WebFiles} supplies the pages' ES modules. Read {@code
 * model/recording.js} first, then {@code player/player.js} for the drawing, and {@code
 * lanes/lanes.js} for the swim lanes.
 *
 * <p>{@link dev.swarmsim.simulator.report.ReportPage} writes a run's verdict and its recording into
 * one HTML file, and {@link dev.swarmsim.simulator.report.StillPicture} draws one time of it as
 * SVG. A page has no build step, uses no library and loads nothing, so that it still opens in ten
 * years.
 */
package dev.swarmsim.simulator.report;
