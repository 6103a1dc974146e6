const electionLine = /New election\. My id|Notification: |- (LOOKING|FOLLOWING|LEADING|OBSERVING)\r?$/m;

/** Returns true if one of the files shows a part of an election, so that no command may reject them all. */
export function hasElectionLine(files: Readonly<Record<string, string>>): boolean {
  return Object.values(files).some((text) => electionLine.test(text));
}
