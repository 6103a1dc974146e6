import { execFileSync } from "node:child_process";
import fc from "fast-check";
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleRuns } from "../../../support/tiers.ts";
import { serverLines } from "../support/compose-builder.ts";

const start = (name: number | string, id = name, options = "") =>
  `docker run -d --name zk${name} --network zk ${options} -e ZOO_MY_ID=${id} -e ZOO_SERVERS="$LIST" zookeeper:3.9`;
const startAll = (ids: readonly number[]) => ids.map((id, index) => start(index + 1, id)).join("\n");
const list = `LIST="${serverLines()}"`;

const diagnose = (script: string, ...options: string[]) =>
  run(["diagnose", "up.sh", ...options], { files: { "up.sh": `${script}\n` } });

const shortList = serverLines().replace(/ server\.3.*/, "");

/** Each sets LIST to S1, S2 and S3. */
const waysToList = [
  list,
  `export TZ=UTC ${list}`,
  `${list}\nLIST=\${ZK_LIST:-$LIST}`,
  `${list}\nif [ -n "$1" ]; then LIST=$1; fi`,
  `if [ -z "$LIST" ]; then\n${list}\nfi`,
  `if [ -z "$SMALL" ]; then\n${list}\nelse\nLIST="${shortList}"\nfi`,
  'LIST=""\nfor k in 1 2 3; do LIST+=" server.$k=zk$k:2888:3888;2181"; done',
  'for k in 1 2 3 4; do\n[ $k = 4 ] && continue\nLIST="$LIST server.$k=zk$k:2888:3888;2181"\ndone',
  `LIST="${shortList}"\nread -r LIST <<< "${serverLines()}"`,
];

/** Each starts one container for each id. */
const waysToStart: ((ids: readonly number[]) => string)[] = [
  startAll,
  (ids) => ids.map((id, index) => `ID=${id}; ${start(index + 1, "$ID")} || exit 1`).join("\n"),
  (ids) => `n=0\nfor id in ${ids.join(" ")}; do\nn=$((n + 1))\n${start("$n", "$id")}\ndone`,
  (ids) => `n=0\nfor id in ${ids.join(" ")} 9; do\nlet n++\nif [ $n -le 3 ]; then ${start("$n", "$id")}; fi\ndone`,
  (ids) => `for id in 0 ${ids.join(" ")}; do\n[ $id = 0 ] && continue\n${start("$((++n))", "$id")}\ndone`,
  (ids) => `for id in ${ids.join(" ")} 9; do\n${start("$((++n))", "$id")}\nif [ $n = 3 ]; then break; fi\ndone`,
  (ids) =>
    `for n in 1 2 3; do\ncase $n in\n1) ID=1;;\n2) ID=${ids[1]};;\n*) ID=${ids[2]};;\nesac\n${start("$n", "$ID")}\ndone`,
  (ids) => `if [ -z "$OLD" ]; then\n${startAll(ids)}\nelse\n${startAll([1, 2, 3])}\nfi`,
  (ids) => `${startAll(ids)}\n[ -z "$BIG" ] && exit 0\n${start(4)}`,
  (ids) => `${start(1, 3)}\ndocker rm -f zk1\n${startAll(ids)}`,
  (ids) => `up() {\n${start("$1", "$2")}\n}\n${ids.map((id, index) => `up ${index + 1} ${id}`).join("\n")}`,
  (ids) => `ID=1\nup() {\n${start("$((++n))", "$ID")}\n}\n${ids.map((id) => `ID=${id}\nup`).join("\n")}`,
  (ids) => `up() {\n${startAll(ids)}\n}\nshow() {\nlocal LIST=none\n}\nshow\nup`,
  (ids) =>
    `ID=3\nup() {\n${start(3, "$ID")}\n}\nlast() {\nlocal ID=${ids[2]}\nup\n}\n${startAll(ids.slice(0, 2))}\nlast`,
  (ids) => `n=0\nwhile read -r id; do\nlet n++\n${start("$n", "$id")}\ndone <<EOF\n${ids.join("\n")}\nEOF`,
];

const surroundings: ((commands: string) => string)[] = [
  (commands) => commands,
  (commands) => `main() {\n${commands}\n}\nmain "$@"`,
  (commands) => `if [ $# = 0 ]; then\n${commands}\nfi`,
  (commands) => `case \${1:-up} in\nup)\n${commands}\n;;\ndown) docker rm -f zk1 zk2 zk3;;\nesac`,
];

