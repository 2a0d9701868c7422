/**
 * Lessons on a served swarm. {@link dev.swarmsim.server.lesson.LessonSessions} starts one and
 * serves the page's requests. Its start and the learner's moves enter the world as recorded
 * requests, which {@link dev.swarmsim.server.lesson.LessonMoves} executes, so a replay, a resume or
 * a branch restores the lesson with the swarm.
 */
package dev.swarmsim.server.lesson;
