import { isLoopback } from "../../../../core/formats/hosts.ts";
import { groupBy, sortUnique } from "../../../../core/lists.ts";
import { settingsByHost } from "../../analysis/config-checks.ts";
import type { Rule } from "../../engine/rule.ts";
import type { ConfigFile, MountingContainer } from "../../evidence/zoo-cfg.ts";
import { findingFromFiles } from "../../facts/facts.ts";

export const sharedFolderRule: Rule<"shared-folder"> = {
  kind: "shared-folder",
  summary: "Two servers on one host have the same `dataDir`.",
  severities: ["error"],
  needs: ["zoo.cfg"],
  basis: "observed",
  check(facts) {
    // A container has its own file system, and a relative path depends on the working directory.
    const own = settingsByHost("dataDir", facts)
      .filter(({ config, value }) => config.ignored === undefined && /^(?:\/|[a-z]:)/i.test(value))
      .flatMap((one) => listVolumes(one.value, one.config).map((volume) => ({ ...one, volume })));
    return groupBy(own, ({ host, value, volume }) => `${host} ${withSlash(value)} ${volume}`).flatMap((group) => {
      const owners = sortUnique(group.flatMap(({ owner }) => owner ?? []));
      const evidence = group.map((one) => one.evidence);
      // A zoo.cfg of an unknown server may be a copy. Files with the same `clientPort` count as one server.
      const portOf = ({ settings }: ConfigFile) => settings.get("clientPort")?.value;
      const known = new Set(group.flatMap(({ owner, config }) => (owner === undefined ? [] : portOf(config))));
      const others = group.filter(({ owner, config }) => owner === undefined && !known.has(portOf(config)));
      const servers = new Set(others.map(({ config }) => portOf(config)));
      return owners.length + servers.size < 2
        ? []
        : [findingFromFiles("error", owners, evidence, { kind: "shared-folder", folder: group[0].value })];
    });
  },
  causedBy: [
    {
      kind: "port-collision",
      errorsOnly: true,
      because: "If the ports are the same too, the host name is what is wrong.",
      when: (_effect, cause) => !isLoopback(cause.host),
    },
    {
      kind: "members-differ",
      because: "One of the files has the wrong host.",
      when: (_effect, cause) => cause.how === "address",
    },
  ],
};

const withSlash = (path: string) => `${path.replace(/\/+$/, "")}/`;

const diskOfHost = "";

/** The volumes in which another server may have the same dataDir. */
function listVolumes(dataDir: string, { mountedBy }: ConfigFile): string[] {
  if (!mountedBy) return [diskOfHost];
  const sources = mountedBy.map((container) => findVolume(dataDir, container));
  return [...new Set(sources)].filter((source) => source !== "");
}

/** The source of the mount that holds a container's dataDir. Empty if there is none. */
function findVolume(dataDir: string, { mounts }: MountingContainer): string {
  const around = mounts.filter(({ target }) => withSlash(dataDir).startsWith(withSlash(target)));
  const [innermost] = around.toSorted((a, b) => b.target.length - a.target.length);
  return innermost?.source ?? "";
}
