import { main } from "./main.ts";
import { createNodeIo } from "./node/files-and-streams.ts";

// Run the program. This uses `then` because the bundle is CommonJS, which has no top-level await.
main(process.argv.slice(2), createNodeIo()).then((code) => {
  process.exitCode = code;
});
