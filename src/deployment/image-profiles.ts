/** How each known container image turns environment variables into zoo.cfg and myid. */

/** The names of the main variables of an image. They are "" if the image can only run a standalone server. */
export interface ImageVariables {
  /** The variable with the server id. */
  readonly id: string;
  /** The variable with the server list. */
  readonly list: string;
  /** The variable that allows four-letter commands, or the one with the JVM options if the image has no other. */
  readonly commands: string;
}

export interface ImageProfile {
  /** Matches the names of the image. A renamed copy does not match, because it may have another entry point. */
  readonly image: RegExp;
  readonly variables: ImageVariables;
  /** The format of the server list. See `server-lists.ts`. */
  readonly listFormat?: "lines" | "lines-without-client-port" | "addresses" | "semicolons";
  readonly dataDir: string;
  /** The variable for each setting of zoo.cfg. */
  readonly settings: Readonly<Record<string, string>>;
  /** The settings that the image writes if their variables are not set. */
  readonly defaults: Readonly<Record<string, string>>;
  /** Boolean settings whose variables also accept "yes" and "1". Any other value means false. */
  readonly yesNoSettings?: readonly string[];
  /** A variable with further lines of zoo.cfg, separated by whitespace. */
  readonly extraLines?: string;
  /** The prefix of variables that each set one setting. An underscore in the rest of the name stands for a dot. */
  readonly extraPrefix?: string;
  /** Variables with values separated by semicolons, which become `group.1`, `group.2` and so on. */
  readonly numberedSettings?: Readonly<Record<string, string>>;
  /** Whether `NAME_FILE` names a file with the value of `NAME`. */
  readonly readsValuesFromFiles?: true;
  /** Whether the container exits without a client port, or with a server list but no id. Otherwise the default id is 1. */
  readonly requiresIdAndPort?: true;
  /** The variable with the heap size, if the variables of zkServer.sh have no effect. */
  readonly heapVariable?: string;
}

const sharedZooSettings = {
  tickTime: "ZOO_TICK_TIME",
  initLimit: "ZOO_INIT_LIMIT",
  syncLimit: "ZOO_SYNC_LIMIT",
  maxClientCnxns: "ZOO_MAX_CLIENT_CNXNS",
};

const officialSettings = {
  ...sharedZooSettings,
  "autopurge.purgeInterval": "ZOO_AUTOPURGE_PURGEINTERVAL",
  "autopurge.snapRetainCount": "ZOO_AUTOPURGE_SNAPRETAINCOUNT",
};

/** Follows 3.9.4/docker-entrypoint.sh and 3.9.4/Dockerfile of 31z4/zookeeper-docker. It writes no `clientPort`. */
export const officialImage: ImageProfile = {
  image: /^(?:docker\.io\/)?(?:library\/)?zookeeper(?:[:@]|$)/,
  variables: { id: "ZOO_MY_ID", list: "ZOO_SERVERS", commands: "ZOO_4LW_COMMANDS_WHITELIST" },
  listFormat: "lines",
  dataDir: "/data",
  settings: { ...officialSettings, standaloneEnabled: "ZOO_STANDALONE_ENABLED" },
  defaults: { tickTime: "2000", initLimit: "5", syncLimit: "2" },
  extraLines: "ZOO_CFG_EXTRA",
};

/** Follows 3.4.14/docker-entrypoint.sh of 31z4/zookeeper-docker. Only images built before June 2019 read `ZOO_PORT`. */
const official34Image: ImageProfile = {
  ...officialImage,
  image: /^(?:docker\.io\/)?(?:library\/)?zookeeper:3\.[34](?!\d)/,
  listFormat: "lines-without-client-port",
  settings: { ...officialSettings, clientPort: "ZOO_PORT" },
  defaults: { ...officialImage.defaults, clientPort: "2181" },
};

/** Follows libzookeeper.sh and zookeeper-env.sh of bitnami/containers, in bitnami/zookeeper/3.9/debian-12. */
export const bitnamiImage: ImageProfile = {
  image: /(?:^|\/)bitnami(?:legacy)?\/zookeeper(?:[:@]|$)/,
  variables: { id: "ZOO_SERVER_ID", list: "ZOO_SERVERS", commands: "ZOO_4LW_COMMANDS_WHITELIST" },
  listFormat: "addresses",
  dataDir: "/bitnami/zookeeper/data",
  settings: {
    ...sharedZooSettings,
    clientPort: "ZOO_PORT_NUMBER",
    maxSessionTimeout: "ZOO_MAX_SESSION_TIMEOUT",
    "autopurge.purgeInterval": "ZOO_AUTOPURGE_INTERVAL",
    "autopurge.snapRetainCount": "ZOO_AUTOPURGE_RETAIN_COUNT",
    quorumListenOnAllIPs: "ZOO_LISTEN_ALLIPS_ENABLED",
    peerType: "ZOO_PEER_TYPE",
  },
  defaults: { tickTime: "2000", initLimit: "10", syncLimit: "5", clientPort: "2181" },
  yesNoSettings: ["quorumListenOnAllIPs"],
  extraPrefix: "ZOO_CFG_",
  readsValuesFromFiles: true,
  heapVariable: "ZOO_HEAP_SIZE",
};

/** Follows `configure` and zookeeper.properties.template of confluentinc/kafka-images v7.6.0. */
export const confluentImage: ImageProfile = {
  image: /(?:^|\/)cp-zookeeper(?:[:@]|$)/,
  variables: { id: "ZOOKEEPER_SERVER_ID", list: "ZOOKEEPER_SERVERS", commands: "KAFKA_OPTS" },
  listFormat: "semicolons",
  dataDir: "/var/lib/zookeeper/data",
  settings: {
    tickTime: "ZOOKEEPER_TICK_TIME",
    initLimit: "ZOOKEEPER_INIT_LIMIT",
    syncLimit: "ZOOKEEPER_SYNC_LIMIT",
    maxClientCnxns: "ZOOKEEPER_MAX_CLIENT_CNXNS",
    clientPort: "ZOOKEEPER_CLIENT_PORT",
    secureClientPort: "ZOOKEEPER_SECURE_CLIENT_PORT",
    minSessionTimeout: "ZOOKEEPER_MIN_SESSION_TIMEOUT",
    maxSessionTimeout: "ZOOKEEPER_MAX_SESSION_TIMEOUT",
    "autopurge.purgeInterval": "ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL",
    "autopurge.snapRetainCount": "ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT",
    quorumListenOnAllIPs: "ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS",
  },
  defaults: { initLimit: "10", syncLimit: "5" },
  numberedSettings: { group: "ZOOKEEPER_GROUPS", weight: "ZOOKEEPER_WEIGHTS" },
  requiresIdAndPort: true,
  heapVariable: "KAFKA_HEAP_OPTS",
};

/** Images that start ZooKeeper with its sample configuration, and read no variables. */
const standaloneImages: ImageProfile = {
  image: /(?:^|\/)(?:wurstmeister|jplock)\/zookeeper\b/,
  variables: { id: "", list: "", commands: "" },
  dataDir: "/data",
  settings: {},
  defaults: { tickTime: "2000", initLimit: "10", syncLimit: "5", clientPort: "2181" },
};

/** The first matching profile applies. */
export const imageProfiles = [bitnamiImage, confluentImage, official34Image, officialImage, standaloneImages];
