// @ts-check
// `npm start`: runs the program with the arguments after `--`, or `simulate` if there are none.
if (process.argv.length === 2) process.argv.push("simulate");
// npm runs scripts in the package's folder, but file names are relative to where the user typed the command.
process.chdir(process.env["INIT_CWD"] ?? ".");
require("../../bin/zk-elect.cjs");
