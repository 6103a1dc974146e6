import { expect } from "vitest";
import { run } from "../../cli/fake-io.ts";

interface LookupResult {
  terms: { id: string; text: string; not?: string; command: string }[];
  myths: { id: string; command: string }[];
  questions: { id: string }[];
  related?: { heading: string; command: string }[];
}

export async function lookUpTerm(term: string, lang = "en"): Promise<LookupResult> {
  const { code, out, err } = await run(["rules", term, "--json", "--lang", lang]);
  expect({ code, err }, term).toEqual({ code: 0, err: "" });
  return JSON.parse(out) as LookupResult;
}
