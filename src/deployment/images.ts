/** How the usual images are told the id of their server, and who the others are. */

/** The variables that an image reads; "" where it can only run a server alone. */
export interface ImageVariables {
  readonly id: string;
  readonly list: string;
  /** For the four-letter commands that it allows; that of the JVM's options where there is none. */
  readonly commands: string;
}

const whitelist = "ZOO_4LW_COMMANDS_WHITELIST";

/** Those whose names leave no doubt: others may read any. */
const images: readonly (readonly [RegExp, ImageVariables])[] = [
  [/(?:^|\/)bitnami(?:legacy)?\/zookeeper\b/, { id: "ZOO_SERVER_ID", list: "ZOO_SERVERS", commands: whitelist }],
  [/(?:^|\/)cp-zookeeper\b/, { id: "ZOOKEEPER_SERVER_ID", list: "ZOOKEEPER_SERVERS", commands: "KAFKA_OPTS" }],
  [
    /^(?:docker\.io\/)?(?:library\/)?zookeeper(?:[:@]|$)/,
    { id: "ZOO_MY_ID", list: "ZOO_SERVERS", commands: whitelist },
  ],
  [/(?:^|\/)(?:wurstmeister|jplock)\/zookeeper\b/, { id: "", list: "", commands: "" }],
];

export function variablesOfImage(image: string): ImageVariables | undefined {
  return images.find(([pattern]) => pattern.test(image))?.[1];
}

/** Settings of zoo.cfg, and the variables that these images make them from; the official one takes any other in one more. */
const officials = {
  tickTime: "ZOO_TICK_TIME",
  initLimit: "ZOO_INIT_LIMIT",
  syncLimit: "ZOO_SYNC_LIMIT",
  maxClientCnxns: "ZOO_MAX_CLIENT_CNXNS",
  quorumListenOnAllIPs: "ZOO_CFG_EXTRA=quorumListenOnAllIPs",
};
const settings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  ZOO_MY_ID: officials,
  ZOO_SERVER_ID: { ...officials, quorumListenOnAllIPs: "ZOO_LISTEN_ALLIPS_ENABLED" },
  ZOOKEEPER_SERVER_ID: {
    tickTime: "ZOOKEEPER_TICK_TIME",
    initLimit: "ZOOKEEPER_INIT_LIMIT",
    syncLimit: "ZOOKEEPER_SYNC_LIMIT",
    maxClientCnxns: "ZOOKEEPER_MAX_CLIENT_CNXNS",
    quorumListenOnAllIPs: "ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS",
  },
};

/** @param id the variable that an image has for ids, which tells it */
export function imageSettingsFor(id: string): Readonly<Record<string, string>> | undefined {
  return settings[id];
}

/** How a container is set up, as far as its image is known. */
export interface Setup extends ImageVariables {
  readonly isIdSet: boolean;
  readonly isListSet: boolean;
  /** Whether the ids of the others are their places in the list. */
  readonly isNumbered: boolean;
}

/** @param setTo what a variable is set to */
export function detectContainerSetup(image: string, setTo: (name: string) => string | undefined): Setup | undefined {
  const own = variablesOfImage(image);
  if (!own) return undefined;
  const list = setTo(own.list);
  const isNumbered = list !== undefined && !/\bserver\.\d+=|::\d|\d\|/.test(list);
  return { ...own, isIdSet: setTo(own.id) !== undefined, isListSet: list !== undefined, isNumbered };
}