/** Runs the script with a function in the place of docker. Are the ids of the remaining containers other than 1, 2 and 3? */
function isFaultyInBash(script: string): boolean {
  const fakeDocker = 'PATH=/nonexistent; docker() { echo "$*"; }';
  const output = execFileSync("bash", ["--norc", "-c", `${fakeDocker}\n${script}`], {
    encoding: "utf8",
    env: { PATH: process.env["PATH"] },
  });
  const containers = new Map<string, string>();
  for (const call of output.trim().split("\n")) {
    const [name = ""] = /\bzk\d/.exec(call) ?? [];
    if (call.startsWith("rm")) containers.delete(name);
    else containers.set(name, call);
  }
  expect(containers.size).toBe(3);
  const ids = Array.from(containers.values(), (call) => /ZOO_MY_ID=(\d+) .*server\.\1=/.exec(call)?.[1]);
  return ids.includes(undefined) || new Set(ids).size < ids.length;
}

test("a script gets no all-clear if bash starts a faulty ensemble, and no error if it starts a healthy one", async () => {
  const scripts = fc
    .tuple(
      fc.constantFrom(...waysToList),
      fc.constantFrom(...waysToStart),
      fc.constantFrom(...surroundings),
      fc.constantFrom([1, 2, 3], [1, 3, 2], [1, 2, 2], [1, 7, 3]),
    )
    .map(([setList, startIds, surround, ids]) => `${setList}\n${surround(startIds(ids))}`);
  const codes = new Set<number>();
  const check = async (script: string) => {
    const { code } = await diagnose(script);
    codes.add(code);
    expect([isFaultyInBash(script) ? 1 : 0, 2, 4]).toContain(code);
  };
  const examples: [string][] = [[`${list}\n${startAll([1, 2, 3])}`], [`${list}\n${startAll([1, 2, 2])}`]];
  await fc.assert(fc.asyncProperty(scripts, check), { ...sampleRuns(400), examples });
  expect([...codes]).toEqual(expect.arrayContaining([0, 1, 4]));
});

const duplicates = startAll([1, 2, 2]);

test.each([
  ["a condition around all commands", `if [ "$1" = up ]; then\n${duplicates}\nfi`],
  ["a function around all commands", `up() {\n${duplicates}\n}\n"$@"`],
  ["a usage check", `[ "$1" = -h ] && exit 0\n${duplicates}`],
  ["another branch with a healthy server", `if [ -z "$1" ]; then\n${duplicates}\nelse\n${start(3)}\nfi`],
  ["a stop at the first failure", duplicates.replaceAll("\n", " || exit 1\n")],
  ["a cleanup before and after", `docker rm -f $(docker ps -aq)\n${duplicates}\ndocker rm -f zk1 zk2 zk3`],
  ["docker rm on the next host", `for host in a b; do\nssh $host docker rm -f zk\nssh $host ${start("", 1)}\ndone`],
  ["a list that an argument may replace", `[ -n "$1" ] && LIST=$1\n${start(7)}`],
  ["a default id that an argument may replace", `ID=\${1:-7}\n${start(1, "$ID")}`],
  ["a sourced file", `ID=7\nsource common.sh\n${start(1, "$ID")}`],
  ["a branch for each host, if each has the fault", `case $1 in\na) ${start(7)};;\nb) ${start(8)};;\nesac`],
])("%s does not excuse a fault", async (_, commands) => {
  expect((await diagnose(`${list}\n${commands}`)).code).toBe(1);
});

test.each([
  ["a condition may skip it", `${start(1)}\n[ -n "$BIG" ] && ${start(4)}`, 3],
  ["continue may skip it", `for id in 0 1 2; do\n[ $id = 0 ] && continue\n${start("$id")}\ndone`, 4],
  ["it is in if and in else", `if [ -n "$1" ]; then\n${start(1)}\nelse\n${start(1)}\nfi`, 5],
  ["docker rm removes its container", `${start(1)}\ndocker rm -f zk1\n${start(1)}`, 2],
  ["a function may remove its container", `down() { docker rm -f zk1; }\n${start(1)}\ndown\n${start(1)}`, 3],
  ["its id is a placeholder", `ID=0\nwhile getopts i: o; do ID=$OPTARG; done\n${start(2, "$ID")}\n${start(1)}`, 4],
  ["one branch gives it an unlisted id", `if [ $H = a ]; then ID=1; else ID=7; fi\n${start(1, "$ID")}`, 3],
  ["its function is called again", `up() {\n${start("$1", 1)}\n}\nup a\nup b`, 3],
  ["break may skip its next turn", `for attempt in 1 2 3; do\n${start(1)} && break\ndone`, 3],
  ["its loop has unknown turns", `for host in $HOSTS; do\n${start("$host", 1)}\ndone`, 3],
  ["it repeats with an unknown list", `up() {\nLIST=$(cat list)\n${start("$1", 1)}\n}\nup a\nup b`, 4],
  ["its list is in an env file", "docker run -e ZOO_MY_ID=1 --env-file zk.env zookeeper:3.9", 2],
])("the report is inconclusive, and names the line of a command, if %s", async (_, commands, line) => {
  const { code, out } = await diagnose(`${list}\n${commands}`, "--json");
  const { verdict, findings } = JSON.parse(out);
  expect([code, findings, verdict.doubt.commands]).toEqual([4, [], [{ file: "up.sh", line }]]);
});

