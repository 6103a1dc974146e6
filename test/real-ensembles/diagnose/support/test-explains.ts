import { expect, test } from "vitest";
import type { Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { diagnoseFiles, type Files } from "./test-rule.ts";

/** The report on `files` has `cause`, and leaves out `effect` as explained. For each near miss, it has `effect` too. */
export function testExplains(cause: Kind, effect: Kind, files: Files, ...nearMisses: Files[]): void {
  const kindsFor = async (input: Files) => {
    const { findings, explained } = await diagnoseFiles(input);
    return { reported: findings.map(({ kind }) => kind), explained: explained.map(({ kind }) => kind) };
  };
  const exceptions = nearMisses.length === 0 ? "" : ", but not its near misses";
  test(`${cause} explains ${effect}${exceptions}`, async () => {
    const { reported, explained } = await kindsFor(files);
    expect(reported).toContain(cause);
    expect(explained).toContain(effect);
    for (const [index, input] of nearMisses.entries()) {
      const nearMiss = await kindsFor(input);
      expect(nearMiss.reported, `near miss ${index + 1}`).toContain(cause);
      // The cause and the effect can be of the same kind.
      const others = nearMiss.reported.toSpliced(nearMiss.reported.indexOf(cause), 1);
      expect(others, `near miss ${index + 1}`).toContain(effect);
      expect(nearMiss.explained, `near miss ${index + 1}`).not.toContain(effect);
    }
  });
}
