import type { Diagnosis } from "../../../../src/real-ensembles/diagnose/model/diagnosis.ts";
import type { Finding } from "../../../../src/real-ensembles/diagnose/model/finding.ts";
import { describeFinding } from "../../../../src/real-ensembles/diagnose/report/describe-finding.ts";
import { diagnoseMessagesOf } from "../../../../src/real-ensembles/diagnose/report/translations.ts";
import { findNameDifferences } from "../../../support/same-names.ts";

/** Returns what only the English or only the Chinese messages of a finding name. */
export function compareLanguages(finding: Finding, diagnosis?: Diagnosis): string[] {
  const english = describeFinding(finding, diagnoseMessagesOf("en"), diagnosis);
  const chinese = describeFinding(finding, diagnoseMessagesOf("zh-CN"), diagnosis);
  return compareDescriptions(english, chinese);
}

type Description = ReturnType<typeof describeFinding>;

export function compareDescriptions(english: Description, chinese: Description): string[] {
  const commands = [...english.commands, ...chinese.commands];
  return [
    ...findNameDifferences(english.what, chinese.what),
    ...findNameDifferences(english.effect, chinese.effect),
    ...findNameDifferences(english.fix, chinese.fix),
    ...commands
      .filter((command) => english.commands.includes(command) !== chinese.commands.includes(command))
      .map((command) => `only one language has the command ${command}`),
  ];
}
