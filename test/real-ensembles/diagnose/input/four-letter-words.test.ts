import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach, slowTest } from "../../../support/tiers.ts";

const readRecording = (name: string) =>
  readFileSync(new URL(`../../../../fixtures/status/${name}`, import.meta.url), "utf8");
const recorded: Record<string, Record<string, string>> = JSON.parse(readRecording("every-word.json"));
const responsesTo = (word: string) => Object.values(recorded[word] ?? {});
const withCommands = (word: string, prompt: string) =>
  Object.entries(recorded[word] ?? {}).map(
    ([address, response]) => `${prompt} echo ${word} | nc ${address.replace(":", " ")}\n${response}`,
  );

async function diagnose(files: Record<string, string>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings = [], looked }: Partial<Diagnosis> = JSON.parse(out || "{}");
  return { code, problems: findings.filter(({ severity }) => severity !== "note"), configs: looked?.configs };
}

const layouts: [string, (word: string) => Record<string, string>][] = [
  ["one file each", (word) => Object.fromEntries(responsesTo(word).map((text, index) => [`zk${index + 1}.txt`, text]))],
  ["the output of a loop", (word) => ({ "all.txt": responsesTo(word).join("") })],
  ["a terminal", (word) => ({ "all.txt": withCommands(word, "[ops@admin ~]$").join("") })],
  ["a Windows file", (word) => ({ "all.txt": withCommands(word, "$").join("\n").replaceAll("\n", "\r\n") })],
];

describe.each(layouts)("a healthy ensemble's responses in %s", (_, layOut) => {
  sampleEach(Object.keys(recorded))("show no problem for %s", async (word) => {
    const { code, problems } = await diagnose(layOut(word));
    expect(problems).toEqual([]);
    expect(["conf", "mntr", "srvr", "stat"].includes(word) ? [0] : [2, 4]).toContain(code);
  });

  test("count as one configuration for each server", async () => {
    expect((await diagnose(layOut("conf"))).configs).toBe(4);
  });
});

slowTest("the responses to all words together are healthy", async () => {
  const words = Object.keys(recorded).filter((word) => word !== "mntr");
  const session = words.flatMap((word) => withCommands(word, "$")).join("\n");
  expect(await diagnose({ "all.txt": session, "mntr.txt": withCommands("mntr", "$").join("") })).toMatchObject({
    code: 0,
    problems: [],
  });
});

test.each(["observer", "read-only", "standalone"])(
  "the response to conf of a server in the state %s is valid",
  async (state) => {
    expect(await diagnose({ "conf.txt": readRecording(`${state}/conf.txt`) })).toMatchObject({ code: 0 });
  },
);

const [first = "", second = "", third = ""] = responsesTo("conf");

test("a response to conf does not contradict the settings of zoo.cfg that it leaves out", async () => {
  const members = first.match(/^server\..*\n/gm)?.join("");
  const zooCfg = `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nsslQuorum=true\n${members}`;
  const { problems } = await diagnose({ "zoo.cfg": zooCfg });
  expect((await diagnose({ "zoo.cfg": zooCfg, "a.txt": first, "b.txt": second })).problems).toEqual(problems);
});

test("responses to conf show which server has another list", async () => {
  const { problems } = await diagnose({ "all.txt": [first, second.replace(/^server\.4.*\n/m, ""), third].join("\n") });
  expect(problems).toMatchObject([{ kind: "members-differ", sids: [2], ids: [4] }]);
});

test.each([{ "zoo.cfg": first }, { "paste.txt": `$ cat zoo.cfg\n${first}` }])(
  "a response that was copied into zoo.cfg is invalid (%#)",
  async (files) => {
    expect(JSON.stringify((await diagnose(files)).problems)).toContain("peerType=0");
  },
);
