// Usage: node batch.mjs MODULE
// Passes each line of the input to the module's `batch`, and prints the result as one JSON string.
import process from "node:process";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

/** @type {{batch: (request: string) => string}} */
const { batch } = await import(pathToFileURL(process.argv[2]).href);

/**
 * @param {string} request
 * @returns {string} the result, or the stack trace of an exception on one line
 */
function execute(request) {
  try {
    return batch(request);
  } catch (error) {
    return `throws ${error} ${error instanceof Error ? error.stack : ""}`.replace(/\(file:.*|\n */g, " ");
  }
}

for await (const request of createInterface({ input: process.stdin })) {
  process.stdout.write(`${JSON.stringify(execute(request))}\n`);
}
