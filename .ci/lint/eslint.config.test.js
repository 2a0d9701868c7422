// Tests that the rule about orchestrators fires. scripts/lint runs it in the repository's root.
import {ESLint} from "eslint";
import assert from "node:assert/strict";
import {test} from "node:test";

const WEB = "simulator/report/src/main/resources/dev/swarmsim/web/";
const eslint = new ESLint({overrideConfigFile: ".ci/lint/eslint.config.js"});

/**
 * Returns the rules that an expression breaks in a module of the pages.
 *
 * @param {string} file
 * @param {string} expression
 */
async function broken(file, expression) {
  const [{messages}] = await eslint.lintText(`export const ask = frame => [frame, ${expression}];`, {filePath: WEB + file});
  return [...new Set(messages.map(({ruleId}) => ruleId))];
}

const QUESTIONS = [
  "frame.words.kubernetes",
  "frame.title === 'Swarm'",
  "`${frame.t} kubelet`",
  "/^(docker|other) /.test(frame.line)",
  "import('../orchestrators/swarm.js')",
  "frame.orchestrator.id === frame.other",
  "frame.words.name !== 'Store'",
  "frame.orchestrator === frame.other",
  "frame.recording.value('orchestrator', '', 0)",
];

for (const question of QUESTIONS) {
  test(`only the table and the comparison may contain ${question}`, async () => {
    for (const file of ["drawing/stage.js", "player/player.js"]) assert.deepEqual(await broken(file, question), ["no-restricted-syntax"]);
    for (const file of ["orchestrators/table.js", "model/comparison.js"]) assert.deepEqual(await broken(file, question), []);
  });
}

test("any module may ask the orchestrator, and show its name", async () => {
  assert.deepEqual(await broken("drawing/stage.js", "frame.orchestrator.runsWorkloads && `swarmsim: ${frame.words.name}`"), []);
});

test("no other rule applies to an exempt file", async () => {
  assert.deepEqual(await broken("drawing/stage.js", "frame.t == 1"), ["eqeqeq"]);
  assert.deepEqual(await broken("player/player.js", "frame.t == 1"), []);
});
