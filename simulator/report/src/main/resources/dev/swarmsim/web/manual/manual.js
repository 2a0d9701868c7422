// Entry point of a page of the manual. It is linked into a plain script, which also runs in a page that is opened as a file.
import {keepOffline} from "../site/offline.js";
import {toggleTheme} from "../ui/theme.js";
import {SearchBox} from "./search-box.js";

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));

/** The way from this page to the manual's directory. */
const root = document.body.dataset.root ?? "";
const menu = element("manual-menu"), pages = element("manual-pages");

element("theme").onclick = toggleTheme;
menu.onclick = () => menu.setAttribute("aria-expanded", String(menu.getAttribute("aria-expanded") !== "true"));
pages.scrollTop = (/** @type {HTMLElement | null} */ (pages.querySelector("[aria-current]"))?.offsetTop ?? 0) - pages.clientHeight / 2;
// Without a column of their own, the contents would push the text out of view.
if (matchMedia("(max-width: 1100px)").matches) document.querySelector("#manual-contents details")?.removeAttribute("open");
new SearchBox(element("manual-search"), root);
keepOffline(`${root}../`);
