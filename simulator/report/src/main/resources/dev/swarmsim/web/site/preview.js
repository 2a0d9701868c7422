// What the live page shows while the simulator loads: a recorded picture of the cluster, and the task, each where it will stay.
/** @import {Outline} from "./outline.js" */
import {goalView, taskHead} from "../live/task-view.js";
import {Player} from "../player/player.js";
import {html} from "../ui/dom.js";
import {outlineOf} from "./outline.js";

/**
 * As Previews.java writes it.
 *
 * @typedef {{recording?: any, task?: Outline | null}} Recorded
 */

/**
 * A scenario of the site.
 *
 * @typedef {{name: string, text: string, group: string, hasPreview?: boolean}} Listed
 */

export class Preview {
  #picture = html("div", {class: "card preview-picture", inert: true});
  #status = /** @type {HTMLElement} */ (document.getElementById("connecting"));
  #element = html("div", {id: "preview"}, this.#picture);

  constructor() {
    this.#status.before(this.#element);
    this.#element.append(html("div", {class: "preview-status"}, this.#status));
  }

  /** @param {Recorded} recorded */
  show({recording, task}) {
    if (!this.#element.isConnected) return;
    if (task) {
      this.#element.classList.toggle("with-terminal", !!task.title);
      this.#element.append(html("section", {id: "preview-task", class: "card", tabindex: 0, "aria-label": "Task"},
        html("header", {}, taskHead(task)),
        html("ul", {class: "task-goals", "aria-label": "Goals"}, task.goals.map(text => goalView({text, state: "unknown", values: ""}, true)))));
    }
    if (!recording) return;
    const player = new Player(this.#picture);
    player.stage.omitted = ["log"];
    player.load(recording, {at: recording.end});
  }

  /**
   * Shows the site's recording of a link's scenario, or else what its text says.
   *
   * @param {string} scenario
   * @param {Listed[]} listed
   */
  async showScenario(scenario, listed) {
    // An answer is the text of its exercise, and then its lines.
    const own = listed.find(({text, hasPreview}) => hasPreview && (scenario === text || scenario.startsWith(`${text}  answer:`)));
    const address = new URL(`../../previews/${own?.name}.js${new URL(import.meta.url).search}`, import.meta.url);
    const module = own && await import(address.href).catch(() => null);
    this.show(module?.preview ?? {task: outlineOf(scenario)});
  }

  remove() {
    this.#element.replaceWith(this.#status);
  }
}
