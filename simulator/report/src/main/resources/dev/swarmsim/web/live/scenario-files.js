// "Save as scenario" and "Open a scenario", with the dialog that shows the file or its errors.
/** @import {LivePage} from "./live-page.js" */
import {html, setText} from "../ui/dom.js";

/** The most that the control port takes in one request. */
const MAX_FILE_BYTES = 8 << 20;

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById("scenario-dialog"));
const secrets = /** @type {HTMLInputElement} */ (dialog.querySelector("input"));
const download = /** @type {HTMLButtonElement} */ (dialog.querySelector(".primary"));
const picker = /** @type {HTMLInputElement} */ (document.getElementById("scenario-file"));

/**
 * @param {string} title
 * @param {string} text
 * @param {boolean} isScenario whether the text can be downloaded
 */
function show(title, text, isScenario) {
  setText(/** @type {HTMLElement} */ (dialog.querySelector("h2")), title);
  setText(/** @type {HTMLElement} */ (dialog.querySelector("pre")), text);
  secrets.disabled = download.disabled = !isScenario;
  download.onclick = () => downloadScenario(text);
  if (!dialog.open) dialog.showModal();
}

/** @param {string} text without its last line feed */
export function downloadScenario(text) {
  const href = URL.createObjectURL(new Blob([text + "\n"], {type: "application/yaml"}));
  html("a", {href, download: `${/^name: ([\w-]{1,80})$/m.exec(text)?.[1] ?? "scenario"}.yaml`}).click();
  URL.revokeObjectURL(href);
}

/** Counts the requests, so that a late response with secrets cannot replace a newer one. */
let requests = 0;

/**
 * @param {LivePage} page
 * @param {boolean} withSecrets
 */
export async function saveScenario(page, withSecrets = false) {
  const request = ++requests;
  secrets.checked = withSecrets;
  secrets.onchange = () => saveScenario(page, secrets.checked);
  dialog.classList.remove("opening");
  show("Save as scenario", "Running the scenario, to compare it with this session…", false);
  const {ok, text} = await page.get(`scenario?secrets=${withSecrets}`);
  if (dialog.open && request === requests) show("Save as scenario", text, ok);
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark.
 * @param {File} file
 */
async function textOf(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return new TextDecoder(bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8").decode(bytes);
}

/**
 * @param {LivePage} page
 * @param {File} file
 */
async function play(page, file) {
  const {ok, text} = file.size > MAX_FILE_BYTES
    ? {ok: false, text: "The file is larger than 8 MiB. Use: swarmsim serve FILE --steps"}
    : await page.post(`scenario?file=${encodeURIComponent(file.name)}`, await textOf(file));
  if (!ok) {
    dialog.classList.add("opening");
    return show(`Cannot open ${file.name}`, text, false);
  }
  const {id, notes} = JSON.parse(text);
  await page.showBranch(id);
  page.notify(notes.join(" "));
}

/** @param {LivePage} page */
export function openScenario(page) {
  picker.value = "";
  picker.onchange = () => picker.files?.length && play(page, picker.files[0]);
  picker.click();
}
