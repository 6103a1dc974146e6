import type { Scaled } from "../../../../core/formats/containers/compose-servers.ts";
import type { Setup } from "../../../../core/formats/containers/images.ts";

export type IdentityDetail =
  /**
   * The ids of some servers are not in the server list.
   * - `ids`: those ids; `id` is the first of them
   * - `setup`: the environment variables that set the ids in containers
   * - `dynamic`: present if the server list is changed by reconfiguration
   */
  | {
      readonly kind: "not-in-list";
      readonly id: number;
      readonly ids: readonly number[];
      readonly listed: readonly number[];
      /** Present if the server has since been started with another id. The list has the new id. */
      readonly correctedTo?: readonly number[];
      readonly setup?: Setup;
      readonly dynamic?: true;
      /** Present if ZooKeeper refused a `reconfig` request. That may be why the server list lacks some servers. */
      readonly refused?: true;
      /**
       * Present if pods of a Kubernetes workload get ids that are not in the server list. Either a start script
       * numbers the pods wrongly, or there are too many pods.
       * - `set`: the name of the StatefulSet or Deployment
       * - `count`: its number of pods
       * - `from`: the id that the start script gives to pod 0
       * - `wanted`: the id that the server list expects for pod 0
       * - `lines`: the number of its pods that have a server line; present if there are too many pods
       * - `variable`: present if this variable takes the id from the label pod-index, without a script
       *
       * If the start script is not recognized, `from` equals `wanted`, and `ids` are the next unused ids.
       */
      readonly pods?: {
        readonly set: string;
        readonly count: number;
        readonly from: number;
        readonly wanted: number;
        readonly lines?: number;
        readonly variable?: string;
      };
      /**
       * Present if the server was removed from the ensemble: an older server list, or its own log, shows that it was a
       * member.
       */
      readonly removed?: true;
    }
  /**
   * Several servers have the same id. `how` says how this was detected: from two logs, from two myid files, or from a
   * connection between servers with the same id.
   */
  | {
      readonly kind: "duplicate-sid";
      readonly how: "logs" | "files" | "connection";
      readonly files: readonly string[];
      /**
       * The server ids that no myid file uses. For example, three files with the ids 1, 1 and 3 give [2].
       *
       * Filled only if there are N myid files (at least three), and all their ids are between 1 and N. An id must also
       * be in every server list to appear here.
       */
      readonly free: readonly number[];
      /** Present if all servers but one have since been started with other ids. The list has the new ids. */
      readonly correctedTo?: readonly number[];
      readonly setup?: Setup;
      /**
       * The Compose service, Deployment or StatefulSet that causes a duplicate server id by giving all its replicas the
       * same id. Absent if the duplicate has another cause.
       */
      readonly scaled?: Scaled;
    }
  /**
   * The myid files of some hosts do not match the server list. Example: zoo.cfg has `server.2=zk2:…`, but the myid file
   * on zk2 contains 3. Then `id` is 3 and `wanted` is 2.
   */
  | {
      readonly kind: "ids-moved";
      readonly hosts: readonly { readonly host: string; readonly id: number; readonly wanted: number }[];
    }
  /** A server's configuration has the addresses of the servers in `peers` swapped. */
  | { readonly kind: "addresses-exchanged"; readonly peers: readonly number[] }
  /**
   * A server runs with a different id than its myid file contains.
   * - `file`: the id in the myid file
   * - `host`: the server's host, or "" if unknown
   * - `how`: `changed` if the file was edited after startup, `elsewhere` if the server read a different myid file, and
   *   otherwise `unknown`
   */
  | {
      readonly kind: "id-not-read";
      readonly host: string;
      readonly file: number;
      readonly how: "changed" | "elsewhere" | "unknown";
    }
  /**
   * A server cannot find its myid file. The other fields give possible reasons:
   * - `cut`: dataDir is a Windows path, and Java removed its backslashes when it read zoo.cfg
   * - `swept`: dataDir is in a temporary folder that the system cleans up
   * - `variable`: the Docker image has not written myid to dataDir. The value names the environment variable that sets
   *   the id.
   */
  | { readonly kind: "myid-missing"; readonly cut: boolean; readonly swept?: true; readonly variable?: string }
  /**
   * The myid file does not contain a number.
   * - `found`: the text in the file
   * - `variable`: the environment variable that the text comes from, if known
   * - `field`: the field of the Kubernetes pod that sets this variable, if known
   */
  | { readonly kind: "myid-not-number"; readonly found: string; readonly variable?: string; readonly field?: string };
