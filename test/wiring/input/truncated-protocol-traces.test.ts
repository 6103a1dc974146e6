/** Tests that a truncated trace of another protocol is shown up to the cut, with no claim about how the run ended. */
import { describe, expect, test } from "vitest";
import { protocols } from "../../../src/wiring/protocols/registry.ts";
import { run } from "../../cli/fake-io.ts";

interface Line {
  readonly type: string;
  readonly sid?: number;
  readonly to?: string;
}

/**
 * Returns the servers that are LEADING after these trace lines. Pauses are ignored, since these scenarios have none.
 */
function findLeadingServers(lines: readonly string[], initialLeader: number): number[] {
  const leading = new Set([initialLeader]);
  for (const line of lines.slice(1)) {
    const { type, sid, to } = JSON.parse(line) as Line;
    if (type !== "state" || sid === undefined) continue;
    if (to === "LEADING") leading.add(sid);
    else leading.delete(sid);
  }
  return [...leading];
}

describe.each(Object.keys(protocols))("a trace of %s that is cut short", (name) => {
  test("is explained with the leader at that point, wherever it is cut", async () => {
    const { out } = await run(["simulate", "five-server-restart", "--protocol", name, "--json"]);
    const lines = out.trimEnd().split("\n");
    for (let length = 2; length < lines.length; length += 7) {
      const cut = lines.slice(0, length);
      const files = { "cut.ndjson": `${cut.join("\n")}\n` };
      const { code, out: told, err } = await run(["explain", "cut.ndjson"], { files });
      expect({ code, err }).toEqual({ code: 0, err: "" });
      const leading = findLeadingServers(cut, 3);
      expect(leading.length).toBeLessThan(2);
      const [who = "there is no"] = leading.map((sid) => `S${sid} is the`);
      expect(told.split("\n")[0]).toMatch(
        new RegExp(`^At the end of the incomplete trace, ${who} (leader|controller|master)\\.$`),
      );
      const { out: full } = await run(["explain", "cut.ndjson", "--full"], { files });
      expect(full.split("\n")[0]).toBe(told.split("\n")[0]);
      expect(full).toContain("until the trace ends\n");
      for (const text of [told, full]) {
        expect(text).toContain(`The trace is cut off after line ${length}`);
        expect(text).not.toMatch(/to the end|until the run ends|Why not the others|Why nobody was elected/);
      }
      const { out: json } = await run(["explain", "cut.ndjson", "--json"], { files });
      expect(JSON.parse(json)).toMatchObject({
        leader: null,
        answer: { kind: "cut", leading },
        unknown: [{ kind: "cut", line: length }],
      });
    }
  });
});
