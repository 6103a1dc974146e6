/** English messages of the settings rules. */

import { list, pluralForm, servers, spellOutCount } from "../../../locales/en/grammar.ts";
import { expandExponent } from "../../../locales/shared/numbers.ts";
import type { FindingOf } from "../../model/finding-helpers.ts";
import { duration } from "../../phrases/en/common.ts";
import { joinIfUsed, restart } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

const usualValues: Readonly<Record<string, number>> = { tickTime: 2000, initLimit: 10, syncLimit: 5 };

/** Returns the problem and the fix of a rejected setting, and the effect if the server may start after all. */
function describeRefusal({ problem, key, value, other }: FindingOf<"refused-setting">): [string, string, string?] {
  switch (problem) {
    case "zero":
      return [`${key} is 0, which ZooKeeper treats as not set.`, `Set ${key}=${usualValues[key]} on all servers.`];
    case "port-range":
      return [`${key}=${value} is not a valid port.`, `Set ${key} to a port from 1 to 65535.`];
    case "peer-type":
      return [`peerType=${value} is not a valid role.`, "Set peerType=observer or peerType=participant."];
    case "election-algorithm":
      return [
        `electionAlg=${value} selects an election algorithm that ZooKeeper 3.6 removed.`,
        "Remove electionAlg from zoo.cfg on all servers.",
        "A server of version 3.6 or later does not start.",
      ];
    case "needs":
      return key.endsWith("Address")
        ? [`${key} is set, but ${other} is not.`, `Set ${other}, or remove ${key}.`]
        : [`${key} is true, but ${other} is not.`, `Set ${other}=true, or set ${key}=false.`];
    case "session-timeouts":
      return [
        `The minimum session timeout (${value} ms) is above the maximum (${other} ms).`,
        "Lower minSessionTimeout or raise maxSessionTimeout. Their defaults are 2 and 20 ticks.",
      ];
    case "client-address":
      return [
        `${key} is ${value}, but the client ${key === "clientPort" ? "port" : "address"} in the server's own line is ${other}.`,
        "Use the same client address and port in both places, or remove the part after the semicolon from the server lines.",
      ];
    case "no-voter":
      return [
        "The configuration has no voting server.",
        "Add a server line without :observer for each voting server. For a standalone server, remove the server lines and standaloneEnabled=false.",
      ];
    case "one-voter":
      return [
        "The configuration has observers, but only one voting server.",
        "Use three voting servers. To keep a single one, set standaloneEnabled=false (ZooKeeper 3.5 or later).",
      ];
    case "several-addresses":
      return [
        `${key} has several addresses.`,
        "Check that all servers start with -Dzookeeper.multiAddress.enabled=true, or keep one address per server line.",
        "The server does not start unless its JVM has the option -Dzookeeper.multiAddress.enabled=true.",
      ];
    case "group-twice":
      return [`S${value} is listed more than once in the groups.`, `List S${value} in exactly one group.N line.`];
    case "group-member":
      return [`${key} contains ${value}, which is not the id of a voting server.`, `Remove ${value} from ${key}.`];
    case "no-data-dir":
      return [
        "dataDir is not set.",
        "Set dataDir to the folder that contains the server's myid file.",
        "If this is the whole file, the server does not start.",
      ];
  }
}

export const messages: Messages<
  | "bad-server-line"
  | "id-twice"
  | "line-ends"
  | "long-limit"
  | "misplaced-line"
  | "misread-key"
  | "misread-value"
  | "refused-setting"
  | "setting-missing"
  | "short-ticks"
  | "ticks-differ"
