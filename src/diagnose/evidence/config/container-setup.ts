/** A container as a Compose file or a `docker run` command defines it. */

import type { ComposeServer, Scaled } from "../../../deployment/compose.ts";
import type { BadVariable, Unevaluated } from "../../../deployment/image-entrypoints.ts";
import type { Setup } from "../../../deployment/images.ts";
import type { Evidence } from "../../model/finding.ts";
import type { MyidFile } from "./myid.ts";
import type { SourceText } from "./source-text.ts";

export interface Container {
  readonly name: string;
  /** The file, or the part of a text, that defines it. */
  readonly origin: string;
  /** "own": not the host network. "named": a network in which other containers have names. Undefined if not known. */
  readonly network: "own" | "named" | undefined;
  /** How its image is configured, or undefined if the image is not known. */
  readonly setup: Setup | undefined;
  /** The line that defines the container, if it is meant for an ensemble but has no server list. */
  readonly unlisted: Evidence | undefined;
  readonly scaled: Scaled | undefined;
  /** Client settings that use the port published on the host instead of the container's `port`. */
  readonly miscalled: readonly { readonly address: string; readonly port: number; readonly evidence: Evidence }[];
  /** `addresses`: those of the servers that the container's list is meant to have, if they are clear. */
  readonly badVariables: readonly (Omit<BadVariable, "line"> & {
    readonly addresses: readonly string[];
    readonly evidence: Evidence;
  })[];
  readonly unevaluated: readonly Unevaluated[];
}

export function containerOf(server: ComposeServer, source: SourceText, origin: string): Container {
  const { name, setup, unlisted, neighbours, scaled, miscalled = [], badVariables, unevaluated } = server;
  return {
    name,
    origin,
    network: neighbours === "untold" || neighbours?.length === 0 ? "own" : neighbours && "named",
    setup,
    scaled,
    unlisted: unlisted === undefined ? undefined : source.quote(unlisted),
    miscalled: miscalled.map(({ line, ...one }) => ({ ...one, evidence: source.quote(line) })),
    badVariables: badVariables.map(({ line, ...one }) => ({
      ...one,
      addresses: listedAddresses(server),
      evidence: source.quote(line),
    })),
    unevaluated,
  };
}

/** Returns `host:port:port` for each server that the list is meant to have. Empty unless the ids are 1, 2, 3 and so on. */
function listedAddresses({ settings }: ComposeServer): string[] {
  const lines = settings.filter(({ key }) => key.startsWith("server."));
  const addresses = lines.flatMap(({ key, value }, index) =>
    key === `server.${index + 1}` ? (/^[^\s:;]+:\d+:\d+(?::observer)?(?=;|$)/.exec(value) ?? []) : [],
  );
  return addresses.length === lines.length ? addresses : [];
}

/**
 * Returns the setup that these servers share, or else that of all containers. Undefined if the images differ or are not
 * known.
 */
export function findCommonSetup(
  { myids, containers }: { readonly myids: readonly MyidFile[]; readonly containers: readonly Container[] },
  sids: readonly number[],
): Setup | undefined {
  const own = myids.filter(({ id, setup }) => setup && id !== undefined && sids.includes(id));
  const [first, ...others] = (own.length > 0 ? own : containers).map(({ setup }) => setup);
  return first?.id && others.every((other) => other?.id === first.id) ? first : undefined;
}
