import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { WarmUp } from "./practice.ts";
import { agree, warmUpNetwork } from "./practice-network.ts";

test("warm-up nodes agree in memory on successive slots", async () => {
  const nodes = warmUpNetwork(new AbortController().signal);
  await agree(nodes);
  await agree(nodes);
  expect(nodes.map(({ slotIndex }) => slotIndex)).toEqual([3n, 3n, 3n]);
  for (const node of nodes) node.close();
});

test("warm-up stops when real work arrives, even if it has not started", async () => {
  const practice = new WarmUp(silentLogger);
  practice.begin();
  practice.end();
  practice.end();
  await practice.close();
});
