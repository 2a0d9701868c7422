// ---- Failure probability: the share of runs that still fail when reseeded at a given time.

const chances = film.chances === null ? null : {last: film.chances[0], inevitable: film.chances[1], points: film.chances[2]};

function drawChances(sheet) {
  if (!chances || !chances.points.length) return;
  sheet.heading("Failure comes");
  const height = 40, y = sheet.y, level = ([, failed, rolls]) => y + height - height * failed / rolls;
  const cut = at => Math.max(SVG_LEFT, Math.min(view.width - SVG_RIGHT, at));
  sheet.label("always", y + 9, true);
  sheet.label("never", y + height, true);
  const list = chances.points;
  const line = list.map((point, index) => {
    const to = index + 1 < list.length ? list[index + 1][0] : Math.max(point[0], film.failure);
    return `${index ? "L" : "M"}${cut(x(point[0])).toFixed(1)} ${level(point)}L${cut(x(to)).toFixed(1)} ${level(point)}`;
  }).join("");
  const end = cut(x(Math.max(list.at(-1)[0], film.failure))).toFixed(1);
  sheet.add(`<path d="${line}L${end} ${y + height}L${cut(x(list[0][0])).toFixed(1)} ${y + height}Z" fill="var(--bad-soft)" stroke="none"/><path d="${line}" fill="none" stroke="var(--bad)" stroke-width="1.8"/>`);
  for (const [index, point] of list.entries()) {
    if (point[0] < view.from || point[0] > view.to) continue;
    sheet.add(`<circle cx="${x(point[0]).toFixed(1)}" cy="${level(point)}" r="3" fill="var(--bad)" ${item("chance", index)}><title>${escaped(chanceText(index))}</title></circle>`);
  }
  const at = x(chances.inevitable);
  if (chances.inevitable >= view.from && chances.inevitable <= view.to) {
    const right = at < view.width - 150;
    sheet.add(`<path d="M${at} ${y - 4}v${height + 8}" stroke="var(--bad)" stroke-width="2"/><text class="inbar" x="${at + (right ? 6 : -6)}" y="${y + height - 5}" text-anchor="${right ? "start" : "end"}">inevitable from here on</text>`);
  }
  sheet.y += height + 10;
}

function chanceText(index) {
  const [t, failed, rolls] = chances.points[index];
  return `with other dice from ${clock(t)} on: the same failure in ${failed} of ${rolls} runs`;
}

function chanceWords(index) {
  const alone = chances.inevitable > 0 ? "whether it could be avoided is not known" : "it came whatever the dice did";
  const until = chances.last === null ? alone : `up to ${clock(chances.last)} it could be avoided`;
  return `<h3>how likely the failure was</h3><p>${escaped(chanceText(index))}</p><p><em>${until}; from ${clock(chances.inevitable)} on it was inevitable, ${lasting(Math.max(0, film.failure - chances.inevitable))} before it was seen</em></p>`;
}
