// Runs the built program once for each argument, then saves what V8 compiled as the code caches that are still missing.
const { run, saveCodeCaches } = require("../../bin/load.cjs");

const commands = process.argv.splice(2);

function runNext() {
  const command = commands.shift();
  if (command === undefined) return;
  process.argv.splice(2, process.argv.length, ...command.split(" "));
  run();
  // Node emits "beforeExit" again only if the event loop had work, and a built-in scenario needs no I/O.
  setImmediate(() => {});
}

// A command has finished when the event loop is empty.
process.on("beforeExit", runNext);
process.on("exit", saveCodeCaches);
runNext();
