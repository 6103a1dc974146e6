// Creates the missing V8 code caches. Each argument is a command line for the built program. The script runs them all,
// and then saves the code that V8 compiled.
const { run, saveCodeCaches } = require("../../bin/load.cjs");

const commands = process.argv.splice(2);

function runNext() {
  const command = commands.shift();
  if (command === undefined) return;
  process.argv.splice(2, process.argv.length, ...command.split(" "));
  run();
  // Schedule an empty task, so that Node emits "beforeExit" again even if the command does no asynchronous I/O.
  setImmediate(() => {});
}

// Run the next command whenever the event loop is empty, which means that the previous one has finished.
process.on("beforeExit", runNext);
process.on("exit", saveCodeCaches);
runNext();
