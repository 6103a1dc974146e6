/** Checks that each fix agrees with its report. `testRule` applies it to every case, and cuts.slow.test.ts to every recording. */
import type { Diagnosis, Situation } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { unknownSituation } from "../../../../src/real-ensembles/diagnose/report/check-fix.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { findUnjustifiedSteps } from "./check-data-steps.ts";
import { listedPairs } from "./listed-pairs.ts";

/** What is true of the servers. It is taken from the findings, not from the `situation` that is under test. */
interface Truth {
  readonly running: readonly number[];
  /** The servers of a quorum that has none to spare. */
  readonly bare: readonly number[];
}

const everyServer = Array.from({ length: 10 }, (_, sid) => sid);

/** Few cases have servers that run or a bare quorum, so every fix is also written for this situation. */
const worstCase: Situation = { ...unknownSituation, running: everyServer, needed: everyServer, isCertain: true };

/** Returns a line for each disagreement. */
export function findBadFixes(diagnosis: Diagnosis, files: Readonly<Record<string, string>>): string[] {
  if (diagnosis.ensembles) return diagnosis.ensembles.flatMap((one) => findBadFixes(one, files));
  const input = Object.values(files).join("\n");
  const worst = { situation: worstCase };
  return diagnosis.findings.flatMap((finding) => {
    const [fix, chinese] = fixesOf(finding, diagnosis);
    const faults = [...checkText(fix, input), ...findUnjustifiedSteps(fix, finding, files)];
    if (/^\d+\. Make one folder for each server/m.test(fix) && !finding.dataAdvice)
      faults.push("was not decided on data");
    if (!isListed(finding)) faults.push(`is not in the README of the rehearsals: ${finding.dataAdvice?.action}`);
    if (lacksWhitelist(fix) || lacksWhitelist(chinese)) faults.push(`advises a command that is not allowed: ${fix}`);
    const edit = findEditWithoutRestart(fix);
    if (edit !== undefined) faults.push(`does not say what to restart after: ${edit}`);
    if (!finding.past) {
      faults.push(...checkServers(fix, chinese, truthOf(diagnosis)));
      faults.push(...checkServers(...fixesOf(finding, worst), { running: everyServer, bare: everyServer }));
    }
    return faults.map((fault) => `the fix for ${finding.kind} ${fault}`);
  });
}

function isListed({ kind, dataAdvice }: Finding): boolean {
  return !dataAdvice || listedPairs.some((pair) => pair.kind === kind && pair.action === dataAdvice.action);
}

const editVerb =
  /(?:^|[.,:] |\b(?:and|or|also|then|instead) )(?:set|add|remove|correct|change|replace|rename|move|write(?! permission)|retype|put|raise|lower|reduce|give|make|list|save|renew|reissue|use the same)\b/i;
/** What a server reads only when it starts. */
const readAtStart =
  /zoo\.cfg|myid|server[ .](?:lines?|\d|N)|group\.|dynamic file|JAAS|-Xmx|JVM|\bZOO[A-Z_]+|\w=\w|Limit\b|tickTime|data(?:Log)?Dir|snapCount|maxbuffer|Cnxns|Timeout\b|whitelist|sslQuorum|ssl\.|certificate|\bweight|\bthe (?:line|value|path|ports)\b/;
/** Edits of other programs, and edits that the sentence itself applies. */
const isElsewhere = /client's|\bprobe\b|StatefulSet|kubectl|helm upgrade|setquota|\(chown|on the client\b/i;
const restartVerb =
  /\b(?:restart|recreate|needs a new container|upgrade the servers|delete the pod)\b|(?<!not |the |next |a |that )\bstart\b|create the container again/i;

/** Returns the first sentence that changes a server's configuration, if the fix starts or restarts no server. */
export function findEditWithoutRestart(fix: string): string | undefined {
  const orders = fix.replace(/(?:Caution:|First follow the fix) [^.]*\.\s/g, "");
  if (restartVerb.test(orders) || /^(?:No action is needed|You can ignore)/.test(orders)) return undefined;
  if (orders.includes("Follow the start order below")) return undefined;
  const sentences = orders.split(/(?<=\.)\s/);
  return sentences.find((one) => editVerb.test(one) && readAtStart.test(one) && !isElsewhere.test(one));
}

/** Only srvr is allowed by default. The AdminServer's paths, such as /commands/ruok, need no entry. */
function lacksWhitelist(fix: string): boolean {
  return /(?<!\/)\b(?:ruok|mntr|cons|isro|envi|wchs)\b/.test(fix) && !/whitelist/i.test(fix);
}

