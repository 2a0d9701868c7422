// In a class: shows the seat, the teacher's pause and why a swarm was stopped, and reloads after a reset.
import {html, setText} from "../ui/dom.js";
import {openMenu} from "../ui/menu.js";

/** @import {LivePage} from "../live/live-page.js" */

const POLL_MILLIS = 2000;

/** @param {{paused: boolean, restoring: boolean, stopped: string}} seat */
function noticeOf({paused, restoring, stopped}) {
  if (stopped) return `This cluster was stopped: ${stopped}. Choose “Start over” in the seat's menu.`;
  if (restoring) return "Your cluster is being restored. In a large class this takes a few minutes.";
  return paused ? "The teacher has paused the class." : "";
}

/** @param {LivePage} page */
export function install(page) {
  if (!/\/seat\/\d+\/$/.test(location.pathname)) return;
  const notice = html("p", {id: "seat-notice", role: "alert"});
  const button = html("button", {id: "seat", "aria-haspopup": "menu"}, "Seat");
  const startOver = async () => show(await page.post("reset"));
  button.addEventListener("click", () => openMenu(button, /** @type {any} */ ({
    title: button.textContent,
    facts: ["The teacher can see this cluster and your first guesses."],
    items: [{label: "Start over", hint: "deletes this cluster", run: startOver}],
  })));
  /** @type {number | undefined} */
  let resets;

  /** @param {{ok: boolean, status: number, text: string}} response */
  function show(response) {
    if (!response.ok) return setText(notice, response.status ? response.text : "");
    const seat = JSON.parse(response.text);
    resets ??= seat.resets;
    if (resets !== seat.resets) return location.replace(location.pathname);
    setText(button, seat.seat ? `Seat ${seat.seat}${seat.name && ` · ${seat.name}`}` : "Teacher");
    setText(notice, noticeOf(seat));
  }

  async function poll() {
    if (!document.hidden) show(await page.get("seat"));
    setTimeout(poll, POLL_MILLIS);
  }

  page.addStyle("web/class/seat.css");
  page.header?.append(button);
  // In the flow of the page, so that it covers nothing.
  document.querySelector("main")?.before(notice);
  poll();
}
