/**
 * Sends the requests of `status` over TCP, TLS and HTTP. The TLS and HTTP modules load slowly, so they load on demand.
 */
import { connect, isIP, type Socket } from "node:net";
import type { SecureContext } from "node:tls";
import type { ClientOptions, Network, Reply, Request, Send } from "../../real-ensembles/status/network.ts";

/** A large real response (`mntr`) has about 20 KB. */
export const maxResponseBytes = 1 << 20;

export const nodeNetwork: Network = {
  createClient,
  resolve: resolveHost,
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  timestamp,
};

async function createClient({ timeoutMs, pem }: ClientOptions): Promise<Send | string> {
  let secureContext: SecureContext | undefined;
  try {
    if (Object.keys(pem).length > 0) secureContext = (await import("node:tls")).createSecureContext(pem);
  } catch (error) {
    return errorCodeOf(error);
  }
  return (request) => send(request, timeoutMs, secureContext);
}

async function resolveHost(host: string, timeoutMs: number): Promise<string[]> {
  if (isIP(host)) return [host];
  const { lookup } = await import("node:dns");
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve([]), timeoutMs);
    lookup(host, { all: true }, (error, found) => {
      clearTimeout(timer);
      resolve(error ? [] : found.map(({ address }) => address));
    });
  });
}

async function send(request: Request, timeoutMs: number, secureContext: SecureContext | undefined): Promise<Reply> {
  const { host, port, ip = host } = request;
  const tls = request.tls ? await import("node:tls") : undefined;
  const http = "path" in request ? await import("node:http") : undefined;
  const socket = tls
    ? tls.connect({ host: ip, port, ...(secureContext && { secureContext }), ...(!isIP(host) && { servername: host }) })
    : connect({ host: ip, port });
  return new Promise((resolve) => {
    const exchange = new Exchange(socket, request.tls, timeoutMs, resolve);
    if ("word" in request) {
      socket.on("data", (chunk: Buffer) => exchange.add(chunk));
      socket.on("end", () => exchange.end());
      socket.on("error", (error) => exchange.fail(error));
      // No newline: the server reads only four bytes, and an extra byte can cause a connection reset.
      socket.write(request.word);
      return;
    }
    const options = { host, port, path: request.path, auth: request.credentials, createConnection: () => socket };
    http
      ?.get(options, (response) => {
        response.on("data", (chunk) => exchange.add(chunk));
        response.on("end", () => exchange.end(response.statusCode));
        response.on("error", () => exchange.finish({ failure: "incomplete" }));
      })
      .on("error", (error) => exchange.fail(error));
  });
}

class Exchange {
  #phase: "connecting" | "handshake" | "open" = "connecting";
  #bytes = 0;
  readonly #chunks: Buffer[] = [];
  /** Closes the connection and reports the reply. Only the first call has an effect. */
  readonly finish: (reply: Reply) => void;

  constructor(socket: Socket, isTls: boolean, timeoutMs: number, resolve: (reply: Reply) => void) {
    const timer = setTimeout(() => this.#timeOut(), timeoutMs);
    this.finish = (reply) => {
      clearTimeout(timer);
      socket.destroy();
      resolve(reply);
    };
    socket.once("connect", () => {
      this.#phase = isTls ? "handshake" : "open";
    });
    socket.once("secureConnect", () => {
      this.#phase = "open";
    });
  }

  add(chunk: Buffer): void {
    this.#bytes += chunk.length;
    if (this.#bytes > maxResponseBytes) this.finish({ failure: "too-long" });
    else this.#chunks.push(chunk);
  }

  end(httpStatus?: number): void {
    const text = Buffer.concat(this.#chunks).toString();
    if (httpStatus !== undefined) this.finish({ text, httpStatus });
    else this.finish(text === "" ? { failure: "closed" } : { text });
  }

  fail(error: unknown): void {
    const code = errorCodeOf(error);
    if (this.#phase === "connecting") this.finish({ failure: "connect", code });
    // TLS errors can also occur after the handshake. For example, TLS 1.3 rejects a client certificate only then.
    else if (this.#phase === "handshake" || code.startsWith("ERR_SSL_")) this.finish({ failure: "tls", code });
    // The codes of Node's HTTP parser start with HPE.
    else if (code.startsWith("HPE_")) this.finish({ failure: "malformed" });
    else this.end();
  }

  #timeOut(): void {
    if (this.#phase === "connecting") this.finish({ failure: "connect", code: "ETIMEDOUT" });
    else this.finish({ failure: this.#bytes > 0 ? "incomplete" : "silent" });
  }
}

/**
 * The error's message is not safe to print: it can quote the TLS certificate, whose text the remote server controls.
 */
function errorCodeOf(error: unknown): string {
  const { code = "ERROR", message } = error as NodeJS.ErrnoException;
  // If a write is waiting for the handshake, only the message has OpenSSL's name for the server's alert.
  const alert = code === "EPROTO" ? /:(?:ssl|tls)[\w/]* (alert [a-z ]+):/.exec(message)?.[1] : undefined;
  return alert ? `ERR_SSL_${alert.toUpperCase().replaceAll(" ", "_")}` : String(code);
}

function timestamp(): string {
  const now = new Date();
  const offsetMs = -now.getTimezoneOffset() * 60_000;
  const local = new Date(now.getTime() + offsetMs).toISOString().slice(0, 19);
  return `${local}${offsetMs < 0 ? "-" : "+"}${new Date(Math.abs(offsetMs)).toISOString().slice(11, 16)}`;
}
