/** Tests that logs exported by consoles and APIs as one document get the same diagnosis as the original logs. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { run } from "../../../cli/fake-io.ts";
import { sample } from "../../../support/tiers.ts";

interface Row {
  readonly sid: number;
  readonly at: string;
  readonly line: string;
}

/** Two recordings. In the first, no line has a server id. In the second, only the exceptions reveal the fault. */
const recordings = ["three-confluent", "3.4.14-pause3-restart"].map((name) => {
  const folder = join(import.meta.dirname, "../../../../fixtures/logs", name);
  const files = readdirSync(folder).filter((file) => file.endsWith(".log"));
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file), "utf8")]));
});

function rowsOf(files: Readonly<Record<string, string>>): Row[] {
  const rows = Object.entries(files).flatMap(([file, text]) => {
    const sid = Number(/\d+/.exec(file)?.[0]);
    let at = "";
    return text
      .trimEnd()
      .split("\n")
      .map((line): Row => {
        at = /^\[?(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d),(\d{3})/.exec(line)?.slice(1).join(" ") ?? at;
        return { sid, at: at.replace(/^(\S+) (\S+) (\S+)$/, "$1T$2.$3Z"), line };
      });
  });
  return rows
    .map((row, index) => ({ row, index }))
    .sort((a, b) => a.row.at.localeCompare(b.row.at) || a.index - b.index)
    .map(({ row }) => row);
}

async function summarizeDiagnosis(files: Record<string, string>) {
  const { code, out } = await run(["diagnose", ...Object.keys(files), "--json"], { files });
  const { findings, service } = JSON.parse(out) as { findings: { kind: string; sids: number[] }[]; service: object };
  return { code, service, findings: findings.map(({ kind, sids }) => `${kind} ${sids}`) };
}

const pod = ({ sid }: Row) => `zk-${sid - 1}`;
const streams = (rows: readonly Row[]) =>
  [...new Set(rows.map(pod))].map((name) => ({
    stream: { app: "zk", pod: name },
    values: rows.filter((row) => pod(row) === name).map(({ at, line }) => [`${Date.parse(at)}000000`, line]),
  }));

const documents: Readonly<Record<string, (rows: readonly Row[]) => unknown>> = {
  "Loki's API": (rows) => ({ status: "success", data: { resultType: "streams", result: streams(rows) } }),
  "Google's console (newest first)": (rows) =>
    rows
      .toReversed()
      .map((row) => ({ textPayload: row.line, resource: { labels: { pod_name: pod(row) } }, timestamp: row.at })),
  Elasticsearch: (rows) => ({
    took: 3,
    hits: {
      total: { value: 9 },
      hits: rows.map((row) => ({
        _id: "x",
        _source: { "@timestamp": row.at, message: row.line, kubernetes: { pod: { name: pod(row) } }, tags: ["a"] },
      })),
    },
  }),
  "CloudWatch's events": (rows) => ({
    events: rows.map((row) => ({
      logStreamName: `zk/zookeeper-${row.sid}/4f0c`,
      timestamp: Date.parse(row.at),
      message: row.line,
    })),
  }),
  "a CloudWatch query": (rows) => ({
    results: rows.map((row) => [
      { field: "@timestamp", value: row.at },
      { field: "@message", value: row.line },
      { field: "@logStream", value: `zookeeper-${row.sid}` },
    ]),
    status: "Complete",
  }),
  "an Azure query": (rows) => ({
    tables: [
      {
        name: "PrimaryResult",
        columns: ["TimeGenerated", "PodName", "LogMessage"].map((name) => ({ name, type: "string" })),
        rows: rows.map((row) => [row.at, pod(row), row.line]),
      },
    ],
  }),
};

test.each(sample(Object.entries(documents), 1))(
  "a JSON export from %s gets the same diagnosis as the original logs",
  async (_, write) => {
    for (const files of recordings) {
      const expected = await summarizeDiagnosis(files);
      const document = write(rowsOf(files));
      expect(await summarizeDiagnosis({ "export.json": JSON.stringify(document) })).toEqual(expected);
      expect(await summarizeDiagnosis({ "export.json": JSON.stringify(document, undefined, 2) })).toEqual(expected);
    }
  },
);

/** Formatters for YAML exports, by tool. Long lines are folded at column 80, as most programs do. */
const yaml: Readonly<Record<string, (rows: readonly Row[]) => string>> = {
  "gcloud logging read": (rows) =>
    rows
      .toReversed()
      .map((row) => {
        const resource = { labels: { container_name: "zookeeper", pod_name: pod(row) }, type: "k8s_container" };
        return `---\n${stringify({ insertId: "1x", resource, textPayload: row.line, timestamp: row.at })}`;
      })
      .join(""),
  "aws logs --output yaml": (rows) =>
    stringify({
      events: rows.map((row) => ({
        eventId: "38",
        logStreamName: `zk/zookeeper-${row.sid}/4f0c`,
        message: row.line,
        timestamp: Date.parse(row.at),
      })),
      searchedLogStreams: [],
    }),
};

test.each(sample(Object.entries(yaml), 1))(
  "a YAML export from %s gets the same diagnosis as the original logs",
  async (_, write) => {
    for (const files of recordings)
      expect(await summarizeDiagnosis({ "export.yaml": write(rowsOf(files)) })).toEqual(
        await summarizeDiagnosis(files),
      );
  },
);

test("consecutive objects pretty-printed by jq are read with their line numbers", async () => {
  const [, files = {}] = recordings;
  const text = rowsOf(files)
    .map((row) => JSON.stringify({ message: row.line, podName: pod(row) }, undefined, 2))
    .join("\n");
  const { out } = await run(["diagnose", "out.json", "--json"], { files: { "out.json": text } });
  const { findings } = JSON.parse(out) as { findings: { kind: string; evidence: { line: number; text: string }[] }[] };
  expect(findings[0]?.kind).toBe("leader-silent");
  const [{ line = 0, text: said = "" } = {}] = findings[0]?.evidence ?? [];
  expect(text.split("\n")[line - 1]).toContain(said.slice(0, 30));
});

const cell = (text: string) => `"${text.replaceAll('"', '""')}"`;
const tables: Readonly<Record<string, { head: string; row: (row: Row) => readonly string[] }>> = {
  Grafana: { head: '"Time","Line","labels"', row: (row) => [row.at, row.line, JSON.stringify({ pod: pod(row) })] },
  Kibana: {
    head: '"@timestamp","kubernetes.pod.name",message',
    row: (row) => [`Nov ${Number(row.at.slice(8, 10))}, 2026 @ ${row.at.slice(11, 23)}`, pod(row), row.line],
  },
  Splunk: { head: '"_raw","_time",host', row: (row) => [row.line, row.at, `zk${row.sid}`] },
  Datadog: { head: "Date,Host,Service,Message", row: (row) => [row.at, `zk${row.sid}`, "zookeeper", row.line] },
};

test.each(Object.entries(tables))("a table exported by %s is read", async (name, { head, row }) => {
  for (const files of recordings.slice(0, name === "Kibana" ? 1 : 2)) {
    const rows = rowsOf(files).map((one) => row(one).map(cell).join(","));
    const expected = await summarizeDiagnosis(files);
    expect(await summarizeDiagnosis({ "export.csv": `${[head, ...rows].join("\n")}\n` })).toEqual(expected);
    expect(await summarizeDiagnosis({ "export.csv": `${[head, ...rows.toReversed()].join("\r\n")}\r\n` })).toEqual(
      expected,
    );
  }
});
