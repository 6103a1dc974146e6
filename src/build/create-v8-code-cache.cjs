// Creates the missing V8 code caches, which speed up start-up. Each argument is a zk-elect command line. The script
// runs them all, and then saves the code that V8 compiled.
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

// Node emits "beforeExit" when a command has finished all its work. Start the next command then.
process.on("beforeExit", runNext);
process.on("exit", saveCodeCaches);
runNext();
