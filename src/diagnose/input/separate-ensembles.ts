import { type ConfigFile, myidBelongsToConfig } from "../evidence/config/zoo-cfg.ts";
import type { TailBuffer } from "../evidence/server-log/log-end.ts";
import { findClosestGroup } from "../parse/ensemble-names.ts";
import { ConfigStore } from "./config-store.ts";
import { groupConfigsByEnsemble, listedHosts } from "./group-configs.ts";

export interface ConfiguredEnsemble {
  readonly hosts: readonly string[];
  readonly files: readonly string[];
  readonly store: ConfigStore;
}

/**
 * Moves the files of each ensemble to a new store, so that no rule compares two ensembles. With only one, changes
 * nothing and returns none. A configuration that fits no ensemble stays in `all`, and such a data file is dropped.
 */
export function separateEnsembles(all: ConfigStore): ConfiguredEnsemble[] {
  const groups = groupConfigsByEnsemble(all.configs, all.myids);
  if (groups.length < 2) return [];
  const ensembles = groups.map((configs) => ({
    hosts: [...new Set(configs.flatMap(listedHosts))],
    files: [...new Set(configs.map(({ firstSetting }) => firstSetting.file))],
    store: new ConfigStore(),
  }));
  const fileGroups = ensembles.map(({ files }) => files);
  const nearestStore = (file: string) => ensembles[findClosestGroup(file, fileGroups) ?? -1]?.store;
  const storeOf = (config: ConfigFile) =>
    ensembles[groups.findIndex((group) => group.includes(config))]?.store ??
    (config.container ? undefined : nearestStore(config.firstSetting.file)) ??
    all;

  const configs = all.configs.splice(0);
  for (const config of configs) storeOf(config).configs.push(config);
  for (const myid of all.myids.splice(0)) {
    const config = configs.find((one) => myidBelongsToConfig(myid, one, configs));
    (config ? storeOf(config) : nearestStore(myid.evidence.file))?.myids.push(myid);
  }
  for (const container of all.containers.splice(0)) {
    const config = configs.find(
      ({ origin, container: own }) => origin === container.origin && own?.name === container.name,
    );
    (config ? storeOf(config) : all).containers.push(container);
  }
  for (const epoch of all.epochs.splice(0)) nearestStore(epoch.evidence.file)?.epochs.push(epoch);
  for (const data of all.dataFiles.splice(0)) nearestStore(data.evidence.file)?.dataFiles.push(data);
  for (const manifest of all.objects.splice(0)) {
    for (const { hosts, store } of ensembles) {
      const sets = manifest.sets.filter(({ name }) =>
        hosts.some((host) => host.replace(/-\d+(?:\..*)?$/, "") === name),
      );
      store.objects.push({ ...manifest, sets });
    }
  }
  return ensembles;
}

/** Matches by the host names in the logs, or else by the closest path. */
export function findEnsembleOfLogs(
  ensembles: readonly ConfiguredEnsemble[],
  logs: readonly { readonly file: string; readonly tail: TailBuffer }[],
): ConfiguredEnsemble | undefined {
  if (ensembles.length === 0) return undefined;
  // Use only real log lines: a zoo.cfg in the same file could be from another ensemble.
  const lines = logs.flatMap(({ tail }) =>
    tail.text.split("\n").filter((line) => /\b(?:INFO|WARN|ERROR)\b/.test(line)),
  );
  const addressed = new Set(lines.flatMap((line) => line.toLowerCase().match(/(?<![\w.-])[\w.-]+(?=\/|:\d)/g) ?? []));
  const named = ensembles.filter(({ hosts }) => hosts.some((host) => addressed.has(host)));
  if (named.length === 1) return named[0];
  const fileGroups = ensembles.map(({ files }) => files);
  const [nearest, ...others] = new Set(logs.map(({ file }) => findClosestGroup(file, fileGroups)));
  return others.length === 0 ? ensembles[nearest ?? -1] : undefined;
}
