/** The CSV columns for the ZooKeeper service's events and messages, as input for `buildCsvColumns`. */
export const znodeColumns = `sid from to reason session change dropped held path owner data version why by on event request kind
  content.timeoutMs content.session content.path content.data content.ephemeral content.sequential content.version content.watch
  content.asked content.znode.path content.znode.owner content.znode.session content.znode.data content.znode.version
  content.znode.czxid content.request content.reason content.names content.change`;
