/** Chooses the fixes for a server that cannot reach a peer, or cannot follow its leader. Each language words every kind. */

import { sortUnique } from "../../../core/lists.ts";
import type { FindingOf } from "../model/finding.ts";
import type { FollowCause } from "../model/finding-types/replication.ts";
import { isPodHost, isWildcardAddress, resolvedLoopbackOf } from "../parse/addresses.ts";
import { mayBeRefused } from "../parse/java-errors.ts";
import type { Known } from "./catalog.ts";
import { isMutual } from "./format.ts";

type UnreachableFix =
  | {
      readonly kind:
        | "fronted"
        | "wrong-port"
        | "open-ports"
        | "allow-address"
        | "no-firewall"
        | "no-route"
        | "check-pod"
        | "check-path";
    }
  | { readonly kind: "moved" | "moved-both-ways"; readonly restart: readonly number[] }
  | { readonly kind: "ping"; readonly pinged: "all" | "none" }
  | { readonly kind: "resolves-to-self"; readonly self: string; readonly down: readonly number[] }
  | { readonly kind: "start"; readonly down: readonly number[] };

export function chooseUnreachableFix(finding: FindingOf<"unreachable">, { running, inPods }: Known): UnreachableFix {
  const { sids, peers, cause, peerRuns, movedTo, uncalled, unwalled, pinged } = finding;
  const isDropped = !mayBeRefused(cause);
  const down = peers.filter((sid) => !running.includes(sid));
  if (finding.fronted) return { kind: "fronted" };
  if (finding.port !== undefined) return { kind: "wrong-port" };
  if (movedTo !== null && uncalled) return { kind: "moved-both-ways", restart: sortUnique([...sids, ...uncalled.by]) };
  if (movedTo !== null) return { kind: "moved", restart: sids };
  if (peerRuns && isDropped && isMutual(sids, peers)) return { kind: "open-ports" };
  if (peerRuns || down.length === 0) return { kind: "allow-address" };
  const blamesHost = cause === "no-route" || (pinged !== undefined && isDropped);
  if (blamesHost && (inPods || isPodHost(finding.address))) return { kind: "check-pod" };
  if (pinged && isDropped && !(unwalled && pinged === "all")) return { kind: "ping", pinged };
  if (unwalled && isDropped) return { kind: "no-firewall" };
  if (cause === "no-route") return { kind: "no-route" };
  const self = resolvedLoopbackOf(finding.address);
  if (self) return { kind: "resolves-to-self", self, down };
  return isDropped ? { kind: "check-path" } : { kind: "start", down };
}

type FollowFix =
  | { readonly kind: Exclude<FollowCause, "unreachable"> | "own-wildcard" | "no-exception" }
  | { readonly kind: "not-leading" | "open-all-ports" | "leader-wildcard" | "open-port" }
  | { readonly kind: "wrong-host"; readonly name: string };

export function chooseFollowFix(finding: FindingOf<"cannot-follow">): FollowFix {
  const { cause, wildcard, reason, refused, elected, elsewhere, address } = finding;
  if (cause === "no-address" && wildcard) return { kind: "own-wildcard" };
  if (cause === "other" && reason === "") return { kind: "no-exception" };
  if (cause !== "unreachable") return { kind: cause };
  if (refused === "not-leading") return { kind: "not-leading" };
  if (elected) return { kind: "open-all-ports" };
  if (elsewhere) return { kind: "wrong-host", name: elsewhere.name };
  return { kind: isWildcardAddress(address) ? "leader-wildcard" : "open-port" };
}
