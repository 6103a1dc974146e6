// The target: ten times the start scripts take at most fifteen times as long.

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { compareCpuTimes, inTemporaryFolder } from "../measure.mjs";

const script = `#!/bin/bash
SERVERS="server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181"
for i in 1 2 3; do
  docker run -d --name zk$i --network zk -e ZOO_MY_ID=$i -e ZOO_SERVERS="$SERVERS" zookeeper:3.9
done
`;

export function bench() {
  return inTemporaryFolder((folder) => {
    const [many, few] = [300, 30].map((count) => {
      const scripts = join(folder, String(count));
      mkdirSync(scripts);
      for (let number = 1; number <= count; number++) writeFileSync(join(scripts, `start-${number}.sh`), script);
      return ["diagnose", scripts];
    });
    return compareCpuTimes("300 start scripts: diagnose", many, "30 scripts", few);
  });
}
