import { expect, test } from "vitest";
import { onPingResponse } from "../../../src/protocols/elasticsearch/rules/pinging.ts";
import type { Node } from "../../../src/protocols/elasticsearch/rules/state.ts";
import { run } from "../../cli/fake-io.ts";

test("a node records an answer to its ping without reading the earlier answers", () => {
  let reads = 0;
  let node = { role: { kind: "pinging", answers: null }, round: 1 } as Node;
  for (let sid = 1; sid <= 300; sid++) {
    const answer = new Proxy(
      { sid, master: null, version: 0 },
      {
        get: (target, key) => {
          reads++;
          return Reflect.get(target, key);
        },
      },
    );
    node = onPingResponse(node, answer, 1).state;
  }
  expect(reads).toBeLessThanOrEqual(300);
});

test("301 nodes elect the lowest id after their master fails", { timeout: 60_000 }, async () => {
  const argv = "explain --brief --servers 301 --leader 301 --fail 301 --protocol elasticsearch".split(" ");
  const { code, out } = await run(argv);
  expect(code).toBe(0);
  expect(out).toMatch(/^S1 /);
});
