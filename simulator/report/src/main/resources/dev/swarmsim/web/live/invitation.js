// "Try to break it", and then repair it: one thing to try at a time, with a button that does it.
/** @import {Frame} from "../model/types.js" */
/** @import {LivePage} from "./live-page.js" */
/** @import {RepairStep, RepairWay} from "./repair-advice.js" */
import {html, setText} from "../ui/dom.js";
import {SECOND, capital, plural} from "../ui/format.js";
import {RepairAdvice, mainStep} from "./repair-advice.js";

/** @typedef {[text: string, label?: string, run?: () => unknown, otherLabel?: string, runOther?: () => unknown]} Offer */

/**
 * `offer` returns false while the step is not possible.
 *
 * @typedef {{isDone: (frame: Frame) => boolean, offer: (frame: Frame) => Offer | false}} Step
 */

/** @type {(page: LivePage, fault: string, name: string) => unknown} */
const inject = (page, fault, name) => page.step(`{${fault}: ${/^[a-z][\w.-]*$/i.test(name) ? name : JSON.stringify(name)}}`);

/**
 * Runs lines in the shells of their machines, each as if it were typed, until one fails.
 *
 * @param {LivePage} page
 * @param {Pick<RepairStep, "machine" | "lines">[]} steps
 */
async function type(page, steps) {
  let world;
  for (const [node, line] of steps.flatMap(({machine, lines}) => lines.map(text => [machine, text]))) {
    if (world && (page.state.world !== world || !page.player.following)) return;
    page.panels.open("terminal");
    const {ok, text} = await page.terminal.type(line, node);
    world ??= page.state.world;
    if (!ok || JSON.parse(text).exit) return;
  }
}

/**
 * Returns the steps from a lost quorum back to fault tolerance. They are offered again after each loss.
 *
 * @param {LivePage} page
 * @returns {{running: Step, why: Step, regain: Step, tolerate: Step}}
 */
function repairOf(page) {
  const advice = new RepairAdvice(page);
  let lostAt = Infinity, explained = false, busy = "";
  /** @type {(text: string, steps: Pick<RepairStep, "machine" | "lines">[]) => Promise<void>} */
  const work = async (text, steps) => {
    busy = text;
    try {
      await type(page, steps);
    } finally {
      busy = "";
      // An explanation has no text and changes nothing, so the buttons stay in place.
      if (text) advice.forget();
      page.player.draw();
    }
  };
  /** @type {(way: RepairWay) => () => Promise<void>} */
  const follow = ({notes, steps}) => () => work([`The terminal runs the commands to ${steps.map(({goal}) => goal).join(", and to ")}.`,
    ...notes.slice(0, 1).map(note => `Note: ${note}.`)].join(" "), steps);
  /**
   * Machines start one at a time, so that the effect of each can be seen.
   *
   * @type {(way: RepairWay) => [label?: string, run?: () => unknown]}
   */
  const button = way => {
    const [first] = way.steps;
    if (!first) return [];
    return first.kind === "start" && first.lines.length === 1
      ? [capital(first.goal), () => page.step(first.lines[0])] : [capital(mainStep(way.steps).goal), follow(way)];
  };
  const never = () => false;
  return {
    running: {isDone: never, offer: () => !!busy && [busy]},
    why: {
      isDone: () => explained,
      offer: ({quorum, machines}) => quorum?.writable === false && ["Nothing can be changed. Why not, and what helps?", "Explain the quorum", () => {
        explained = true;
        return work("", [{machine: quorum.up[0] ?? machines[0].name, lines: ["explain quorum"]}]);
      }],
    },
    regain: {
      isDone: never,
      offer(frame) {
        const {quorum, machines, words} = frame;
        if (quorum?.writable !== false) return false;
        const text = `Bring the quorum back. It needs ${plural(quorum.need - quorum.reach.length, `more ${words.voter}`)}.`;
        const plan = advice.of(frame);
        if (!plan) return [text];
        const [label, run] = button(plan.first), {steps} = plan.ifGone;
        if (steps.length) return [text, label, run, `Gone for good? ${capital(mainStep(steps).goal)}`, follow(plan.ifGone)];
        return machines.some(({autolock}) => autolock)
          ? [`${text} With autolock, a forced new cluster fails, and a restarted manager needs the unlock key.`, label, run] : !!run && [text, label, run];
      },
    },
    tolerate: {
      isDone({quorum, t}) {
        if (quorum?.writable === false) lostAt = Math.min(lostAt, t);
        else if (t < lostAt || !quorum || quorum.reach.length > quorum.need) lostAt = Infinity;
        return false;
      },
      offer(frame) {
        const {quorum, words} = frame;
        if (lostAt === Infinity || !quorum?.writable) return false;
        if (!canChange(frame)) return [`The quorum is back, but the ${words.cluster} does not work properly yet.`];
        const text = "Changes work again, but one more failure would end that.", plan = advice.of(frame);
        if (!plan) return [text];
        const way = plan.first.steps.length ? plan.first : plan.ifGone;
        const cost = way === plan.ifGone ? " New machines with empty disks can replace those that are off." : "";
        if (way.steps.some(({kind}) => kind === "growth")) return [text + cost, "Get back to three", follow(way)];
        return way.steps.length > 0 && [text, ...button(way)];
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
    offer: frame => !frame.workloads.length && frame.machines.every(({containers}) => !containers.length) && canChange(frame) && frame.orchestrator.examples.site.length > 0 && [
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

/**
 * Asks no further step than it needs, because an offer may make the simulator work out a repair.
 *
 * @type {(steps: Step[], frame: Frame) => Offer}
 */
function firstOffer(steps, frame) {
  for (const step of steps) {
    const offer = step.offer(frame);
    if (offer) return offer;
  }
  return ["Click any machine or link to see what you can do to it."];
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
    if (box.hidden) return;
    const [words, label = "", run, otherLabel = "", runOther] = firstOffer(open, frame);
    setText(text, words);
    setText(button, label);
    button.hidden = !run;
    button.onclick = () => run?.();
    setText(other, otherLabel);
    other.hidden = !runOther;
    other.onclick = () => runOther?.();
  });
}