function fixesOf(finding: Finding, diagnosis: Pick<Diagnosis, "situation">): [english: string, chinese: string] {
  const fixIn = (language: "en" | "zh-CN") => describeFinding(finding, diagnoseMessagesOf(language), diagnosis).fix;
  return [fixIn("en"), fixIn("zh-CN")];
}

function truthOf({ service, findings }: Diagnosis): Truth {
  const serving = service.isSeen ? [service.leader ?? [], service.following].flat() : [];
  const problems = findings.filter(({ past }) => !past);
  const running = problems.flatMap((one) => {
    if (one.kind === "unreachable") return one.peerRuns ? one.peers : [];
    return one.kind === "left-out" || (one.kind === "not-serving" && one.isUp) ? one.sids : [];
  });
  const bare = problems.flatMap((one) => {
    const { without = [], left = [], support } = ("standing" in one && one.standing) || {};
    const isBare = without.length > 0 && support?.unit === "votes" && !support.guessed && support.have === support.need;
    return isBare && left.every((sid) => serving.includes(sid)) ? left : [];
  });
  return { running: [...serving, ...running], bare };
}

function sidsAfter(verb: RegExp, fix: string): number[] {
  const step = new RegExp(`${verb.source} (?:only |leader )?((?:S\\d+(?:, | and |、)?)+)`, "gi");
  return [...fix.matchAll(step)].flatMap(([, list = ""]) => list.match(/\d+/g)?.map(Number) ?? []);
}

function checkServers(fix: string, chinese: string, { running, bare }: Truth): string[] {
  const started = [...sidsAfter(/(?<!not )\bstart/, fix), ...sidsAfter(/(?<!重新|不要再)启动/, chinese)];
  const needless = /\bstop (?:S\d|all|the server)/i.test(fix) ? [] : started.filter((sid) => running.includes(sid));
  const stopsAll = /(?<!future, )\brestart the (?:\w+ )?(?:servers|pods)/i.test(fix.replace(/Do not restart.*/, ""));
  const stopped = stopsAll ? bare : sidsAfter(/\b(?:restart|stop)/, fix).filter((sid) => bare.includes(sid));
  const [beforeCaution = ""] = fix.split("Caution:");
  const isLate = sidsAfter(/\b(?:restart|stop)/, beforeCaution).some((sid) => bare.includes(sid));
  const warns = !isLate && /Caution: [^.]* ends? the quorum/.test(fix) && chinese.includes("注意：只要停止");
  return [
    ...findMisplacedCautions(fix, chinese),
    ...needless.map((sid) => `starts S${sid}, which runs: ${fix} ${chinese}`),
    ...(stopped.length > 0 && !warns ? [`ends the quorum without a warning: ${fix}`] : []),
  ];
}

/** The sentence after a caution must stop a server, in both languages. */
export function findMisplacedCautions(fix: string, chinese: string): string[] {
  const next = [
    ...fix.matchAll(/Caution: [^.]*\. (.*?\.)(?:\s|$)/g),
    ...chinese.matchAll(/注意：(?:只要|如果).*?。(.*?。)/g),
  ];
  const stopsServer = /\b(?:restart|stop|upgrade|recreate|delete the pod)\b|重启|启动|停止|升级|重建|删除/i;
  const early = next.filter(([, sentence = ""]) => !stopsServer.test(sentence));
  const cautionedLines = (text: string) =>
    text.split("\n").flatMap((line, index) => (/Caution:|注意：(?:只要|如果)/.test(line) ? index : []));
  const isSamePlace = String(cautionedLines(fix)) === String(cautionedLines(chinese));
  return [
    ...early.map(([text]) => `has a caution that is not directly before its step: ${text}`),
    ...(isSamePlace ? [] : [`has its caution elsewhere in Chinese: ${chinese}`]),
  ];
}

function checkText(fix: string, input: string): string[] {
  const replaced = [...fix.matchAll(/\breplace (localhost|[\d.]{7,}|\[::\])/gi)].map(([, text = ""]) => text);
  const isOldImage = /\bzookeeper:3\.(?:4\.(?:\d|1[0-3])|5\.[0-7]|6\.0)\b/.test(input);
  return [
    ...replaced.filter((text) => !input.includes(text)).map((text) => `replaces ${text}, which was not seen`),
    // A server line may end with the client port.
    ...(/:observer to the end|append :observer/.test(fix) ? ["puts :observer at the end of a line"] : []),
    ...(isOldImage && fix.includes("ZOO_CFG_EXTRA") ? ["uses ZOO_CFG_EXTRA, which the image does not read"] : []),
  ];
}
