// @ts-check
// Installs the dependencies and builds the checkout, if needed. npm runs this script before `npm start` and `npm test`,
// and as `prepare` during an install from a git URL.
import { fileURLToPath } from "node:url";
import { setUp } from "./checkout.mjs";

try {
  setUp(fileURLToPath(new URL("../..", import.meta.url)));
} catch (error) {
  process.stderr.write(`zk-elect: cannot set up this checkout: ${error instanceof Error ? error.message : error}\n`);
  process.exitCode = 1;
}