> = {
  "bad-server-line": {
    what: ({ key, value, keys }) =>
      keys.length > 1
        ? `The lines of ${list(keys)} are none that ZooKeeper understands: ${key}=${value}.`
        : `${key}=${value} is not a line that ZooKeeper understands.`,
    effect: () => "The server does not start.",
    cure: ({ value, bare }) =>
      bare
        ? "Put each IPv6 address in brackets: server.1=[2001:db8::1]:2888:3888."
        : /[,;\s]server\.\d+=/.test(value)
          ? "In zoo.cfg give each server a line of its own. In ZOO_SERVERS put a blank between them: neither a comma nor a semicolon parts them."
          : /^server\.\d+=|,[^,]+:\d+:\d+/.test(value)
            ? "Give each server a line of its own. ZOOKEEPER_SERVERS takes addresses alone, with a semicolon between them: zk1:2888:3888;zk2:2888:3888."
            : /[^\x20-\x7e]/.test(value)
              ? "Type that line anew in ASCII: characters stand there that cannot be seen, or look like : and digits."
              : "Write server.N=host:2888:3888, with :observer behind it where it is one.",
  },
  "id-twice": {
    what: ({ id, times }) => `server.${id} is written ${times === 2 ? "twice" : `${spellOutCount(times)} times`}.`,
    effect: ({ times, alone }) =>
      alone
        ? "Only the last one counts, and a list of one is no ensemble: each server runs alone, with data of its own."
        : `Only the last one counts: the other ${times === 2 ? "server does" : "servers do"} not belong to the ensemble.`,
    cure: ({ id, times, free, alone }) => {
      const fix =
        free !== undefined
          ? `Write server.${free} in the ${free > id ? "second" : "first"} of these lines, alike on all, and ${free} into the myid file of that server.`
          : `Give each server an id of its own (server.1, server.2${times > 2 ? ", server.3" : ""}, …), alike on all, and write that number into its myid file.`;
      return alone ? joinIfUsed(fix) : fix;
    },
  },
  "line-ends": {
    what: () => "zoo.cfg has line ends of Windows (CRLF).",
    effect: () =>
      "The server reads the file correctly, but on Linux, zkServer.sh status fails although the server is running. Up to version 3.5.2, zkServer.sh stop fails too.",
    cure: ({ sids }) =>
      `Take them away (sed -i 's/\\r$//' zoo.cfg), then ${restart(sids)}, and ask for the status once more.`,
  },
  "long-limit": {
    what: ({ key, ticks, ms, keys }) =>
      `${list(keys)} ${pluralForm(keys, "is", "are")} given in ticks, not in ms: ${key}=${ticks} is ${duration(ms)}.`,
    effect: () => "For so long servers wait for one that is gone, or hangs, before they elect another leader.",
    cure: ({ keys }) =>
      `Set ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}, alike on all servers; large data need a larger initLimit.`,
  },
  "misplaced-line": {
    what: ({ keys }) => `${list(keys)} ${pluralForm(keys, "stands", "stand")} beside dynamicConfigFile.`,
    effect: () => "The server does not start: its members may stand in the dynamic file alone.",
    cure: ({ keys }) => `Move ${list(keys)} to the dynamic file, or remove dynamicConfigFile.`,
  },
  "misread-key": {
    what: ({ key, keys, read }) =>
      keys.length > 1
        ? `ZooKeeper does not know ${list(keys)} as they are written: it reads the first as "${read}".`
        : `ZooKeeper reads ${key} as "${read}", a setting that it does not know.`,
    effect: ({ keys }) =>
      keys.every((key) => /^server\./.test(key))
        ? `To the server ${list(keys)} ${pluralForm(keys, "does", "do")} not exist: it counts quorums of another ensemble.`
        : `${list(keys)} ${pluralForm(keys, "is", "are")} not set.`,
    cure: ({ key, keys, read }) =>
      /^[\x21-\x7e]+$/.test(read)
        ? `Write ${list(keys)}${read.toLowerCase() === key.toLowerCase() ? ", with just these capitals" : ""}.`
        : `Type the ${pluralForm(keys, "line", "lines")} of ${list(keys)} anew: ${pluralForm(keys, "a character stands", "characters stand")} there that cannot be seen. Save the file as UTF-8 without a byte-order mark (BOM).`,
  },
  "misread-value": {
    what: ({ key, keys, read, want, comment }) => {
      if (want === "port")
        return `${pluralForm(keys, "A blank stands", "Blanks stand")} beside a port in the ${pluralForm(keys, "line", "lines")} of ${list(keys)}.`;
      if (keys.length > 1)
        return comment
          ? `ZooKeeper takes the comments behind ${list(keys)} for a part of their values.`
          : `ZooKeeper cannot use the values of ${list(keys)} as they are written: ${key} is "${read}".`;
      const is = { path: "", text: "", number: ", which is not a number", switch: ", which is not true or false" };
      return `ZooKeeper reads ${key} as "${read}"${is[want]}.`;
    },
    effect: ({ want, readAsFalse, keys }) =>
      readAsFalse
        ? "This version of ZooKeeper treats the value as false. From version 3.7, the server does not start."
        : want === "switch" && !keys.some((key) => /^(?:standalone|reconfig)Enabled$/.test(key))
          ? "From ZooKeeper 3.7, the server does not start. Older versions treat the value as false."
          : want === "path"
            ? "It looks for its files there, and finds none."
            : want === "port"
              ? "From 3.5 on the server takes it for a part of the number, and does not start."
              : "The server does not start.",
    cure: ({ want, comment, read }) =>
      comment
        ? "Give each comment a line of its own: behind a value it is a part of that."
        : want === "switch"
          ? "Write true or false, without quotes."
          : want === "port"
            ? "Delete each blank there, also at the end of the line, where nobody sees it (sed -i 's/[[:blank:]]*$//' zoo.cfg)."
            : want === "path"
              ? "Write the path alone: no quotes, and / or \\\\ in place of a single backslash."
              : expandExponent(read)
                ? `Write it out, ${expandExponent(read)}; Helm shortens large numbers unless they stand in quotes in its values.`
                : "Write the value alone: no unit, no quotes.",
  },
  "refused-setting": {
    what: (finding) => describeRefusal(finding)[0],
    effect: (finding) => describeRefusal(finding)[2] ?? "The server does not start.",
    cure: (finding) => describeRefusal(finding)[1],
  },
  "ticks-differ": {
    what: ({ sids, tickMs, otherTickMs }) =>
      `tickTime is ${tickMs} ms on ${sids.length === 0 ? "one server" : servers(sids)}, but ${otherTickMs} ms on another server.`,
    effect: ({ severity, timeoutMs, otherTickMs }) =>
      severity === "error"
        ? `A follower with the shorter tick waits only ${timeoutMs} ms for the leader. A leader with the longer tick pings every ${otherTickMs / 2} ms, so that follower keeps disconnecting.`
        : "Timeouts differ between servers, and the default limits for session timeouts do too.",
    cure: ({ otherTickMs }) => `Use one value on all servers, such as tickTime=${otherTickMs}.`,
  },
  "setting-missing": {
    what: ({ keys }) => `${list(keys)} ${pluralForm(keys, "is", "are")} not set.`,
    effect: ({ keys }) => `ZooKeeper does not start as part of an ensemble without ${pluralForm(keys, "it", "them")}.`,
    cure: ({ keys }) => `Write ${list(keys.map((key) => `${key}=${key === "initLimit" ? 10 : 5}`))}.`,
  },
  "short-ticks": {
    what: ({ tickMs }) => `tickTime is ${tickMs} ms: it is given in ms, not in seconds.`,
    effect: ({ ms }) => `Leader and followers part when they hear nothing of each other for ${ms} ms.`,
    cure: () => "Set tickTime=2000, alike on all servers.",
  },
};
