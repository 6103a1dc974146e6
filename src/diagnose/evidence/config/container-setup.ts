/** A container as a Compose file or a `docker run` command defines it. */

import type { ComposeServer, Scaled } from "../../../deployment/compose.ts";
import type { Setup } from "../../../deployment/images.ts";
import { maskSecrets } from "../../../text/mask-secrets.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { MyidFile } from "./myid.ts";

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
}

export function containerOf(
  { name, setup, unlisted, neighbours, scaled, miscalled = [] }: ComposeServer,
  file: string,
  text: string,
  origin: string,
): Container {
  return {
    name,
    origin,
    network: neighbours === "untold" || neighbours?.length === 0 ? "own" : neighbours && "named",
    setup,
    scaled,
    unlisted: unlisted === undefined ? undefined : lineOf(file, unlisted, text),
    miscalled: miscalled.map(({ line, ...one }) => ({ ...one, evidence: lineOf(file, line, text) })),
  };
}

export function lineOf(file: string, line: number, text: string): Evidence {
  return evidenceAt(file, line - 1, maskSecrets(text).split("\n")[line - 1]);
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
