import { expect } from "vitest";
import { layOutCluster, minLabelRadius, serverLabelBox } from "../../../src/teaching/page/cluster/layout.ts";
import { sampleEach } from "../../support/tiers.ts";

function findCoveredLabels(count: number, sides: number[][], width: number, height: number): string[] {
  const layout = layOutCluster(count, sides, { width, height }, 2);
  const { centres, radius } = layout;
  if (radius < minLabelRadius) return [];
  return centres.flatMap((centre, column) => {
    const box = serverLabelBox(centre, layout);
    const corners = [-1, 0, 1].map((side) => ({ x: box.x + (side * box.width) / 2, y: box.y + box.height / 2 }));
    const isCovered = centres.some(
      (other) => other !== centre && corners.some(({ x, y }) => Math.hypot(x - other.x, y - other.y) < radius),
    );
    return isCovered ? [`S${column + 1} of ${count} in ${width} x ${height}`] : [];
  });
}

sampleEach([
  [560, 260],
  [560, 360],
  [360, 380],
  [360, 500],
])("no server covers the label of another in %i x %i px", (width, height) => {
  const covered: string[] = [];
  for (let count = 3; count <= 16; count++) {
    const columns = Array.from({ length: count }, (_, column) => column);
    const majority = Math.floor(count / 2) + 1;
    const sides = [columns.slice(0, majority), columns.slice(majority)];
    covered.push(...findCoveredLabels(count, [], width, height), ...findCoveredLabels(count, sides, width, height));
  }
  expect(covered).toEqual([]);
});
