// ---- Causal chains: from an event back through messages to the timer, command or fault that caused it.

const LONGEST_CHAIN = 24;
const arrivals = nodes.map(() => []);
letters.forEach(([, arrived, , to], index) => { if (arrived >= 0) arrivals[to].push([arrived, index]); });
arrivals.forEach(list => list.sort((a, b) => a[0] - b[0] || a[1] - b[1]));

/** Returns the message that a member was processing at a given time; -1 if there was none. */
function letterBehind(node, t) {
  const index = before(arrivals[node], t);
  return index >= 0 && arrivals[node][index][0] === t ? arrivals[node][index][1] : -1;
}

const did = {L: "becomes the leader of", F: "becomes a follower in", C: "stands for election in", P: "asks whether it could win"};

/** Describes a member's role change at exactly that time; empty if there was none. */
function becomes(node, t) {
  const index = before(nodes[node].parts, t);
  const row = nodes[node].parts[index];
  if (!row || row[0] !== t) return "";
  const earlier = nodes[node].parts[index - 1];
  if (earlier && earlier[1] === row[1] && earlier[2] === row[2]) return row[3] >= 0 && row[3] !== node ? `${nodes[node].name} learns that ${nodes[row[3]].name} leads term ${row[2]}` : "";
  return `${nodes[node].name} ${did[row[1]]} term ${row[2]}`;
}

/**
 * Returns the steps that led to a member's event at t, latest first. Each has a time and a text, and optionally a
 * reason, an item to select and a message.
 */
function causesOf(node, t, through = -1) {
  const steps = [];
  let letter = through;
  for (let i = 0; i < LONGEST_CHAIN; i++) {
    const what = becomes(node, t);
    if (letter < 0) letter = letterBehind(node, t);
    if (what) steps.push({t, node, text: what, why: what.includes("leader of") ? votesFor(node, t) : "", pick: `event:${node}@${t}`});
    if (letter >= 0) {
      steps.push({t: letters[letter][0], node: letters[letter][2], text: letterText(letter), letter, pick: `letter:${letter}`});
      [t, , node] = letters[letter];
      letter = -1;
      continue;
    }
    const part = partAt(nodes[node], t);
    if (part && part.from < t && part.role !== "F" && steps.length) {
      steps.push({t, node, text: `${nodes[node].name} acts as ${ROLE[part.role]} of term ${part.term}: its clock, its disk or a request`, why: asked(t)});
      t = part.from;
      continue;
    }
    steps.push(...rootOf(node, t, part));
    break;
  }
  return steps;
}

/** Names the members that had voted for a new leader by then. */
function votesFor(node, t) {
  const election = film.elections.filter(one => one[1] === node && !one[3] && one[0] <= t).at(-1);
  if (!election) return "";
  const names = election[6].filter(vote => vote[2] && vote[0] <= t).map(vote => nodes[vote[1]].name);
  return names.length ? `votes of ${[nodes[node].name, ...names].join(", ")}; ${election[5]} were needed` : "";
}

/** Returns the commands that were in progress. */
function asked(t) {
  const open = commands.filter(command => command.from <= t && command.to >= t).map(command => command.whole);
  return open.length ? "under way: " + open.slice(0, 2).join("; ") : "";
}

/** Returns a root cause that is not a message: a start, a timeout or a request. */
function rootOf(node, t, part) {
  const name = nodes[node].name;
  const life = before(nodes[node].lives, t);
  const up = life > 0 && nodes[node].lives[life][1] === UP && nodes[node].parts.find(row => row[0] >= nodes[node].lives[life][0]);
  if (up && up[0] === t) return [{t: nodes[node].lives[life][0], node, text: `${name} starts again`, why: faultsAround(nodes[node].lives[life][0], nodes[node].lives[life][0], [node])}];
  if (part && part.from === t && (part.role === "C" || part.role === "P")) return silence(node, t);
  if (part && part.from === t && part.role === "F" && before(nodes[node].parts, t) > 0) return [{t, node, text: `${name} gives up by its own clock`, why: faultsAround(t - 3e7, t, [node])}];
  const why = asked(t);
  return [{t, node, text: why ? `${name} is asked, or its clock or disk moves it` : `the clock or the disk of ${name}`, why}];
}

/** Explains why a member started an election or has no leader: its last leader contact, and what happened since. */
function silence(node, t, waits = false) {
  const parts = nodes[node].parts.slice(0, before(nodes[node].parts, t) + (waits ? 1 : 0));
  const known = parts.reverse().find(row => row[3] >= 0 && row[3] !== node);
  const steps = [{t, node, text: waits ? `${nodes[node].name} still waits for a leader` : `${nodes[node].name} waited for a leader as long as it meant to, in vain`, why: ""}];
  if (!known) {
    steps[0].why = "it knew of none";
    return steps;
  }
  const leader = known[3];
  let last = -1;
  for (let i = before(arrivals[node], t); i >= 0 && last < 0; i--) if (letters[arrivals[node][i][1]][2] === leader) last = arrivals[node][i][1];
  const since = last < 0 ? known[0] : letters[last][1];
  const lost = letters.filter(letter => letter[2] === leader && letter[3] === node && letter[0] >= since && letter[0] <= t && (letter[1] < 0 || letter[1] > t)).length;
  steps[0].why = `${lasting(t - since)} without a word from ${nodes[leader].name}` + (lost ? `; ${lost} of its messages did not arrive` : "");
  const faults = bands.filter(band => band.from <= t && (band.lasts ? band.to : band.from) >= since && (!band.targets.length || band.targets.some(target => target === leader || target === node)));
  for (const band of faults.slice(-4).reverse()) steps.push({t: band.from, node: -1, text: band.text, why: band.effect[0] || "", pick: `band:${band.index}`});
  if (last >= 0) steps.push({t: since, node, text: `the last that it heard: ${letterText(last)}`, letter: last, pick: `letter:${last}`});
  return steps;
}

