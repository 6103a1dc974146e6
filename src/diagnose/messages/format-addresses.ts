/** Returns "127.0.1.1" for "zk2/127.0.1.1:3888", and undefined for localhost. */
export function loopbackOf(address: string): string | undefined {
  return /^(?!localhost)[a-z][^/]*\/(127\.[\d.]+)/i.exec(address)?.[1];
}

/** A server that connects to such an address reaches its own host. */
export const wildcardAddress = /(?:^|\/)(?:0\.0\.0\.0|\[::\]|\[0(?::0){7}\]):/;

/** For a `server.N` line that has `port` twice. */
export function suggestPortPair(port: number): string {
  const apart = port < 64_000 ? 1000 : -1000;
  return port === 3888 ? "2888:3888" : `${port}:${port + apart}`;
}

export function isPodHost(host: string): boolean {
  return /\.svc\b|-headless\b/.test(host);
}

/** Shortens labels such as "paste.txt (zk1)" to "zk1" if all of them name the same file. */
export function shortenFileLabels(files: readonly string[]): readonly string[] {
  const parts = files.map((file) => /^(.+) \(([^()]+)\)$/.exec(file) ?? []);
  const [first, ...others] = parts.map(([, file]) => file);
  return first !== undefined && others.every((file) => file === first) ? parts.map(([, , place = ""]) => place) : files;
}

/** Returns the port of an address if only root may use that port. */
export function privilegedPortOf(address: string): number | undefined {
  const port = Number(/(?:^|:)(\d+)$/.exec(address)?.[1] ?? Number.NaN);
  return port < 1024 ? port : undefined;
}

/** Examples that need no root privileges. */
export const portSettings = {
  client: "clientPort=2181",
  admin: "admin.serverPort=8080",
  metrics: "metricsProvider.httpPort=7000",
  quorum: "server.N=HOST:2888:3888",
  election: "server.N=HOST:2888:3888",
} as const;
