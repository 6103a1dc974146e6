// The texts that the program seeks in logs, as expressions for grep.
import { build } from "esbuild";

const source = `
  import { electionPatterns } from "./messages/election.ts";
  import { failurePatterns } from "./messages/index.ts";
  import { fileHeadingKeywords, idKeywords } from "./identity/writers.ts";
  import { abortedPattern, ensembleIdentityPatterns } from "./messages/startup-errors.ts";
  import { nonMemberVotePatterns } from "./messages/connection-errors.ts";
  import { KeywordIndex } from "./scan/keyword-index.ts";
  const wordsOf = (...patterns) => new KeywordIndex(patterns.flat(), [...idKeywords, ...fileHeadingKeywords]).words;
  export const trace = wordsOf(electionPatterns, ensembleIdentityPatterns, nonMemberVotePatterns, abortedPattern);
  export const diagnose = wordsOf(electionPatterns, failurePatterns);
`;

/** By the command that seeks them. */
export async function soughtTexts() {
  const resolveDir = new URL("../src/logs", import.meta.url).pathname;
  const { outputFiles } = await build({
    stdin: { contents: source, resolveDir, loader: "ts" },
    bundle: true,
    format: "esm",
    write: false,
  });
  const { trace, diagnose } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
  return { trace: expressionFor(trace), diagnose: expressionFor(diagnose) };
}

/** One that finds each line that has one of the words; some have a line break, as they begin or end a line. */
function expressionFor(words) {
  const escaped = words.map((word) => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  return escaped.map((word) => word.replace(/^\n/, "^").replace(/\n$/, "$")).join("|");
}
