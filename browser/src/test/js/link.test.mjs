// The format of links, without a browser.
import assert from "node:assert/strict";
import {readFileSync} from "node:fs";
import {test} from "node:test";
import {deflateSync, inflateSync} from "node:zlib";

const source = readFileSync(new URL("../../../../simulator/report/src/main/resources/dev/swarmsim/web/site/link.js", import.meta.url));
const {MAX_BYTES, MAX_CHARACTERS, describeDifference, readLink, writeLink} = await import(`data:text/javascript;base64,${source.toString("base64")}`);

const LINK = {scenario: "scenario: 1\nname: stored\nabout: Größe ✓\ncluster: {managers: 3}\n", at: 90_000_001, hash: "0123456789abcdef"};
/** Never change this text: others have stored such links. */
const VERSION_1 = "v=1&at=90.000001s&hash=0123456789abcdef&scenario=eJwrTk7NSyzKzLdSMOTKS8xNtVIoLskvSk3hSkzKLy2xUnAvOrzt8PxUhUdzJnMl55QWl6QWWSlU5ybmJaanFhVbKRjXcgEAXCIZYg";
const VERSION_2 = VERSION_1.replace("v=1", "v=2&by=0.5.0-1a2b3c4").replace("&scenario", "&outcome=a.b.c.d.e.f.0&scenario");
const NEW_LINK = {...LINK, by: "0.5.0-1a2b3c4", outcome: "a.b.c.d.e.f.0"};
const SHIPPED = [{name: "drain", text: "its text"}];

/** @param {string | Buffer} content */
const linkOf = content => `v=1&scenario=${deflateSync(content).toString("base64url")}`;

test("a link of version 1 opens whole", async () => {
  assert.deepEqual(await readLink(VERSION_1, []), LINK);
});

test("a link of version 2 opens whole", async () => {
  assert.deepEqual(await readLink(VERSION_2, []), NEW_LINK);
});

test("another trace is told apart from another outcome, and from an unknown one", () => {
  assert.match(describeDifference(NEW_LINK, "a.b.c.d.e.f.0", "0.6.0").text, /Only its trace differs.*swarmsim 0.5.0-1a2b3c4, and this site has 0.6.0/);
  assert.match(describeDifference(NEW_LINK, "1.b.c.1.e.f.0", "0.6.0").text, /differs in the quorum and the numbers of replicas\./);
  assert.match(describeDifference(LINK, "a.b.c.d.e.f.0", "0.6.0").text, /is not known/);
  assert.deepEqual(["a.b.c.d.e.f.0", "1.b.c.1.e.f.0", undefined].map(outcome => describeDifference(NEW_LINK, outcome, "0.6.0").same), [true, false, false]);
});

test("a link that 38a71d5 shared opens whole", async () => {
  const link = readFileSync(new URL("../../../../cli/src/test/resources/stored/38a71d5/link.txt", import.meta.url), "utf8").trim();
  const scenario = inflateSync(Buffer.from(link.split("scenario=")[1], "base64url")).toString();
  assert.deepEqual(await readLink(link, []), {scenario, at: 43_920_511, hash: "049c952493bc9f6a"});
});

test("a link keeps its text, and its time to the microsecond", async () => {
  for (const at of [0, 1, 1_100_000, 86_399_999_999]) assert.deepEqual(await readLink(await writeLink({...NEW_LINK, at}), []), {...NEW_LINK, at});
});

test("a link opens after a mail program has escaped or wrapped it", async () => {
  for (const changed of [VERSION_1.replaceAll("&", "&amp;"), encodeURIComponent(VERSION_1), VERSION_1.replace(/.{72}/g, "$&%0D%0A")]) {
    assert.deepEqual(await readLink(changed, []), LINK);
  }
});

test("a link opens with the punctuation of its sentence, or with a tracking key", async () => {
  for (const end of [".", ").", ",", "%22", "%3E;", "!?", "%E2%80%9D", "_", "--", "&utm_source=mail", "?utm_medium=a&fbclid=b"]) {
    assert.deepEqual(await readLink(VERSION_1 + end, []), LINK, end);
  }
  assert.deepEqual(await readLink(encodeURIComponent(encodeURIComponent(VERSION_1)), []), LINK);
  assert.equal((await readLink("v=1&name=drain&at=1.5s).", SHIPPED)).at, 1.5e6);
});

test("a link that is cut off anywhere is rejected", async () => {
  for (let length = 0; length < VERSION_1.length; length++) {
    await assert.rejects(readLink(VERSION_1.slice(0, length), []), /cut off|no version/, `at ${length}`);
  }
});

test("a link may name a shipped scenario", async () => {
  assert.deepEqual(await readLink("v=1&name=drain&at=1m30s", SHIPPED), {scenario: "its text", at: 90e6, hash: undefined});
});

test("the size is limited before and after unpacking", async () => {
  assert.equal((await readLink(linkOf("#".repeat(MAX_BYTES)), [])).scenario.length, MAX_BYTES);
  for (const link of [linkOf("#".repeat(MAX_BYTES + 1)), linkOf(Buffer.alloc(64 << 20)), "v=1&scenario=".padEnd(MAX_CHARACTERS + 1, "A")]) {
    await assert.rejects(readLink(link, []), /at most 100,000 characters/);
  }
  await assert.rejects(writeLink({...NEW_LINK, scenario: "#".repeat(MAX_BYTES + 1)}), /at most 1 MiB/);
});

for (const [fragment, message] of [
  ["v=3&other=1", /version 3/],
  ["v=2&name=drain&by=<b>", /damaged/],
  [VERSION_2.replace("a.b.c.", ""), /damaged/],
  ["v=1&name=drain&time=5s", /unknown key "time"/],
  ["v=1&name=drain&at=5s&at=6s", /twice/],
  ["v=1&name=drain&at=90", /not a duration/],
  ["v=1&name=drain&at=25h", /24 hours/],
  ["v=1&name=constructor", /no scenario/],
  [`${linkOf("text")}&name=drain`, /both/],
  [linkOf(Buffer.from([0xff])), /damaged/],
]) {
  test(`${fragment} is rejected with its reason`, () => assert.rejects(readLink(fragment, SHIPPED), message));
}
