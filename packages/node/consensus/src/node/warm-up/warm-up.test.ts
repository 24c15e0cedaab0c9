import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { WarmUp } from "./warm-up.ts";
import { agree, warmUpNetwork } from "./warm-up-network.ts";

test("warm-up nodes agree in memory on successive slots", async () => {
  const nodes = warmUpNetwork(new AbortController().signal);
  await agree(nodes);
  await agree(nodes);
  expect(nodes.map(({ slotIndex }) => slotIndex)).toEqual([3n, 3n, 3n]);
  for (const node of nodes) node.close();
});

test("only an idle node warms up", async () => {
  const [busy, idle] = [{ hasWarmedUp: false }, { hasWarmedUp: false }];
  const [interrupted, running] = [new WarmUp(silentLogger, busy), new WarmUp(silentLogger, idle)];
  interrupted.begin();
  running.begin();
  interrupted.end();
  await expect.poll(() => idle.hasWarmedUp).toBe(true);
  await Promise.all([interrupted.close(), running.close()]);
  expect(busy.hasWarmedUp).toBe(false);
});
