/** Stores the configurations, myid files and deployment files of one ensemble. */

import type { ComposeServer } from "../../deployment/compose.ts";
import type { KubernetesWorkloads } from "../../deployment/kubernetes-workloads.ts";
import { splitLines } from "../../text/lines.ts";
import { type Container, containerOf, lineOf } from "../evidence/config/container-setup.ts";
import { type MyidFile, readMyidFile } from "../evidence/config/myid.ts";
import {
  type ConfigFile,
  membersOf,
  parseConfig,
  readConfigFile,
  selectActiveConfigs,
} from "../evidence/config/zoo-cfg.ts";
import type { DataFile } from "../evidence/data-dir/data-files.ts";
import { type EpochFile, readEpochFile } from "../evidence/data-dir/epoch-files.ts";
import type { EmbeddedFile } from "../evidence/document/embedded-files.ts";
import type { ManifestFile } from "../evidence/kubernetes/manifests.ts";
import { findLatestMemberList } from "../facts/membership.ts";
import type { Member } from "../model/member.ts";
import { type EnsembleRecords, selectEnsembleConfigs } from "./configs-by-ensemble.ts";

export class ConfigStore {
  readonly configs: ConfigFile[] = [];
  readonly myids: MyidFile[] = [];
  readonly containers: Container[] = [];
  readonly objects: ManifestFile[] = [];
  readonly epochs: EpochFile[] = [];
  readonly dataFiles: DataFile[] = [];

  addConfig(file: string, text: string): void {
    this.configs.push(readConfigFile(file, text));
  }

  /** Adds a configuration from a longer text. Its label includes the line, to distinguish it from others in that text. */
  addShownConfig(file: string, { text, line, shown }: EmbeddedFile): void {
    const { host = "" } = shown ?? {};
    const label = `${file}:${line}${host === "" ? "" : ` (${host})`}`;
    this.configs.push({ ...readConfigFile(file, text), file: label, shown });
  }

  /** Drops the configurations that belong to other ensembles. */
  keepConfigsOf(among: EnsembleRecords): void {
    this.configs.splice(0, this.configs.length, ...selectEnsembleConfigs(this.configs, among));
  }

  addMyid(file: string, text: string): void {
    this.myids.push(readMyidFile(file, text));
  }

  /** Adds a myid file that was printed at a terminal. Its label includes the host or the line. */
  addShownMyid(file: string, { text, line, host = "" }: EmbeddedFile): void {
    const label = host === "" ? `${file}:${line}` : `${file} (${host})`;
    this.myids.push({ ...readMyidFile(label, text), host, evidence: { file, line, at: null, ms: null, text } });
  }

  /**
   * Adds the servers of a Docker Compose file.
   *
   * @param origin distinguishes this file from others in the same text, which may be on other hosts
   */
  addContainers(file: string, text: string, servers: readonly ComposeServer[], origin = file): void {
    for (const server of servers) {
      const {
        name,
        settings,
        myid,
        neighbours,
        published,
        forwarded,
        copies,
        version,
        ignored: ignoredVariables,
      } = server;
      this.containers.push(containerOf(server, file, text, origin));
      if (settings.length === 0) continue;
      const label = `${origin} (${name})`;
      const image = version && { version: version.text, evidence: lineOf(file, version.line, text) };
      const ignored = ignoredVariables.map((one) => ({ ...one, evidence: lineOf(file, one.line, text) }));
      const network = { neighbours, published, forwarded, isOpen: server.isOpen === true };
      this.configs.push({ ...parseConfig(label, file, settings, text), origin, ...network, image, ignored });
      if (!myid) continue;
      const own = {
        ...readMyidFile(label, myid.text),
        evidence: lineOf(file, myid.line, text),
        setup: server.setup,
        scaled: server.scaled,
      };
      this.myids.push(own);
      // Docker names the second replica NAME.2.
      const isEnsemble = settings.filter(({ key }) => key.startsWith("server.")).length > 1;
      if (copies > 1 && isEnsemble) this.myids.push({ ...own, file: `${origin} (${name}.2)` });
    }
  }

  /** Adds Kubernetes objects. The settings of a StatefulSet count as a configuration. */
  addObjects(file: string, text: string, objects: KubernetesWorkloads): void {
    this.objects.push({ ...objects, file, lines: splitLines(text) });
    for (const { name, settings } of objects.sets) {
      const label = `${file} (${name})`;
      const isKnown = this.configs.some(({ origin, file: other }) => (origin ?? other) === file);
      if (settings.length > 0 && !isKnown)
        this.configs.push({ ...parseConfig(label, file, settings, text), origin: file });
    }
  }

  addEpoch(file: string, text: string): void {
    this.epochs.push(readEpochFile(file, text));
  }

  addDataFile(data: DataFile): void {
    this.dataFiles.push(data);
  }

  /** The members according to the configurations added so far. */
  get configured(): Member[] {
    const list = findLatestMemberList(this.configs);
    return list ? membersOf(list) : [];
  }

  /** The ids in configurations that are no longer active. */
  get formerMembers(): Set<number> {
    const current = new Set(selectActiveConfigs(this.configs));
    return new Set(this.configs.flatMap((one) => (current.has(one) ? [] : [...one.servers.keys()])));
  }
}
