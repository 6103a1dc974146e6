// A worker that answers four-letter words on a loopback port, and sends the port to its parent.
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { parentPort } from "node:worker_threads";

const server = createServer((socket) => {
  socket.on("error", () => {});
  socket.once("data", (bytes) => {
    const answer = new URL(
      `../../../fixtures/status/standalone/${bytes.toString("latin1", 0, 4)}.txt`,
      import.meta.url,
    );
    socket.end(existsSync(answer) ? readFileSync(answer) : "");
  });
});
server.listen(0, "127.0.0.1", () => parentPort.postMessage(server.address().port));
