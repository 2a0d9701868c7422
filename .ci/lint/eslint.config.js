import js from "@eslint/js";
import globals from "globals";

// Files under src/main run in a browser; scripts and tests run in Node.js.
const pages = ["**/src/main/**"];

export default [
  js.configs.recommended,
  {
    linterOptions: {reportUnusedDisableDirectives: "error"},
    rules: {eqeqeq: "error", "no-var": "error", "prefer-const": "error"},
  },
  {files: pages.map(path => `${path}/*.{js,mjs}`), languageOptions: {globals: globals.browser}},
  {ignores: pages, languageOptions: {globals: globals.node}},
];
