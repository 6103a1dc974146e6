/** "127.0.1.1" of "zk2/127.0.1.1:3888": the name of another server that stands for the machine itself. */
export function loopbackOf(address: string): string | undefined {
  return /^(?!localhost)[a-z][^/]*\/(127\.[\d.]+)/i.exec(address)?.[1];
}

/** An address that stands for every one of a host: who calls it calls itself. */
export const anywhere = /(?:^|\/)(?:0\.0\.0\.0|\[::\]|\[0(?::0){7}\]):/;

/** What a server line has that gave one of its two ports twice: as usual, or as far apart. */
export function twoPorts(port: number): string {
  const apart = port < 64_000 ? 1000 : -1000;
  return port === 3888 ? "2888:3888" : `${port}:${port + apart}`;
}

/** Whether a name is one of a pod in Kubernetes. */
export function isOfPod(host: string): boolean {
  return /\.svc\b|-headless\b/.test(host);
}

/** Of places in one file, such as "paste.txt (zk1)", what tells them apart: its name stands in the lines that show them. */
export function partedPlaces(files: readonly string[]): readonly string[] {
  const parts = files.map((file) => /^(.+) \(([^()]+)\)$/.exec(file) ?? []);
  const [first, ...others] = parts.map(([, file]) => file);
  return first !== undefined && others.every((file) => file === first) ? parts.map(([, , place = ""]) => place) : files;
}

/** The port of an address, where it is one that only root may have. */
export function rootPort(address: string): number | undefined {
  const port = Number(/(?:^|:)(\d+)$/.exec(address)?.[1] ?? Number.NaN);
  return port < 1024 ? port : undefined;
}

/** What sets each port, with a value that everybody may have; in a server line the port stands behind the host. */
export const portSettings = {
  client: "clientPort=2181",
  admin: "admin.serverPort=8080",
  metrics: "metricsProvider.httpPort=7000",
  quorum: "server.N=HOST:2888:3888",
  election: "server.N=HOST:2888:3888",
} as const;
