/**
 * The routes of the control port and the live page, which a server and a browser both run.
 *
 * <p>Start at {@link dev.swarmsim.server.control.SessionRoutes}, which has them all. {@code
 * ControlRoutes} selects the branch, {@code ControlViews} serves reads such as the state and the
 * metrics, and {@link dev.swarmsim.server.control.SimulationControlApi} executes writes. {@code
 * LessonPickerRoutes}, {@code NewSwarmRoute} and {@code ScenarioRoute} start new clusters.
 *
 * <p>This package uses no thread, socket or file, and has no access control: a server puts its
 * {@code ControlPortHandler} in front.
 */
package dev.swarmsim.server.control;
