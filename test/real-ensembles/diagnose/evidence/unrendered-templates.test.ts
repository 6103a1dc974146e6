/** Tests that placeholders in a configuration template are not reported as server problems. */
import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { cfg } from "../support/log-builder.ts";

const servers = (...hosts: readonly string[]) =>
  cfg([]) + hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888\n`).join("");

// A placeholder in the syntax of envsubst.
const variable = ["$", "{FIRST}"].join("");

sampleEach([
  [
    "Ansible",
    servers("{{ groups.zk[0] }}", "{{ groups.zk[1] }}"),
    "zoo.cfg:6: this input is a template: the placeholder {{ groups.zk[0] }}",
  ],
  [
    "Jinja's loops",
    `${cfg([])}{% for h in hosts %}\nserver.{{ loop.index }}={{ h }}:2888:3888\n{% endfor %}\n`,
    "{% for h in hosts %}",
  ],
  ["Puppet", cfg([1]).replace("/data", "<%= @dir %>"), "<%= @dir %>"],
  ["envsubst", servers(variable, "zk2"), variable],
])("an unrendered template is rejected: %s", async (_, text, told) => {
  const { code, out, err } = await run(["diagnose", "zoo.cfg"], { files: { "zoo.cfg": text } });
  expect({ code, out }).toEqual({ code: 2, out: "" });
  expect(err).toContain(told);
});

test("a placeholder in a comment is ignored", async () => {
  const files = { "zoo.cfg": `# {{ ansible_managed }}\n${cfg([1, 2, 3])}` };
  expect((await run(["diagnose", "zoo.cfg"], { files })).code).toBe(0);
});
