/**
 * Lessons for browsers. {@link dev.swarmsim.simulator.lessons.page.LessonJson} is the state that
 * {@code lesson-panel.js} draws; a served swarm delivers it live, and {@link
 * dev.swarmsim.simulator.lessons.page.LessonPage} computes it beforehand for every choice. {@link
 * dev.swarmsim.simulator.lessons.page.CoursePage} is the front page of the site, {@code LiveSite}
 * its live page, {@code Previews} what that shows while the simulator loads, and {@code
 * SiteVersion} keeps its versions apart.
 */
package dev.swarmsim.simulator.lessons.page;
