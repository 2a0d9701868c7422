import js from "@eslint/js";
import globals from "globals";
import {readFileSync} from "node:fs";

// Files under src/main run in a browser; scripts and tests run in Node.js.
const pages = ["**/src/main/**"];
const pageModules = pages.map(path => `${path}/*.{js,mjs}`);

// Only the rule about orchestrators applies to these.
const exempt = readFileSync(new URL("exempt.txt", import.meta.url), "utf8").split("\n").filter(line => line && !line.startsWith("#"));

// The orchestrators, their clients and their programs. Ids and classes such as docker-line belong to the terminal of any client.
const NAMES = String.raw`/swarm(?!sim)|kube|k8s|etcd|docker(?!-)/i`;
const IDENTITY = "/^(id|name|program)$/";
const OWNER = "/^(orchestrator|words|orchestratorOf|wordsOf)$/";
const identity = `MemberExpression[property.name=${IDENTITY}]:matches([object.name=${OWNER}], [object.property.name=${OWNER}], [object.callee.name=${OWNER}])`;
const ADVICE = "Add what differs to the Orchestrator in web/orchestrators/types.js, and ask that.";

export default [
  {...js.configs.recommended, ignores: exempt},
  {
    ignores: exempt,
    linterOptions: {reportUnusedDisableDirectives: "error"},
    rules: {eqeqeq: "error", "no-var": "error", "prefer-const": "error"},
  },
  {files: pageModules, languageOptions: {globals: globals.browser}},
  {ignores: pages, languageOptions: {globals: globals.node}},
  {
    files: pageModules,
    ignores: ["**/web/orchestrators/*", "**/web/model/comparison.js", "**/web/live/split-view.js"],
    rules: {
      "no-restricted-syntax": ["error",
        {
          selector: `:matches(Identifier[name=${NAMES}], PrivateIdentifier[name=${NAMES}], Literal[raw=${NAMES}], TemplateElement[value.raw=${NAMES}])`,
          message: `This names an orchestrator or one of its programs. ${ADVICE}`,
        },
        {
          selector: `:matches(BinaryExpression[operator=/^[!=]==?$/], SwitchStatement) > ${identity}`,
          message: `This asks which orchestrator runs. ${ADVICE}`,
        },
        {
          selector: "BinaryExpression[operator=/^[!=]==?$/] > :matches(Identifier[name='orchestrator'], MemberExpression[property.name='orchestrator'], CallExpression[callee.name='orchestratorOf'])",
          message: `This compares orchestrators. ${ADVICE}`,
        },
        {selector: "CallExpression > Literal[value='orchestrator']", message: "Only orchestratorOf reads the orchestrator of a recording."},
      ],
    },
  },
];