test.each([
  [2, "duplicate-sid"],
  [7, "not-in-list"],
])("a command with the id %i that may never run is named with its problem, %s", async (id, kind) => {
  const commands = [start(1), start(2), start(3, id)].map((one, index) => `docker start zk${index + 1} || ${one}`);
  for (const language of ["en", "zh-CN"]) {
    const { code, err } = await diagnose([list, ...commands].join("\n"), "--lang", language);
    expect([code, err.match(/up.sh:\d|\[.*\]/g)]).toEqual([4, ["up.sh:4", `[${kind}]`]]);
  }
});

test("a problem that two commands may cause is named once on each line", async () => {
  const { err } = await diagnose(
    `${list}\n${startAll([1, 2, 3])}\nif [ -n "$BIG" ]; then\n${start("a")}\n${start("b")}\nfi`,
  );
  expect(err.match(/\[.*\]/g)).toEqual(["[myid-not-number]", "[myid-not-number]"]);
});

test.each([
  ["en", "Inconclusive: The docker run command at up.sh:3 could"],
  ["zh-CN", "up.sh:3 处的 docker run 命令"],
])("the text in %s names that line too", async (language, text) => {
  const { out } = await diagnose(`${list}\n${start(1)}\n${start(2, "$1")}`, "--lang", language);
  expect(out).toContain(text);
});

test.each([
  ["chooses the id by host", `ID=0\ncase $H in\na) ID=1;;\nb) ID=2;;\n*) exit 1;;\nesac\n${start(1, "$ID")}`],
  ["starts only the missing containers", [1, 2, 3].map((id) => `docker start zk${id} || ${start(id)}`).join("\n")],
  ["chooses other options", `A=""; B=-i\n[ -n "$1" ] && A="-e X=1"\n[ -n "$2" ] && B=-t\n${start(1, 1, "$A $B")}`],
  ["has a default id", `ID=1\n[ -n "$1" ] && ID=$1\n${start(1, "$ID")}`],
  ["names its variable in a prompt", `id=1\nread -rp "Start the server with id $id? " answer\n${start(1, "$id")}`],
  ["reuses its variable in a function", `id=1\nstop() { for id in 1 2; do :; done; }\n${start(1, "$id")}\nstop`],
  ["writes a note with the word then", `${start(1)}\ncat > notes.txt <<EOF\nWait,\nthen connect.\nEOF`],
  ["has a local variable of the same name", `id=1\nclean() { local id=$1; }\nclean 2\n${start(1, "$id")}`],
  ["has such a variable in a later function", `id=1\nup() { ${start(1, "$id")}; }\nclean() { local id=$1; }\nup`],
  [
    "names a function as docker does",
    `id=1\nstart() { ${start(1, "$id")}; }\nresume() { local id=$1; docker start $id; }`,
  ],
  ["copies its id to a local variable", `id=1\nup() { local id=$id; ${start(1, "$id")}; }\nup`],
  ["declares such a variable", `id=1\nup() { ${start(1, "$id")}; }\nclean() { declare id=$1; }\nup`],
  ["exports its list", `export ZOO_SERVERS=$LIST\n${start(1).replace('="$LIST"', "")}`],
])("a healthy script that %s gets an all-clear", async (_, commands) => {
  expect(await diagnose(`${list}\n${commands}`)).toMatchObject({ code: 0, err: "" });
});

test.each([
  `change\n${start(1, "$ID")}`,
  `time change\n${start(1, "$ID")}`,
  `prepare() { change; }\nprepare\n${start(1, "$ID")}`,
  `while read -r host; do\n${start(1, "$ID")}\nchange\ndone`,
])("an id that a function changes gets no answer in %j", async (commands) => {
  expect((await diagnose(`${list}\nID=1\nchange() { ID=7; }\n${commands}`)).code).toBe(2);
});

