/** Each language makes its own choice among the variants of a message, so one language checks the other. */
import type { Finding, Kind } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { compareDescriptions } from "./compare-languages.ts";

const missingValue =
  /undefined|NaN|(?<!rollingUpdate: )null| {2}|\(\)|（）| [,.](?: |$)|：。| [，。]|\p{Script=Han} \p{Script=Han}/u;
const wrongNumber =
  /\b1 times\b|了 1 次|(?:^|\. )S\d (?:are|have|were|do)\b|(?:^|\. )S\d and S\d (?:is|has|was|does)\b/;
/** Some samples of these have a single server or a single line, which no real finding has. */
const alwaysSeveral: readonly Kind[] = ["one-way", "follower-returns"];

const parts = ["what", "effect", "fix"] as const;

function describeInBoth(finding: Finding) {
  const english = describeFinding(finding, diagnoseMessagesOf("en"));
  return { finding, english, chinese: describeFinding(finding, diagnoseMessagesOf("zh-CN")) };
}

type Described = ReturnType<typeof describeInBoth>;

/** `samples` are of one kind. */
export function findMessageFaults(samples: readonly Finding[]): string[] {
  const described = samples.map(describeInBoth);
  const flipped = samples
    .filter(({ count }) => count === 1)
    .flatMap(withEachFlagFlipped)
    .map(describeInBoth);
  return [...new Set([...described.flatMap(findSlips), ...findLostDistinctions([...described, ...flipped])])];
}

function withEachFlagFlipped(finding: Finding): Finding[] {
  const flags = Object.entries(finding).filter(([, value]) => typeof value === "boolean");
  return flags.map(([name, value]) => ({ ...finding, [name]: !value }));
}

function findSlips({ finding, english, chinese }: Described): string[] {
  const texts = parts.flatMap((part) => [english[part], chinese[part]]);
  const slips = alwaysSeveral.includes(finding.kind) ? [missingValue] : [missingValue, wrongNumber];
  return [...compareDescriptions(english, chinese), ...texts.filter((text) => slips.some((slip) => slip.test(text)))];
}

/** If one language words two findings differently, the other must too. */
function findLostDistinctions(described: readonly Described[]): string[] {
  const faults: string[] = [];
  const translations = new Map<string, string>();
  const requireSame = (original: string, translation: string) => {
    const earlier = translations.get(original) ?? translation;
    if (earlier !== translation) faults.push(`two translations of ${original}\n${earlier}\n${translation}`);
    translations.set(original, earlier);
  };
  for (const { finding, english, chinese } of described) {
    // Chinese has no plural and no tense. It may add "earlier" where English has the past tense anyway.
    const numbers = Object.values(finding)
      .map((value) => (Array.isArray(value) ? value.length : value))
      .filter(Number.isInteger);
    for (const part of parts) {
      requireSame(english[part], chinese[part].replace("此前", ""));
      requireSame(`(${numbers}) ${chinese[part]}`, english[part]);
    }
  }
  return faults;
}
