import { main } from "./main.ts";
import { createNodeIo } from "./node/io.ts";

// No top-level await: the bundle is CommonJS.
main(process.argv.slice(2), createNodeIo()).then((code) => {
  process.exitCode = code;
});
