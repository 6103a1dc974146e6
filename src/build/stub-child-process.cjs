// An empty replacement for node:child_process, which is slow to load. Commander needs it only for subcommands that are
// separate executables, and zk-elect has none.
module.exports = {};
