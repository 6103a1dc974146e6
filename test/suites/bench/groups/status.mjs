// Times `status` against five mock servers that send recorded responses, so that only the client's time is measured.
import { fork } from "node:child_process";
import { once } from "node:events";
import { compareWithNode } from "../measure.mjs";

export async function bench() {
  // The servers need their own process, because this one blocks while it times a command.
  const servers = fork(new URL("../inputs/mock-ensemble.mjs", import.meta.url));
  try {
    const [connectString] = await once(servers, "message");
    compareWithNode("status of five servers", ["status", connectString], 31);
  } finally {
    servers.kill();
  }
}