const localIds = [
  "main() { local ID=7; up; }",
  "main() { local ID; ID=7; retry up; }",
  "prepare() { up; }\nboot() { prepare; }\nmain() { local ID=7; boot; }",
];

test.each(localIds)("a caller's local id gets no answer in %j", async (main) => {
  expect((await diagnose(`${list}\nID=1\nup() { ${start(1, "$ID")}; }\n${main}\nmain`)).code).toBe(2);
});

test.each([
  ...localIds,
  "main() { ID=7; up; }",
  "main() { for ID in 1 7; do up; done; }",
  "node() { ID=$1; up; }\nmain() { node 1; node 7; }",
])("the id of a caller above the function gets no answer in %j", async (main) => {
  expect((await diagnose(`${list}\nID=1\n${main}\nup() { ${start(1, "$ID")}; }\nmain`)).code).toBe(2);
});

test.each([
  [`ID=\${1:-$ID}\nup`, [0, 1]],
  [`main() { ID="\${1:-$ID}"; up; }\nmain "$@"`, [0, 1]],
  [`main() { local ID=\${MY_ID:-\${ID}}; up; }\nmain`, [0, 1]],
  [`node() { ID=\${1:-$ID}; up; }\nnode 2`, [2, 2]],
  [`MY_ID=2\nID=\${MY_ID:-$ID}\nup`, [2, 2]],
  [`OTHER=2\nID=\${1:-$OTHER}\nup`, [2, 2]],
])("a function keeps a default id only if nothing but the user overrides it, in %j", async (rest, codes) => {
  const codeOf = async (id: number) =>
    (await diagnose(`${list}\nID=${id}\nup() { ${start(1, "$ID")}; }\n${rest}`)).code;
  expect([await codeOf(1), await codeOf(7)]).toEqual(codes);
});

test.each([
  ["ID=1; up", 0],
  ["local ID=7; up", 1],
  ["ID=1; up; ID=7; up", 2],
  ["for n in 7 1; do ID=$n; up; done", 2],
  ["for n in 1 2 3 4; do ID=$((ID + 1)); up; done", 2],
])("a function knows an id that only its caller sets, and only once: %j gives %i", async (main, code) => {
  const script = `${list}\nn=1\nmain() { ${main}; }\nup() { ${start(1, "$ID")}; }\nmain`;
  expect((await diagnose(script)).code).toBe(code);
});

test.each([
  [`main() { if [ "$1" = spare ]; then ID=7; fi; up; }\nmain`, 2],
  [`main() { [ -n "$SPARE" ] && ID=7; up; }\nmain`, 2],
  ["second() { local ID=2; up; }\nup\nsecond", 2],
  ["spare() { local ID=7; up; }\nspare", 1],
  ["main() { ID=7; up || up; }\nmain", 1],
])("a function knows a caller's id only if every call gets it: %j gives %i", async (rest, code) => {
  expect((await diagnose(`${list}\nup() { ${start(1, `\${ID:-1}`)}; }\n${rest}`)).code).toBe(code);
});

test.each([
  ["", "main() { ID=0; up; }\nmain"],
  ["ID=0", `ID=\${1:-$ID}\nup`],
])("the placeholder id 0 is no fault in a function, between %j and %j", async (above, below) => {
  expect((await diagnose(`${list}\n${above}\nup() { ${start(1, "$ID")}; }\n${below}`)).code).toBe(2);
});

test("a function keeps its own default for an argument of main", async () => {
  const script = `${list}\nup() { ${start(1, `\${ID:-1}`)}; }\nmain() { ID=$1; up; }\nmain "$@"`;
  expect((await diagnose(script)).code).toBe(0);
});

test.each(["declare -g ID=7", "ID=7; declare -p ID"])("%s in a function changes the global id", async (body) => {
  const script = `${list}\nID=1\nchange() { ${body}; }\nchange\n${start(1, "$ID")}`;
  expect((await diagnose(script)).code).toBe(2);
});

test("a script that lacks a fi gets no answer", async () => {
  expect((await diagnose(`${list}\n${start(1)}\nif true; then\n${start(2)}`)).code).toBe(2);
});

test("prose around pasted commands is no condition", async () => {
  const stdin = `${list}\n${start(1)}\nthen I ran\n${start(2, 1)}\n`;
  expect((await run(["diagnose", "-"], { stdin })).out).toContain("[duplicate-sid]");
});
