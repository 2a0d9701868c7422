// "Try to break it", and then repair it: one thing to try at a time, with a button that does it.
/** @import {Frame, Machine} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
import {html, setText} from "../ui/dom.js";
import {SECOND, plural} from "../ui/format.js";

/** @typedef {[text: string, label?: string, run?: () => unknown, otherLabel?: string, runOther?: () => unknown]} Offer */

/**
 * `offer` returns false while the step is not possible.
 *
 * @typedef {{isDone: (frame: Frame) => boolean, offer: (frame: Frame) => Offer | false}} Step
 */

/** The fewest voters that survive a failure. */
const TOLERANT = 3;

/** @type {(page: LivePage, fault: string, name: string) => unknown} */
const inject = (page, fault, name) => page.step(`{${fault}: ${/^[a-z][\w.-]*$/i.test(name) ? name : JSON.stringify(name)}}`);

/**
 * Runs lines in the shell of a machine, each as if it were typed, until one fails.
 *
 * @param {LivePage} page
 * @param {string} node
 * @param {string[]} lines
 */
async function type(page, node, lines) {
  let world;
  for (const line of lines) {
    if (world && (page.state.world !== world || !page.player.following)) return;
    page.panels.open("terminal");
    const {ok, text} = await page.terminal.type(line, node);
    world ??= page.state.world;
    if (!ok || JSON.parse(text).exit) return;
  }
}

/**
 * Returns the button that brings one missing voter back; empty if there is none.
 *
 * @param {LivePage} page
 * @param {Frame} frame
 * @returns {[label?: string, run?: () => unknown]}
 */
function revival(page, {quorum, machines}) {
  const missing = machines.filter(({name}) => quorum?.voters.includes(name) && !quorum.reach.includes(name));
  const stopped = missing.find(({state, member}) => member && state !== "up");
  if (stopped?.state === "paused") return [`Resume ${stopped.name}`, () => inject(page, "resume", stopped.name)];
  if (stopped) return [`Restart ${stopped.name}`, () => inject(page, "restart", stopped.name)];
  return missing.length && machines.some(({cut}) => cut.length) ? ["Heal the network", () => inject(page, "heal", "all")] : [];
}

/**
 * Returns the steps from a lost quorum back to fault tolerance. They are offered again after each loss.
 *
 * @param {LivePage} page
 * @returns {{running: Step, why: Step, regain: Step, tolerate: Step}}
 */
function repairOf(page) {
  let lostAt = Infinity, explained = false, busy = "";
  /** @type {(text: string, node: string, lines: string[]) => Promise<void>} */
  const work = async (text, node, lines) => {
    busy = text;
    try {
      await type(page, node, lines);
    } finally {
      busy = "";
      page.player.draw();
    }
  };
  /** @type {(a: Machine, b: Machine) => number} */
  const newestFirst = ({member: a}, {member: b}) => (b?.terms.at(-1)?.[1] ?? 0) - (a?.terms.at(-1)?.[1] ?? 0) || (b?.last ?? 0) - (a?.last ?? 0);
  const never = () => false;
  return {
    running: {isDone: never, offer: () => !!busy && [busy]},
    why: {
      isDone: () => explained,
      offer: ({quorum, machines}) => quorum?.writable === false && ["Nothing can be changed. Why not, and what helps?", "Explain the quorum", () => {
        explained = true;
        return work("", quorum.up[0] ?? machines[0].name, ["explain quorum"]);
      }],
    },
    regain: {
      isDone: never,
      offer(frame) {
        const {quorum, machines, words, orchestrator: {repair}} = frame;
        if (quorum?.writable !== false) return false;
        const [label, run] = revival(page, frame), [survivor] = machines.filter(({name}) => quorum.up.includes(name)).sort(newestFirst);
        // Beside members that still run, a forced cluster would be a second one.
        const force = repair && survivor && quorum.up.length < quorum.need
          && (() => work(`${survivor.name} forces a new cluster, in which it is the only ${words.voter}. The terminal shows how.`, survivor.name, repair.force(survivor)));
        const text = `Bring the quorum back. It needs ${plural(quorum.need - quorum.reach.length, `more ${words.voter}`)}.`;
        if (survivor?.autolock) return [`${text} With autolock, a forced new cluster fails, and a restarted manager needs the unlock key.`, label, run];
        return force ? [text, label, run, "Gone for good? Force a new cluster", force] : !!run && [text, label, run];
      },
    },
    tolerate: {
      isDone({quorum, t}) {
        if (quorum?.writable === false) lostAt = Math.min(lostAt, t);
        else if (t < lostAt || !quorum || quorum.reach.length > quorum.need) lostAt = Infinity;
        return false;
      },
      offer(frame) {
        const {quorum, machines, words, orchestrator: {repair}} = frame;
        if (lostAt === Infinity || !quorum?.writable) return false;
        if (!canChange(frame)) return [`The quorum is back, but the ${words.cluster} does not work properly yet.`];
        const text = "Changes work again, but one more failure would end that.", [label, run] = revival(page, frame);
        if (run) return [text, label, run];
        const lost = machines.filter(({removed, state}) => removed && state !== "up");
        const lines = quorum.voters.length < TOLERANT && repair?.regrow(frame, lost, TOLERANT - quorum.voters.length) || [];
        return lines.length > 0 && [text, "Get back to three",
          () => work(`The lost ${words.manager}s are removed, and others take their place.`, quorum.leader, lines)];
      },
    },
  };
}

