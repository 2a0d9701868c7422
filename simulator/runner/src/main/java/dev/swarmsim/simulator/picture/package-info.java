/**
 * The HTML report and SVG pictures of a run.
 *
 * <p>Start at {@link dev.swarmsim.simulator.picture.TimelineRecorder}, an observer that records a
 * {@link dev.swarmsim.simulator.picture.RunTimeline}: machine states, leaders, messages, faults and
 * task histories. {@link dev.swarmsim.simulator.picture.ReportPage} turns the timeline and the
 * verdict into one HTML file; {@link dev.swarmsim.simulator.picture.RingDrawing} draws one point in
 * time as SVG. Recording does not change the run's trace.
 *
 * <p>The <em>stage</em> is the moving picture that the report shares with the live page. {@link
 * dev.swarmsim.simulator.picture.StageRecorder} records its rows; {@link
 * dev.swarmsim.simulator.picture.StageAssets} supplies its ES modules. Read {@code stage/player.js}
 * first: it takes a frame from the recording and draws it on a stage.
 *
 * <p>The page is the timeline as JSON plus plain script and CSS, inlined from this package's
 * resources. It has no build step, uses no library and loads nothing, so that it still opens in ten
 * years.
 */
package dev.swarmsim.simulator.picture;
