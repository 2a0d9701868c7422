// The choice between light and dark, which holds for all pages of a site. Without one, the system decides.
import {store, stored} from "./stored.js";

const root = document.documentElement.dataset;

function applyTheme() {
  const theme = stored("theme");
  if (theme === "light" || theme === "dark") root.theme = theme;
}

export function toggleTheme() {
  const dark = root.theme ? root.theme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  store("theme", dark ? "light" : "dark");
  applyTheme();
}

// Another tab or frame may change it, also while the back button keeps this page.
for (const type of ["storage", "pageshow"]) addEventListener(type, applyTheme);
applyTheme();
