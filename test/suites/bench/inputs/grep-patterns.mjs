// Builds grep patterns from the keywords that the program searches for in logs.
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const source = `
  import { electionPatterns } from "./patterns/election-messages.ts";
  import { failurePatterns } from "./patterns/failures.ts";
  import { fileHeadingKeywords, idKeywords } from "./read/line-author.ts";
  import { abortedPattern, ensembleIdentityPatterns } from "./patterns/startup-errors.ts";
  import { nonMemberVotePatterns } from "./patterns/connection-errors.ts";
  import { KeywordIndex } from "./read/pattern-index.ts";
  const wordsOf = (...patterns) => new KeywordIndex(patterns.flat(), [...idKeywords, ...fileHeadingKeywords]).words;
  export const trace = wordsOf(electionPatterns, ensembleIdentityPatterns, nonMemberVotePatterns, abortedPattern);
  export const diagnose = wordsOf(electionPatterns, failurePatterns);
`;

/** Returns the grep pattern for `trace` and the one for `diagnose`. */
export async function grepPatterns() {
  const resolveDir = fileURLToPath(new URL("../../../../src/real-ensembles/logs", import.meta.url));
  const { outputFiles } = await build({
    stdin: { contents: source, resolveDir, loader: "ts" },
    bundle: true,
    format: "esm",
    write: false,
  });
  const { trace, diagnose } = await import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
  return { trace: expressionFor(trace), diagnose: expressionFor(diagnose) };
}

/** Returns a pattern that matches any of the words. A leading or trailing newline in a word becomes a line anchor. */
function expressionFor(words) {
  const escaped = words.map((word) => word.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&"));
  return escaped.map((word) => word.replace(/^\n/, "^").replace(/\n$/, "$")).join("|");
}
