import { main } from "./main.ts";
import { createNodeIo } from "./node/platform.ts";

// The bundle is CommonJS, which has no top-level await.
main(process.argv.slice(2), createNodeIo()).then((code) => {
  process.exitCode = code;
});
