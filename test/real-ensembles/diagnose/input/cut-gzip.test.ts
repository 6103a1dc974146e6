import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { runIn } from "../../../cli/fake-io.ts";

test("a compressed log without its end gets a warning and a diagnosis, and no error", async () => {
  const folder = mkdtempSync(join(tmpdir(), "zk-elect-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const packed = gzipSync(readFileSync("fixtures/logs/leader-crash/zookeeper-5.log"));
  writeFileSync(join(folder, "zk5.log.gz"), packed.subarray(0, -8));

  expect(await runIn(folder, ["diagnose", "zk5.log.gz"])).toMatchObject({
    code: 4,
    out: expect.stringContaining("Checked 1 log"),
    err: "zk-elect: zk5.log.gz: warning: the compressed file is damaged or truncated; only the intact part was read\n",
  });
});
