import { expect, test } from "vitest";
import { run } from "../../../cli/fake-io.ts";
import { sampleEach } from "../../../support/tiers.ts";
import { composeText, officialServices } from "../support/compose-builder.ts";

const sameIds = composeText(officialServices({ ZOO_MY_ID: 1 }));
const ownIds = composeText({ zk2: { environment: { ZOO_MY_ID: 2 } }, zk3: { environment: { ZOO_MY_ID: 3 } } });
const names = ["compose.yml", "compose.yaml", "docker-compose.yml", "docker-compose.yaml"];

sampleEach(names)("%s is merged with an override file of any default name", async (main) => {
  for (const override of names.map((name) => name.replace(".", ".override."))) {
    const files = { [main]: sameIds, [override]: ownIds };
    for (const given of [main, override])
      expect(await run(["diagnose", given], { files })).toMatchObject({ code: 0, err: "" });
  }
});

test("of two override files, only the one that Compose prefers is merged", async () => {
  const files = {
    "docker-compose.yml": sameIds,
    "compose.override.yaml": "services: {}\n",
    "docker-compose.override.yml": ownIds,
  };
  expect((await run(["diagnose", "docker-compose.yml"], { files })).code).toBe(1);
});
