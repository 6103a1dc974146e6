/** A container as a docker-compose file or a command sets it up. */

import type { ComposeServer, Scaled } from "../../../deployment/compose.ts";
import type { Setup } from "../../../deployment/images.ts";
import { maskSecrets } from "../../../text/mask-secrets.ts";
import type { Evidence } from "../../model/finding.ts";
import { evidenceAt } from "../../model/occurrence.ts";
import type { MyidFile } from "./myid.ts";

export interface Container {
  readonly name: string;
  /** The file that it is from, or the part of a text. */
  readonly origin: string;
  /** Whether it has a network of its own, and not that of its host, as far as is known; `named`: in which others have names. */
  readonly network: "own" | "named" | undefined;
  /** Undefined where its image is not known. */
  readonly setup: Setup | undefined;
  /** The line of one that is to be of an ensemble, and has no list of servers. */
  readonly unlisted: Evidence | undefined;
  readonly scaled: Scaled | undefined;
  /** Where clients call it at a port that only the host knows, in place of `port`. */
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

/** How these servers are set up, or all containers alike; undefined where their images are not known, or differ. */
export function findCommonSetup(
  { myids, containers }: { readonly myids: readonly MyidFile[]; readonly containers: readonly Container[] },
  sids: readonly number[],
): Setup | undefined {
  const own = myids.filter(({ id, setup }) => setup && id !== undefined && sids.includes(id));
  const [first, ...others] = (own.length > 0 ? own : containers).map(({ setup }) => setup);
  return first?.id && others.every((other) => other?.id === first.id) ? first : undefined;
}
