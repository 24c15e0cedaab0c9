import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet, devnetAccount } from "@mobilecoin-ts/devnet";
import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { hasPromtool } from "../../testkit/monitoring/observer.ts";
import { alertsOf, diagnosisOf, healthOf } from "./validator.ts";

test.skipIf(!hasPromtool())("a node on an idle network is not serving while it has no quorum", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "no-quorum-"));
  await using network = await Devnet.start(directory.path, { topology: "dense3", anyPorts: true });
  const node = network.plan.nodes[0]!;
  const alerts = alertsOf(node);
  await expect.poll(() => healthOf(node.clientPort)).toBe("SERVING");

  await network.stopNode("node1");
  await network.stopNode("node2");
  await expect.poll(() => healthOf(node.clientPort), { interval: 250, timeout: 60_000 }).toBe("NOT_SERVING");
  // Liveness probes use these ports, and must not restart the node.
  expect([await healthOf(node.peerPort), await healthOf(node.adminPort)]).toEqual(["SERVING", "SERVING"]);
  expect(await alerts.firingAfter(10)).toEqual(["NodeHasNoQuorum"]);
  const diagnosis = await diagnosisOf(node);
  expect(diagnosis).toMatch(new RegExp(`problem: .*quorum.*:${network.plan.nodes[1]?.peerPort}`));

  // One peer is enough for a quorum of two, although it also starts without one.
  await network.startNode("node1");
  for (const { clientPort } of network.plan.nodes.slice(0, 2)) {
    await expect.poll(() => healthOf(clientPort), { interval: 250, timeout: 60_000 }).toBe("SERVING");
  }
  await using wallet = await openWallet({ account: devnetAccount(1), network: network.ledger });
  const payment = await wallet.pay({ to: devnetAccount(2).defaultSubaddress, amount: 1n });
  expect(await payment.confirmed()).toBe(1n);
  expect(await alerts.firingAfter(2)).toEqual([]);
});
