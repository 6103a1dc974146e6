#!/usr/bin/env node
const { isBuilt, run, saveCodeCaches } = require("./load.cjs");

if (isBuilt) {
  run();
  // --help and --version run too little of the program to make a useful cache.
  if (/^\w/.test(process.argv[2] ?? "")) process.once("exit", saveCodeCaches);
} else {
  process.stderr.write("zk-elect: not installed yet; in its folder run: npm ci\n");
  process.exitCode = 2;
}
