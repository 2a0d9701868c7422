// The result of a lesson as a link: the learner's choices and first guesses. docs/reference/links.md has the format.
/** @import {Move, Runs} from "./recorded-lesson.js" */
import {rich} from "../course/review.js";
import {copyable, nameField, ownName} from "../site/copyable.js";
import {html, setChildren} from "../ui/dom.js";
import {plural} from "../ui/format.js";
import {RecordedLesson} from "./recorded-lesson.js";

/**
 * @param {string} title
 * @param {unknown[]} content
 */
function showDialog(title, ...content) {
  document.getElementById("result-dialog")?.remove();
  /** @type {HTMLDialogElement} */
  const dialog = html("dialog", {id: "result-dialog", class: "card site-dialog", "aria-label": title}, html("h2", {}, title), ...content,
    html("footer", {}, html("button", {type: "button", onclick: () => dialog.close()}, "Close")));
  document.body.append(dialog);
  dialog.showModal();
}

/**
 * @param {RecordedLesson} lesson
 * @param {Move[]} moves with the first guess of each step
 */
export function shareResult(lesson, moves) {
  const field = html("div"), steps = moves.map(({chosen, guessed}) => `${chosen < 0 ? "" : `c${chosen}`}${guessed < 0 ? "" : `g${guessed}`}` || "n");
  /** @param {string} name */
  const draw = name => {
    const by = new URLSearchParams({by: name});
    setChildren(field, copyable("Link", `${location.href.replace(/[?#].*/s, "")}#lesson=1&${by}&steps=${steps.join("-")}&of=${lesson.fingerprint}`));
  };
  draw(ownName());
  showDialog("Share your result", html("p", {}, "The link shows your choices and your first guesses. Nothing is stored on a server.",
    location.protocol === "file:" && " Its address works only on this computer; the part from # on works with any copy of this page."), nameField(ownName(), draw), field);
}

/**
 * Shows the result in a link, without changing the reader's own progress.
 *
 * @param {Runs} runs
 * @param {string} fragment
 */
export function showResult(runs, fragment) {
  const fields = new URLSearchParams(fragment.replaceAll("&amp;", "&")), lesson = new RecordedLesson(runs), by = fields.get("by")?.slice(0, 60);
  const moves = (fields.get("steps") ?? "").split("-").map(step => ({chosen: Number(/c(\d+)/.exec(step)?.[1] ?? -1), guessed: Number(/g(\d+)/.exec(step)?.[1] ?? -1), solved: true}));
  const title = by ? `The result of ${by}` : "A shared result";
  if (fields.get("lesson") !== "1" || !fields.get("of")?.startsWith(lesson.fingerprint) || !lesson.restore({moves, ended: true, fingerprint: lesson.fingerprint})) {
    return showDialog(title, html("p", {}, "This link is cut off, or was made with another version of the lesson. Ask for it again."));
  }
  const steps = lesson.steps.map((step, index) => ({...step, guessed: moves[index].guessed})), {points, maxPoints} = lesson.state;
  const asked = steps.filter(({options}) => options.length), right = asked.filter(step => step.guessed === step.right);
  showDialog(title,
    html("p", {}, html("b", {}, [asked.length > 0 && `${right.length} of ${asked.length} first guesses right.`, maxPoints > 0 && `${points} of ${plural(maxPoints, "point")}.`].filter(Boolean).join(" ") || "Done.")),
    html("ol", {class: "result-steps"}, steps.map(({title: heading, choices, chosen, ask, options, guessed, right: happened = -1}) => html("li", {}, rich(ask || heading, false),
      chosen >= 0 && html("p", {}, html("b", {}, "Chose: "), rich(choices[chosen], false)),
      guessed >= 0 && html("p", {class: guessed === happened ? "tone-good" : "tone-bad"}, html("b", {}, guessed === happened ? "Guessed right: " : "Guessed wrong: "), rich(options[guessed], false))))));
}
