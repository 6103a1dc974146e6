/** A container as a Compose file, a `docker run` command or a Kubernetes manifest defines it. */

import type { ComposeServer, Scaled } from "../../../formats/containers/compose-servers.ts";
import type { BadVariable, Unevaluated } from "../../../formats/containers/docker-entrypoint-config.ts";
import type { Setup } from "../../../formats/containers/find-image.ts";
import type { Evidence } from "../../model/finding.ts";
import type { SourceText } from "./config-line-numbers.ts";
import type { MyidFile } from "./myid-file.ts";

export interface Container {
  readonly name: string;
  /** The file, or the part of a pasted text, that defines the container. */
  readonly origin: string;
  /**
   * How the container is connected to other containers:
   * - "named": the container can reach other containers by their names.
   * - "own": the container does not use the host network, but no reachable containers are known.
   * - undefined: the container may use the host network.
   */
  readonly network: "own" | "named" | undefined;
  /**
   * The names of the environment variables, such as ZOO_MY_ID, that the container's Docker image reads. Undefined if
   * the image is not known.
   */
  readonly setup: Setup | undefined;
  /**
   * Set only if the container should join an ensemble but has no server list. This is the line to quote: the
   * container's definition, or `replicas:` in a Kubernetes manifest.
   */
  readonly missingServerList: Evidence | undefined;
  readonly scaled: Scaled | undefined;
  /**
   * The addresses with a wrong port that other containers use to reach this container. Example: this container
   * publishes `2182:2181`, and a client uses `zoo2:2182` instead of `zoo2:2181`.
   */
  readonly wrongPortAddresses: readonly {
    readonly address: string;
    readonly port: number;
    readonly evidence: Evidence;
  }[];
  /**
   * The environment variables of the container that are missing or invalid. `addresses` holds the container's server
   * list as `host:port:port` values, so that the report can suggest a correction. It is empty if unknown.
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
    missingServerList: unlisted === undefined ? undefined : source.quote(unlisted),
    wrongPortAddresses: miscalled.map(({ line, ...one }) => ({ ...one, evidence: source.quote(line) })),
    badVariables: badVariables.map(({ line, ...one }) => ({
      ...one,
      addresses: listedAddresses(server),
      evidence: source.quote(line),
    })),
    unevaluated,
  };
}

/**
 * Returns `host:port:port` from each `server.N` line of a container. Returns an empty list unless the ids are 1, 2, 3
 * and so on, in order.
 */
function listedAddresses({ settings }: ComposeServer): string[] {
  const lines = settings.filter(({ key }) => key.startsWith("server."));
  const addresses = lines.flatMap(({ key, value }, index) =>
    key === `server.${index + 1}` ? (/^[^\s:;]+:\d+:\d+(?::observer)?(?=;|$)/.exec(value) ?? []) : [],
  );
  return addresses.length === lines.length ? addresses : [];
}

/**
 * Finds out which environment variables configure the servers `sids`, such as ZOO_MY_ID. Returns undefined if their
 * Docker images use different variables or are unknown.
 */
export function findCommonSetup(
  { myids, containers }: { readonly myids: readonly MyidFile[]; readonly containers: readonly Container[] },
  sids: readonly number[],
): Setup | undefined {
  const own = myids.filter(({ id, setup }) => setup && id !== undefined && sids.includes(id));
  const [first, ...others] = (own.length > 0 ? own : containers).map(({ setup }) => setup);
  return first?.id && others.every((other) => other?.id === first.id) ? first : undefined;
}
