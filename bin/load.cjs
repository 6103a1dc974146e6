// Runs the built program. A bundle in dist/cli is an array of chunks, each a function that returns its exports (see
// src/build/bundle-cli.mjs). Bundles are compiled on demand, with a V8 code cache if one fits this version of Node.
const fs = require("node:fs");
const path = require("node:path");
const vm = require("node:vm");
const { flagsTag, readCodeCaches, writeCodeCache } = require("./code-cache.cjs");

const folder = path.join(__dirname, "../dist/cli");

/** The compiled bundles, by name. */
const scripts = new Map();

/** The source of each bundle that had no usable cache, by its name. */
const uncached = new Map();

/** The tag before the program changed any flag. It is read late, because loading node:v8 takes time. */
let initialTag;

/** The `require` of the bundles. A relative path starts at dist/cli, not at this file. */
function requireExternal(name) {
  if (name === "node:v8") initialTag ??= flagsTag();
  return require(name.startsWith(".") ? path.join(folder, name) : name);
}

function compile(name) {
  const filename = path.join(folder, `${name}.cjs`);
  // Bundles are ASCII, and latin1 is the fastest way to decode it.
  const source = fs.readFileSync(filename, "latin1");
  for (const cachedData of readCodeCaches(name, source)) {
    const script = new vm.Script(source, { filename, cachedData });
    if (!script.cachedDataRejected) return script;
  }
  uncached.set(name, source);
  return new vm.Script(source, { filename });
}

/** Runs the program with `process.argv`. Each call starts with fresh modules. */
function run() {
  const bundles = new Map();
  const loaded = new Map();
  function loadChunk(name, index) {
    if (!scripts.has(name)) scripts.set(name, compile(name));
    if (!bundles.has(name)) bundles.set(name, scripts.get(name).runInThisContext());
    const chunk = bundles.get(name)[index];
    if (!loaded.has(chunk)) loaded.set(chunk, chunk(requireExternal, loadChunk));
    return loaded.get(chunk);
  }
  loadChunk("quick", 0);
}

function saveCodeCaches() {
  // Reading a long log changes V8's flags. No other run could use a cache that is written after that.
  if (initialTag !== undefined && flagsTag() !== initialTag) return;
  for (const [name, source] of uncached) writeCodeCache(name, source);
}

module.exports = { run, saveCodeCaches, scripts };