function faultsAround(from, to, targets) {
  const list = bands.filter(band => band.from <= to && band.to >= from && band.targets.some(target => targets.includes(target)));
  return list.length ? "fault: " + list.slice(-2).map(band => band.text).join("; ") : "";
}

/** Explains the roles of the managers named in a failure; otherwise of the leader, or of members without one. */
function failureChains() {
  const words = new Set(film.failureText.match(/[A-Za-z0-9_.-]+/g) || []);
  const quorum = quorumAt(film.failure);
  const named = managers.filter(node => words.has(node.name));
  const best = quorum && quorum.best ? quorum.best.node : null;
  if (!named.length && best && !quorum.leader) return [silence(best.index, film.failure, partAt(best, film.failure).role === "F")];
  return (named.length ? named : best ? [best] : []).map(node => {
    const last = before(node.parts, film.failure);
    return last < 0 ? [] : causesOf(node.index, node.parts[last][0]);
  });
}

/** Returns the causal chains of a selection, one for each member involved. */
function chainsOf(kind, key) {
  const [node, t] = key.split("@").map(Number);
  switch (kind) {
    case "event":
    case "member": return [causesOf(node, t)];
    case "letter": {
      const [sent, arrived, from, to] = letters[node];
      return [arrived >= 0 ? causesOf(to, arrived, node) : causesOf(from, sent)];
    }
    case "failure": return failureChains().filter(chain => chain.length);
    default: return [];
  }
}

const causes = {of: null, chains: []};

/** Returns the cached chains of the current selection. */
function causesShown() {
  if (causes.of !== picked) {
    causes.of = picked;
    const colon = picked === null ? -1 : picked.indexOf(":");
    causes.chains = colon < 0 ? [] : chainsOf(picked.slice(0, colon), picked.slice(colon + 1));
  }
  return causes.chains;
}

function causesText() {
  const chains = causesShown();
  if (!chains.length) return "";
  const forgotten = film.lettersTo !== null && chains.some(chain => chain[0].t > film.lettersTo) ? `<p><em>messages were kept only up to ${clock(film.lettersTo)}; later ones are missing here</em></p>` : "";
  return `<h4>What led to this <button type="button" data-do="causes" title="Show all of it (c)">show</button></h4>${forgotten}` + chains.map(chain => `<ol class="causes">${chain.map(step => `<li><button type="button" data-t="${step.t}" ${step.pick ? `data-pick="${step.pick}"` : ""}><time>${clock(step.t)}</time><span>${escaped(step.text)}${step.why ? `<br><em>${escaped(step.why)}</em>` : ""}</span></button></li>`).join("")}</ol>`).join("");
}

/** Draws the chains over the managers' lanes: messages as thick arrows, state changes as dots. */
function drawCauses(sheet) {
  for (const chain of causesShown()) {
    for (const step of chain) {
      const y = sheet.middles.get(step.node);
      if (step.letter !== undefined) {
        const [sent, arrived, from, to] = letters[step.letter];
        const y1 = sheet.middles.get(from), y2 = sheet.middles.get(to);
        if (y1 === undefined || y2 === undefined || arrived < view.from || sent > view.to) continue;
        const down = y2 > y1 ? 1 : -1;
        sheet.add(`<g data-i="letter:${step.letter}" class="cause"><title>${escaped(step.text)}</title><path d="M${x(sent).toFixed(1)} ${y1 + down * 7}L${x(arrived).toFixed(1)} ${y2 - down * 7}"/><path d="${arrowTip(x(sent), y1 + down * 7, x(arrived), y2 - down * 7)}"/></g>`);
      } else if (y !== undefined && step.t >= view.from && step.t <= view.to) {
        sheet.add(`<circle class="cause" cx="${x(step.t).toFixed(1)}" cy="${y}" r="4.5"><title>${escaped(step.text)}</title></circle>`);
      }
    }
  }
}

/** Zooms to the range from the root cause to the event. */
function showCauses() {
  const times = causesShown().flat().flatMap(step => step.letter === undefined ? [step.t] : [step.t, Math.max(step.t, letters[step.letter][1])]);
  if (!times.length) return;
  const from = Math.min(...times), to = Math.max(...times), edge = Math.max(2000, (to - from) * .08);
  show(from - edge, to + edge);
}
