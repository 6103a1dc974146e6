// Runs the built program. A bundle in dist/cli is an array of chunks, each a function that returns its exports (see
// src/build/bundle-cli.mjs). Bundles are compiled on demand, with a V8 code cache if one fits this version of Node.
const fs = require("node:fs");
const path = require("node:path");
const vm = require("node:vm");

const folder = path.join(__dirname, "../dist/cli");
const cacheFileOf = (name) => path.join(folder, `${name}-${process.version}-${process.arch}.cache`);

/** The compiled bundles, by name. */
const bundles = new Map();

/** Identifies V8's current flags. A code cache fits only runs with the same flags. */
const flagsTag = () => require("node:v8").cachedDataVersionTag();

/** The tag before the program changed any flag. It is read late, because loading node:v8 takes time. */
let initialTag;

/** The `require` of the bundles. A relative path starts at dist/cli, not at this file. */
function requireExternal(name) {
  if (name === "node:v8") initialTag ??= flagsTag();
  return require(name.startsWith(".") ? path.join(folder, name) : name);
}

function compile(name) {
  const filename = path.join(folder, `${name}.cjs`);
  const cacheFile = cacheFileOf(name);
  const cachedData = fs.existsSync(cacheFile) ? fs.readFileSync(cacheFile) : undefined;
  // Bundles are ASCII, and latin1 is the fastest way to decode it.
  const script = new vm.Script(fs.readFileSync(filename, "latin1"), { filename, cachedData });
  return { script, chunks: script.runInThisContext() };
}

/** Runs the program with `process.argv`. Each call starts with fresh modules. */
function run() {
  const loaded = new Map();
  function loadChunk(name, index) {
    if (!bundles.has(name)) bundles.set(name, compile(name));
    const chunk = bundles.get(name).chunks[index];
    if (!loaded.has(chunk)) loaded.set(chunk, chunk(requireExternal, loadChunk));
    return loaded.get(chunk);
  }
  loadChunk("quick", 0);
}

/** Writes a code cache for each loaded bundle that had no usable one. Does nothing if the folder is read-only. */
function saveCodeCaches() {
  // Reading a long log changes V8's flags. No other run could use a cache that is written after that.
  if (initialTag !== undefined && flagsTag() !== initialTag) return;
  for (const [name, { script }] of bundles) {
    // The property is undefined if there was no cache.
    if (script.cachedDataRejected === false) continue;
    const unfinished = `${cacheFileOf(name)}.${process.pid}`;
    try {
      fs.accessSync(folder, fs.constants.W_OK);
      fs.writeFileSync(unfinished, script.createCachedData(), { flag: "wx" });
      fs.renameSync(unfinished, cacheFileOf(name));
    } catch {
      fs.rmSync(unfinished, { force: true });
    }
  }
}

module.exports = { run, saveCodeCaches, isBuilt: fs.existsSync(path.join(folder, "quick.cjs")) };
