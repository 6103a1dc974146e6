import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { wrap } from "../../../../src/core/render/text-width.ts";
import { formatShellCommand } from "../../../../src/core/text/shell-quote.ts";
import { diagnose } from "../../../../src/library/logs.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { listFiles } from "../../../support/list-files.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";
import { withEachDataAdvice } from "../support/check-finding.ts";
import { logOf } from "../support/log-builder.ts";
import { samples } from "../support/samples.ts";

/** In a Chinese sentence, a command stands out as several Latin words. So this needs no list of programs. */
const latinWords =
  /(?<=[\p{Script=Han}，：；、。（“] ?)[a-z][\w.-]*(?: [!-~]+)+(?= ?[\p{Script=Han}，：；、。）（”])/gu;
const terms = /^(?:headless Service|principal |service account|subject alternative name|zxid |server\.\d=)/;

slowTest("every command in a fix is marked as one, in English and Chinese", () => {
  const findings = samples.flatMap(withEachDataAdvice);
  const describeAll = (language: "en" | "zh-CN") =>
    findings.map((finding) => describeFinding(finding, diagnoseMessagesOf(language)));
  const chinese = describeAll("zh-CN");
  const found = [...new Set(chinese.flatMap(({ fix }) => fix.match(latinWords) ?? []))].filter(
    (one) => !terms.test(one),
  );
  expect(found).toContain("echo srvr | nc HOST 2181");
  const unmarked = [...describeAll("en"), ...chinese].flatMap(({ fix, commands }) =>
    found.filter((words) => fix.includes(words) && !commands.some((command) => command.includes(words))),
  );
  expect([...new Set(unmarked)]).toEqual([]);
});

sampleEach(["Ann's data", "data on the old disk, for a test", "备份，第二份"])(
  "the command for the folder %s stays on one line",
  async (name) => {
    const folder = join(import.meta.dirname, "../../../../fixtures/disks/one-wiped");
    const paths = listFiles(folder);
    const files = Object.fromEntries(paths.map((path) => [path.replace(folder, name), readFileSync(path)]));
    const { findings } = JSON.parse(await diagnose(files, { format: "json" }));
    const { inputs } = findings.find(({ kind }: { kind: string }) => kind === "newest-data");
    expect(await diagnose(files, { width: 40 })).toContain(`  ${formatShellCommand(["explain", ...inputs])}\n`);
  },
);

slowTest("a command stays whole in a numbered step, and in what an inconclusive report asks for", async () => {
  const damaged = logOf(1, [0, "Unable to load database on disk", "java.io.IOException: CRC check failed"]);
  for (const width of [40, 50, 60, 70]) {
    expect(await diagnose({ "zk1.log": damaged }, { width })).toContain("echo srvr | nc HOST 2181");
    expect(await diagnose({ "zk1.log": logOf(1, [0, "LOOKING"]) }, { width })).toContain(
      "zk-elect status HOST1:2181 HOST2:2181 HOST3:2181",
    );
  }
});

test("the sentence around a command is wrapped as usual", () => {
  expect(wrap("Run ss -ltnp, or ss -ltnp again. Try ping -M.", 1, ["ss -ltnp"])).toEqual([
    "Run",
    "ss -ltnp,",
    "or",
    "ss -ltnp",
    "again.",
    "Try",
    "ping",
    "-M.",
  ]);
});
