import { fieldsOf } from "../object-type-guards.ts";

const maxPorts = 10_000;

/** The container ports in `2181:2181`, `127.0.0.1:2181:2181`, `2888-2890:2888-2890/tcp` or `{ target: 2181 }`. */
export function parsePublishedPorts(ports: unknown): number[] {
  return (Array.isArray(ports) ? ports : []).flatMap((port) => {
    const target = String(fieldsOf(port)["target"] ?? port).replace(/^.*:|\/\w+$/g, "");
    const [from = Number.NaN, to = from] = target.split("-").map(Number);
    return Array.from({ length: Math.min(Math.max(to - from + 1, 0), maxPorts) || 0 }, (_, index) => from + index);
  });
}

/** By host port, from `20001:2888` or `{ published: 20001, target: 2888 }`. */
export function parsePortMappings(ports: unknown): Map<number, number> {
  const pairs = (Array.isArray(ports) ? ports : []).flatMap((port): [number, number][] => {
    const { published, target } = fieldsOf(port);
    const [, hostPort = published, containerPort = target] = /(?:^|:)(\d+):(\d+)(?:\/tcp)?$/.exec(String(port)) ?? [];
    return hostPort === undefined || containerPort === undefined ? [] : [[Number(hostPort), Number(containerPort)]];
  });
  return new Map(pairs);
}

/** Any volume at `/conf` counts, because it may still hold the zoo.cfg of an earlier start. */
export function mayHoldConfig(volumes: unknown): boolean {
  return /zoo\.cfg|\/conf\b|\.properties/.test(JSON.stringify(volumes ?? ""));
}

const configFile = /\/(?:zoo\.cfg|zookeeper\.properties\.template)$/;

/** If so, the image does not generate a zoo.cfg. */
export function suppliesConfig(volumes: unknown): boolean {
  return listConfigSources(volumes).length > 0;
}

/** The paths on the host of the files that the volumes mount as zoo.cfg, alone or with their folder. */
export function listConfigSources(volumes: unknown): string[] {
  return parseMounts(volumes).flatMap(({ source, target }) => {
    if (configFile.test(target)) return [source];
    const isConfigFolder = /\/conf\/?$/.test(target) && /[./~$\\]/.test(source);
    return isConfigFolder ? [`${source}/zoo.cfg`] : [];
  });
}

export interface Mount {
  /** A path on the host, or the name of a volume. Empty for an anonymous volume. */
  readonly source: string;
  readonly target: string;
}

export function parseMounts(volumes: unknown): Mount[] {
  return (Array.isArray(volumes) ? volumes : []).map((volume) => {
    const [, from = "", to = ""] = /^(.*):(\/[^:]*)(?::[\w,]+)?$/.exec(String(volume)) ?? [];
    const { source = from, target = to } = fieldsOf(volume);
    return { source: String(source), target: String(target) };
  });
}

/** Turns `type=bind,src=/srv/zoo.cfg,dst=/conf/zoo.cfg` into a volume of Compose (opts/mount.go of docker/cli). */
export function parseMountOption(value: string): { source: string | undefined; target: string | undefined } {
  return {
    source: /(?:^|,)(?:source|src)=([^,]*)/i.exec(value)?.[1],
    target: /(?:^|,)(?:target|dst|destination)=([^,]*)/i.exec(value)?.[1],
  };
}
