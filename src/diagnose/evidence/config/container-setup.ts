/** A container as a Compose file or a `docker run` command defines it. */

import type { ComposeServer, Scaled } from "../../../deployment/compose.ts";
import type { BadVariable, Unevaluated } from "../../../deployment/image-entrypoints.ts";
import type { Setup } from "../../../deployment/images.ts";
import type { Evidence } from "../../model/finding.ts";
import type { MyidFile } from "./myid.ts";
import type { SourceText } from "./source-text.ts";

export interface Container {
  readonly name: string;
  /** The file, or the part of a pasted text, that defines the container. */
  readonly origin: string;
  /**
   * The container's network. "named": it can reach other containers by name. "own": it has its own network, but no such
   * names are known. Undefined if it may use the host network.
   */
  readonly network: "own" | "named" | undefined;
  /** The variables that configure the container's image, or undefined if the image is not known. */
  readonly setup: Setup | undefined;
  /** The line that defines the container, if it is meant for an ensemble but has no server list. */
  readonly unlisted: Evidence | undefined;
  readonly scaled: Scaled | undefined;
  /**
   * Settings of client containers that wrongly use the port published on the host, instead of this container's `port`.
   */
  readonly miscalled: readonly { readonly address: string; readonly port: number; readonly evidence: Evidence }[];
  /**
   * Variables that are missing or invalid. `addresses` has the servers that the list was meant to contain, if that is
   * clear.
   */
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

/**
 * Returns `host:port:port` for each server line of a container. Returns an empty list unless the ids are 1, 2, 3 and so
 * on.
 */
function listedAddresses({ settings }: ComposeServer): string[] {
  const lines = settings.filter(({ key }) => key.startsWith("server."));
  const addresses = lines.flatMap(({ key, value }, index) =>
    key === `server.${index + 1}` ? (/^[^\s:;]+:\d+:\d+(?::observer)?(?=;|$)/.exec(value) ?? []) : [],
  );
  return addresses.length === lines.length ? addresses : [];
}

/**
 * Returns the image variables that configure these servers, or all containers if none has one of these ids. Returns
 * undefined if the images differ or are not known.
 */
export function findCommonSetup(
  { myids, containers }: { readonly myids: readonly MyidFile[]; readonly containers: readonly Container[] },
  sids: readonly number[],
): Setup | undefined {
  const own = myids.filter(({ id, setup }) => setup && id !== undefined && sids.includes(id));
  const [first, ...others] = (own.length > 0 ? own : containers).map(({ setup }) => setup);
  return first?.id && others.every((other) => other?.id === first.id) ? first : undefined;
}
