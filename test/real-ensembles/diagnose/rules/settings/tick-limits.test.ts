import { myidFiles } from "../../support/case-inputs.ts";
import { cfg } from "../../support/log-builder.ts";
import { testInputs } from "../../support/near-misses.ts";

const ticking = (ms: number, ids = [1, 2, 3]) => cfg(ids).replace("tickTime=2000", `tickTime=${ms}`);

testInputs("short-ticks", [
  ["five ticks take half a second", { "zoo.cfg": ticking(100) }],
  ["five ticks take less", { "zoo.cfg": ticking(99, [1, 2]) }, { ms: 495 }],
  ["a standalone server waits for no peer", { "zoo.cfg": ticking(99, [1]) }],
  ["a tick of 0 is refused instead", { "zoo.cfg": ticking(0) }],
]);

const secondTicks = (ms: number, ids?: number[]) => ({ ...myidFiles(1, 2), "zk2/zoo.cfg": ticking(ms, ids) });
testInputs("ticks-differ", [
  ["the timeout ends at the next ping", secondTicks(200), { severity: "error", sids: [2] }],
  ["the timeout ends after the next ping", secondTicks(201), { severity: "note", sids: [2] }],
  ["the other server is standalone", secondTicks(200, [2])],
]);
