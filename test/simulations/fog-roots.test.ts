import { MemoryLedgerService } from "@mobilecoin-ts/fog/testing";
import { systemClock } from "@mobilecoin-ts/runtime";
import { expect, test, vi } from "vitest";
import { stateForRings } from "../../packages/wallet/sdk/src/payments/plan/rings.ts";
import { MemoryFogNetwork } from "../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import type { Step } from "../testkit/network/fog-connection.ts";
import { UnreliableNetwork } from "./exchange/world/unreliable-network.ts";
import { FuzzRandom } from "./fuzz/random.ts";
import { planOf } from "./wallet/plan.ts";
import { ADVERSARY_COINS } from "./wallet/world/fixtures.ts";
import { connectNodes } from "./wallet/world/nodes.ts";
import { World } from "./wallet/world/world.ts";

const step: Step = (work) => work();

function connectWallet() {
  const world = new World(1, { ...planOf(1, false), hasFog: true }, systemClock);
  return world.fog!.connect(connectNodes(world, step, vi.fn()), step, systemClock);
}

async function connectExchange(kind: "fog" | "verified") {
  const fog = await MemoryFogNetwork.create();
  const network = new UnreliableNetwork(systemClock, new FuzzRandom(1, 0), kind, fog);
  network.receive(ADVERSARY_COINS);
  network.closeBlock();
  network.closeBlock();
  return network.accessFor(step, systemClock);
}

test.each(["wallet", "fog", "verified"] as const)("the %s setup checks a proof's root", async (kind) => {
  const fetchProof = async () => {
    const access = kind === "wallet" ? connectWallet() : await connectExchange(kind);
    return access.provenTxOuts([0n], await stateForRings(access, 2n));
  };
  await expect(fetchProof()).resolves.toHaveLength(1);

  // The proofs of a reordered ledger agree with each other, so only a node's header reveals them.
  const { append } = MemoryLedgerService.prototype;
  using spy = vi.spyOn(MemoryLedgerService.prototype, "append");
  spy.mockImplementation(function (this: MemoryLedgerService, outputs) {
    append.call(this, outputs.toReversed());
  });
  await expect(fetchProof()).rejects.toThrow("contradict the consensus node's block header");
});
