import { expect } from "vitest";
import { runIn } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";

const withoutSpaces = (text: string) => text.replace(/\s/g, "");
const frozen = "test/suites/released/frozen";

sampleEach([
  ["fixtures/incidents/13-wipe-with-loss", "en", "discards all writes that the copied files lack, even newer ones."],
  ["fixtures/incidents/13-wipe-with-loss", "zh-CN", "较新的写入也不例外"],
  [`${frozen}/inputs/statefulset.yaml`, "en", "discards all writes that the chosen server lacks."],
  [`${frozen}/inputs/statefulset.yaml`, "zh-CN", "重建会丢弃所选服务器没有的所有写入。"],
])("a rebuild warns of newer writes only if it leaves files out: %s, %s", async (path, language, warning) => {
  const { out } = await runIn(".", ["diagnose", path, "--lang", language]);
  expect(withoutSpaces(out)).toContain(withoutSpaces(warning));
});

sampleEach([
  ["en", "Follow the steps of the other rebuild in this report, with S3 as the source."],
  ["zh-CN", "按本报告中另一处重建的步骤操作，以 S3 为数据来源。"],
])("two fixes that need the same rebuild print its steps once: %s", async (language, reference) => {
  const { out } = await runIn(".", ["diagnose", "fixtures/logs/wiped-majority", "--lang", language]);
  expect(out.match(/Get-FileHash/g)).toHaveLength(1);
  expect(withoutSpaces(out)).toContain(withoutSpaces(reference));
});
