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
 * Unlike File.text(), a FileReader follows a byte order mark.
 *
 * @param {File} file
 * @returns {Promise<string>}
 */
const textOf = file => new Promise((resolve, reject) => {
  const reader = new FileReader();
  reader.onload = () => resolve(String(reader.result));
  reader.onerror = () => reject(reader.error);
  reader.readAsText(file);
});

/**
 * @param {LivePage} page
 * @param {File} file
 */
async function send(page, file) {
  if (file.size > MAX_FILE_BYTES) return {ok: false, text: "The file is larger than 8 MiB. Use: swarmsim serve FILE --steps"};
  const text = await textOf(file);
  if (text.includes("\ufffd")) return {ok: false, text: "The file is not UTF-8 text. Save it as UTF-8."};
  return page.post(`scenario?file=${encodeURIComponent(file.name)}`, text);
}

/**
 * @param {LivePage} page
 * @param {File} file
 */
async function play(page, file) {
  const {ok, text} = await send(page, file);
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
