import { type ReportRules, reportRules } from "../../core/election/version-differences.ts";
import type { LoggedNotification } from "./logged-votes.ts";

/** What one server's log shows of its ZooKeeper release. The format of a notification's line reveals the release. */
export class LoggedRelease {
  /** The release that introduced the format. */
  name: LoggedNotification["release"] = "3.6.0";
  logsPhases = false;
  /** Whether the votes of this election had a version field. Both true and false mean mixed releases. */
  readonly #versioned = new Set<boolean>();
  #isMixed = false;

  /** Releases before 3.6 do not log the Zab phases. */
  get lacksPhaseLines(): boolean {
    return this.name !== "3.6.0" && !this.logsPhases;
  }

  beginElection(): void {
    this.#versioned.clear();
  }

  /** Releases compare votes differently (Vote.equals). Returns the rules, if this line changes them. */
  findNewRules({ release, state, unversioned }: LoggedNotification): ReportRules | undefined {
    if (state === "FOLLOWING" || state === "LEADING") this.#versioned.add(unversioned === undefined);
    const isMixed = this.#versioned.size > 1;
    if (release === this.name && isMixed === this.#isMixed) return undefined;
    this.name = release;
    this.#isMixed = isMixed;
    return isMixed ? { ...reportRules[release], outofelection: "leader" } : reportRules[release];
  }
}
