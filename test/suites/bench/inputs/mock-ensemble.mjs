// Serves the four-letter words of five healthy servers on loopback, and sends their connect string to the parent process.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:net";

const sids = [1, 2, 3, 4, 5];
const members = sids.map((sid) => `server.${sid}=zk${sid}:2888:3888:participant\n`).join("");

async function serve(sid) {
  const read = (file) => readFileSync(new URL(`../../../../fixtures/status/${file}`, import.meta.url), "utf8");
  const responses = {
    srvr: read(sid === 5 ? "leader/srvr.txt" : "follower/srvr.txt"),
    conf: read("follower/conf.txt")
      .replace(/(?<=serverId=)\d/, sid)
      .replace(/(?:^server\..*\n)+/m, members),
    mntr: read("leader/mntr.txt")
      .replace(/(?<=zk_synced_followers\s)\d/, 4)
      .replace(/(?<=zk_quorum_size\s)\d/, 5),
  };
  const server = createServer((socket) => socket.once("data", (word) => socket.end(responses[word])));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${server.address().port}`;
}

process.on("disconnect", () => process.exit());
process.send((await Promise.all(sids.map(serve))).join());
