import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { simulate } from "../../importers/simulate-text.ts";

const table = (zxids: string) => `sid,1,2,3\nzxid,${zxids}\n`;
const yaml = (zxids: string) => `zxids: [${zxids.replaceAll(",", ", ")}]`;

test.each([table, yaml])("a zxid without the 0x of the others is refused, and both hints run (%#)", async (write) => {
  const withFirst = (zxid: string) => write(`${zxid},0x100000009,0x100000008`);
  const { leader, err } = await simulate(withFirst("100000010"));
  expect(leader).toBeUndefined();
  const [asHex = "", asDecimal = ""] = err.match(/(?<=write )[\dx:]+/g) ?? [];
  expect(await simulate(withFirst(asHex))).toMatchObject({ leader: 1, err: "" });
  expect((await simulate(withFirst(asDecimal))).leader).toBe(2);
});

test.each(["100000010,1:9,1:8", "5000000010,0x5000000009,0x5000000008"])("--zxid %s is refused", async (zxids) => {
  expect(await run(["simulate", "--zxid", zxids])).toMatchObject({ code: 2, err: expect.stringContaining("write 0x") });
});

test.each([
  "100000010,100000009,100000008",
  "4294967306,0x100000009,0x100000008",
  "4304967296,0x100000009,4294967304",
  "10,0x9,0x8",
])("S1 wins with the zxids %s", async (zxids) => {
  expect((await simulate(table(zxids))).leader).toBe(1);
});
