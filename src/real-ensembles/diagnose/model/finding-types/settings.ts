export type SettingDetail =
  /**
   * One or more `server.N` lines in zoo.cfg are invalid.
   * - `key`, `value`: the first invalid line
   * - `keys`: the keys of all invalid lines, such as `server.1`
   */
  | {
      readonly kind: "bad-server-line";
      readonly key: string;
      readonly value: string;
      readonly keys: readonly string[];
      /** Whether the invalid `server.N` line has an IPv6 address without square brackets. */
      readonly bare: boolean;
      /** Present if the lines end with a secure client port, which ZooKeeper accepts from this release. */
      readonly needsRelease?: "3.10";
    }
  /**
   * The server misreads the names of the settings in `keys`, for example because of invisible characters. `read` is how
   * the server reads the first name.
   */
  | { readonly kind: "misread-key"; readonly key: string; readonly keys: readonly string[]; readonly read: string }
  /**
   * Settings in zoo.cfg have invalid values, such as a number followed by a comment.
   * - `keys`: the names of all these settings
   * - `key`: the name of one of them, as an example
   * - `read`: the value of `key`, as ZooKeeper reads it
   */
  | {
      readonly kind: "misread-value";
      readonly key: string;
      readonly keys: readonly string[];
      readonly read: string;
      readonly want: "number" | "switch" | "path" | "text" | "port";
      /** True if the value is misread because a comment follows it on the same line. */
      readonly comment: boolean;
      /**
       * Present if the ZooKeeper version in use reads the setting's invalid value as false, instead of rejecting it.
       */
      readonly readAsFalse?: true;
      /** Present if `autopurge.purgeInterval` has a unit, which ZooKeeper accepts from this release. */
      readonly needsRelease?: "3.10";
    }
  /**
   * ZooKeeper rejects the zoo.cfg setting `key`, either alone or in combination with another setting. `problem` says
   * why. A field that is not needed to describe the problem is "".
   */
  | {
      readonly kind: "refused-setting";
      readonly problem: RefusedProblem;
      readonly key: string;
      readonly value: string;
      /**
       * A detail that depends on `problem`:
       * - `needs`: the name of the required setting
       * - `session-timeouts`: the value of maxSessionTimeout
       * - `client-address`: the client port or address in the `server.N` line
       * - any other problem: ""
       */
      readonly other: string;
    }
  /**
   * The servers have different values of tickTime. The servers in `sids` have the shortest tickTime, so they wait only
   * `timeoutMs` for a ping from the leader.
   */
  | { readonly kind: "ticks-differ"; readonly tickMs: number; readonly otherTickMs: number; readonly timeoutMs: number }
  /** The configuration file has Windows line endings, which zkServer.sh does not handle. */
  | { readonly kind: "line-ends" }
  /** zoo.cfg has both server lines and dynamicConfigFile, which is not allowed. */
  | { readonly kind: "misplaced-line"; readonly key: string; readonly keys: readonly string[] }
  /**
   * Several `server.N` lines have the same id, and ZooKeeper uses only the last of them. `alone` is true if that leaves
   * just one server in the list.
   */
  | {
      readonly kind: "id-twice";
      readonly id: number;
      readonly times: number;
      readonly alone: boolean;
      /** An unused server id that one of the duplicate `server.N` lines was probably meant to have. */
      readonly free?: number;
    }
  /** tickTime is so short that followers disconnect after only `ms` without a message. */
  | { readonly kind: "short-ticks"; readonly tickMs: number; readonly ms: number }
  /**
   * initLimit or syncLimit is so large that the user probably meant milliseconds instead of ticks. `ms` is the actual
   * timeout that the setting `key` produces.
   */
  | {
      readonly kind: "long-limit";
      readonly key: string;
      readonly keys: readonly string[];
      readonly ticks: number;
      readonly ms: number;
    }
  /** Required settings are missing. `key` is the first of `keys`. */
  | { readonly kind: "setting-missing"; readonly key: string; readonly keys: readonly string[] };

/**
 * Why ZooKeeper rejects a setting in zoo.cfg:
 * - `zero`: the value must not be 0
 * - `port-range`: the port number is out of range
 * - `peer-type`: the value of peerType is invalid
 * - `election-algorithm`: the value of electionAlg is not supported
 * - `needs`: the setting requires another setting
 * - `session-timeouts`: minSessionTimeout is greater than maxSessionTimeout
 * - `client-address`: the client address differs from the one in the server's `server.N` line
 * - `no-voter`: there is no voting server
 * - `one-voter`: there are observers, but only one voting server
 * - `several-addresses`: a `server.N` line has several addresses
 * - `group-twice`: a server is in two groups
 * - `group-member`: a group contains an id that is not a voting server
 * - `no-data-dir`: dataDir is missing
 */
export type RefusedProblem =
  | "zero"
  | "port-range"
  | "peer-type"
  | "election-algorithm"
  | "needs"
  | "session-timeouts"
  | "client-address"
  | "no-voter"
  | "one-voter"
  | "several-addresses"
  | "group-twice"
  | "group-member"
  | "no-data-dir";
