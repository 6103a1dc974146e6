// A mutant is the program with one small change, such as `<` for `<=`.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { importStryker, silentLogger } from "./stryker.mjs";

/** Stryker's names for changes to conditions, comparisons, negations, and calls such as `some` and `filter`. */
const mutators = ["ConditionalExpression", "LogicalOperator", "EqualityOperator", "BooleanLiteral", "MethodExpression"];

const oneLine = (code) => code.replace(/\s+/g, " ");

/** `rangesOf` returns the parts of a file to mutate, or true for all of it. */
async function instrument(files, rangesOf) {
  const { Instrumenter } = await importStryker("instrumenter", "index.js");
  const sources = files.map((name) => ({ name, content: readFileSync(name, "utf8"), mutate: rangesOf(name) }));
  return new Instrumenter(silentLogger).instrument(sources, { plugins: null, ignorers: [], excludedMutations: [] });
}

/** Returns the text at one of Stryker's locations, whose lines and columns start at 0. */
function textAt(lines, { start, end }) {
  const covered = lines.slice(start.line, end.line + 1);
  covered[covered.length - 1] = covered.at(-1).slice(0, end.column);
  return covered.join("\n").slice(start.column);
}

export async function listMutants(file) {
  const lines = readFileSync(file, "utf8").split("\n");
  const { mutants } = await instrument([file], () => true);
  return mutants
    .filter(({ mutatorName }) => mutators.includes(mutatorName))
    .map(({ location, replacement }) => ({
      file,
      location,
      line: location.start.line + 1,
      oldText: oneLine(textAt(lines, location)),
      newText: oneLine(replacement),
    }));
}

/** The choice depends on a mutant's text and not on its line, so a seed keeps most of its sample after an edit. */
export function sampleMutants(mutants, size, seed) {
  const seen = new Map();
  const ranked = mutants.map((mutant) => {
    const key = [seed, mutant.file, mutant.oldText, mutant.newText].join("\n");
    seen.set(key, (seen.get(key) ?? 0) + 1);
    const hash = createHash("sha256").update(`${key}\n${seen.get(key)}`);
    return { mutant, rank: hash.digest().readUIntBE(0, 6) };
  });
  ranked.sort((a, b) => a.rank - b.rank);
  const chosen = new Set(ranked.slice(0, size).map(({ mutant }) => mutant));
  return mutants.filter((mutant) => chosen.has(mutant));
}

/** Returns the sources with a switch for each mutant, and the mutants with the ids of their switches. */
export async function addSwitches(mutants) {
  const files = [...new Set(mutants.map(({ file }) => file))];
  const rangesOf = (name) => mutants.filter(({ file }) => file === name).map(({ location }) => location);
  const result = await instrument(files, rangesOf);
  const keyOf = (file, location, text) => JSON.stringify([file, location, text]);
  const ids = new Map(result.mutants.map((m) => [keyOf(m.fileName, m.location, oneLine(m.replacement)), m.id]));
  return {
    sources: result.files,
    mutants: mutants.map((mutant) => {
      const id = ids.get(keyOf(mutant.file, mutant.location, mutant.newText));
      if (id === undefined) throw new Error(`${mutant.file} changed while its mutants were listed`);
      return { ...mutant, id };
    }),
  };
}
