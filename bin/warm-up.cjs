// `node warm-up.cjs BUNDLE FILE` runs the most common commands, and then writes the bundle's compiled code to FILE.
const fs = require("node:fs");
const { run, scripts } = require("./load.cjs");

const [bundle, file] = process.argv.splice(2);
const languages = bundle.startsWith("zh") ? [bundle] : ["en", "zh-CN"];
const commands = languages.flatMap((language) =>
  ["simulate", "explain five-server-restart"].map((command) => `${command} --lang ${language}`),
);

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
process.on("exit", () => fs.writeFileSync(file, scripts.get(bundle).createCachedData()));
runNext();