/**
 * Returns whether a change would be committed, and acted on.
 *
 * @param {Frame} frame
 */
const canChange = frame => !!frame.quorum?.leader && !frame.quorum.blocked && frame.orchestrator.controlTrouble(frame)?.[0] !== "bad";

/**
 * @param {LivePage} page
 * @returns {Step[]}
 */
function stepsOf(page) {
  const {player} = page, {running, why, regain, tolerate} = repairOf(page);
  /** @type {(text: string, name: string) => Offer} */
  const crash = (text, name) => [text, `Crash ${name}`, () => inject(page, "crash", name)];
  /** @type {(frame: Frame, lines: string[]) => Promise<void>} */
  const run = async (frame, lines) => {
    for (const line of lines) await page.run(frame.orchestrator.clients[0].program, frame.orchestrator.serverOf(frame), line);
  };
  return [running, tolerate, {
    isDone: () => false,
    offer: frame => !frame.workloads.length && canChange(frame) && frame.orchestrator.examples.site.length > 0 && [
      `Nothing runs on this ${frame.words.cluster} yet. Give it some work, and then try to break it.`,
      "Start a website", () => run(frame, frame.orchestrator.examples.site)],
  }, {
    isDone: ({quorum, machines}) => !!quorum?.leader && machines.some(({member}) => member?.role === "leader" && !member.running),
    offer: ({quorum}) => !!quorum?.writable && (!quorum.leader ? ["Watch the timers. The first one that runs out starts the vote."]
      : quorum.reach.length > quorum.need && crash("Pull the leader's plug. Who takes over?", quorum.leader)),
  }, {
    isDone: ({quorum}) => quorum?.writable === false,
    offer: ({quorum, words}) => !!quorum?.leader && crash(`Take away ${quorum.reach.length < quorum.voters.length ? "one more" : "a"} ${words.manager}. What still works?`,
      quorum.reach.find(name => name !== quorum.leader) ?? quorum.leader),
  }, {
    isDone: ({quorum, command}) => quorum?.writable === false && !!command && command.t >= (player.recording.faults.at(-1)?.t ?? Infinity),
    offer: frame => {
      const scale = frame.orchestrator.suggestions(frame).find(line => /\bscale /.test(line));
      return frame.quorum?.writable === false && !!scale && !!frame.orchestrator.serverOf(frame)
        && ["The quorum is gone. Can you still change anything?", "Ask for more replicas", () => run(frame, [scale])];
    },
  }, why, regain, {
    isDone: () => !player.following && player.recording.faults.length > 0,
    offer: () => player.recording.faults.length > 0 && ["Nothing here is final. Go back, and try something else.", "Go back in time",
      () => player.scrub(player.recording.faults.at(-1).t - SECOND)],
  }];
}

/** @param {LivePage} page */
export function installInvitation(page) {
  const box = /** @type {HTMLElement} */ (document.getElementById("invitation")), [text, button] = /** @type {HTMLElement[]} */ ([...box.children]);
  const other = html("button", {type: "button", class: "other"});
  let open = stepsOf(page);
  button.after(other);
  /** @type {HTMLElement} */ (document.getElementById("dismiss")).onclick = () => page.panels.choose("invitation", false);
  page.player.onFrame((/** @type {Frame} */ frame) => {
    if (!document.body.classList.contains("free")) return;
    open = open.filter(step => !step.isDone(frame));
    const [words, label = "", run, otherLabel = "", runOther] = open.map(step => step.offer(frame)).find(offer => !!offer)
      || ["Click any machine or link to see what you can do to it."];
    setText(text, words);
    setText(button, label);
    button.hidden = !run;
    button.onclick = () => run?.();
    setText(other, otherLabel);
    other.hidden = !runOther;
    other.onclick = () => runOther?.();
  });
}
