// Runs the built program once for each argument, then saves what V8 compiled as the code caches that are still missing.
const { run, saveCodeCaches } = require("../../bin/load.cjs");

const commands = process.argv.splice(2);

function runNext() {
  const command = commands.shift();
  if (command === undefined) return;
  process.argv.splice(2, process.argv.length, ...command.split(" "));
  run();
  // Give the event loop some work, because Node emits "beforeExit" again only if it had any, and a built-in scenario
  // needs no I/O.
  setImmediate(() => {});
}

// Run the next command whenever the event loop is empty, which means that the previous one has finished.
process.on("beforeExit", runNext);
process.on("exit", saveCodeCaches);
runNext();
