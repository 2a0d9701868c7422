// The chapters of the course, with the length of each lesson and the learner's progress.
/** @import {Progress} from "./progress.js" */
import {html} from "../ui/dom.js";
import {glyph} from "../ui/icons.js";
import {progressOf} from "./progress.js";

/**
 * The number is 0 for the first minute, the challenges, the exercises and a teacher's own lessons. An exercise has no steps.
 *
 * @typedef {{name: string, title: string, about: string, number: number, steps: number, minutes: number}} Entry
 */
/** @typedef {{title: string, about: string, lessons: Entry[]}} Chapter */

/** @param {Chapter[]} chapters */
export const lessonsOf = chapters => chapters.flatMap(chapter => chapter.lessons);

/** @param {Entry} entry */
export const addressOf = ({name, steps}) => steps ? `${name}.html` : `live.html#v=2&name=${name}`;

/**
 * @param {Chapter[]} chapters
 * @param {string} name
 * @returns {Entry | undefined}
 */
export function lessonAfter(chapters, name) {
  const lessons = lessonsOf(chapters), index = lessons.findIndex(lesson => lesson.name === name);
  return index < 0 ? undefined : lessons[index + 1];
}

/**
 * Returns the first open lesson after the last finished one, or else any open one.
 *
 * @param {Chapter[]} chapters
 */
export function suggestedLesson(chapters) {
  const lessons = lessonsOf(chapters), done = lessons.map(({name}) => progressOf(name).done);
  return lessons.slice(done.lastIndexOf(true) + 1).at(0) ?? lessons.find((_, index) => !done[index]);
}

/**
 * @param {Entry} lesson
 * @param {Progress} progress
 */
function statusOf({steps, minutes}, {step, done, answers, points, maxPoints}) {
  const guesses = Object.values(answers), right = guesses.filter(answer => answer.guessed === answer.right);
  if (!steps) return done ? "Solved" : "Exercise";
  if (!done) return step ? `Begun: ${step} of ${steps} steps` : `${minutes} min`;
  if (maxPoints) return `Best: ${points} of ${maxPoints} points`;
  return guesses.length ? `Done: ${right.length} of ${guesses.length} guesses right` : "Done";
}

/**
 * @param {Chapter[]} chapters
 * @param {(lesson: Entry) => HTMLElement} opener returns an empty link or button that starts a lesson
 * @returns {HTMLElement}
 */
export function courseMap(chapters, opener) {
  const suggested = suggestedLesson(chapters);
  /** @param {Entry} lesson */
  const card = lesson => {
    const progress = progressOf(lesson.name), element = opener(lesson);
    element.className = `course-lesson${progress.done ? " done" : ""}${lesson === suggested ? " suggested" : ""}`;
    element.dataset.lesson = lesson.name;
    element.append(
      html("i", {}, progress.done ? glyph("check") : lesson.number || (lesson.steps ? "★" : "$")),
      html("b", {}, lesson.title),
      html("span", {}, lesson.about.replaceAll("`", "")),
      html("small", {}, lesson === suggested && html("em", {}, "Next"), statusOf(lesson, progress)));
    return html("li", {}, element);
  };
  /** @param {Chapter} chapter */
  const section = ({title, about, lessons}) => {
    const done = lessons.filter(({name}) => progressOf(name).done).length;
    const minutes = lessons.reduce((sum, lesson) => sum + lesson.minutes, 0);
    return html("section", {class: "course-chapter", id: lessons.every(({steps}) => !steps) && "exercises"},
      html("header", {}, html("h2", {}, title), html("p", {}, about),
        html("div", {class: "lesson-progress", "aria-hidden": "true"},
          lessons.map(({name}) => html("i", {class: progressOf(name).done && "reached"}))),
        html("small", {}, `${done} of ${lessons.length} done${minutes ? ` · about ${minutes} min` : ""}`)),
      html("ol", {}, lessons.map(card)));
  };
  return html("div", {class: "course-map"}, chapters.map(section));
}
