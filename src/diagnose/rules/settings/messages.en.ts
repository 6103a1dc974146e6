/** English messages of the settings rules. */

import { list, pluralForm, spellOutCount } from "../../../locales/en/grammar.ts";
import { expandExponent } from "../../../locales/shared/numbers.ts";
import { duration } from "../../phrases/en/common.ts";
import { joinIfUsed, restart } from "../../phrases/en/procedures.ts";
import type { Messages } from "../../phrases/messages.ts";

export const messages: Messages<
  | "bad-server-line"
  | "id-twice"
  | "line-ends"
  | "long-limit"
  | "misplaced-line"
  | "misread-key"
  | "misread-value"
  | "setting-missing"
  | "short-ticks"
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
      "On Linux the server reads it, and zkServer.sh does not: it keeps the process id in a folder of another name, and status and stop fail though the server runs.",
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
    effect: ({ want }) =>
      want === "path"
        ? "It looks for its files there, and finds none."
        : want === "port"
          ? "From 3.5 on the server takes it for a part of the number, and does not start."
          : "The server does not start.",
    cure: ({ want, comment, read }) =>
      comment
        ? "Give each comment a line of its own: behind a value it is a part of that."
        : want === "port"
          ? "Delete each blank there, also at the end of the line, where nobody sees it (sed -i 's/[[:blank:]]*$//' zoo.cfg)."
          : want === "path"
            ? "Write the path alone: no quotes, and / or \\\\ in place of a single backslash."
            : expandExponent(read)
              ? `Write it out, ${expandExponent(read)}; Helm shortens large numbers unless they stand in quotes in its values.`
              : "Write the value alone: no unit, no quotes.",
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
