/**
 * Lessons for browsers. {@link dev.swarmsim.simulator.lesson.page.LessonJson} is the state that
 * {@code lesson-panel.js} draws; a served swarm delivers it live, and {@link
 * dev.swarmsim.simulator.lesson.page.LessonPage} computes it beforehand for every choice. {@link
 * dev.swarmsim.simulator.lesson.page.CoursePage} is the front page of the site, {@code LiveSite}
 * its live page, {@code Previews} what that shows while the simulator loads, and {@code
 * SiteVersion} keeps its versions apart. Internal: not a supported API.
 */
package dev.swarmsim.simulator.lesson.page;
