import { z } from "zod";
import { ApiError, attempt, u64 } from "../world/api-client.ts";
import { addressOf, COLD, OUTSIDE, UNIT } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { deposit } from "./depositors.ts";
import { buildUnsigned } from "./signed-payments.ts";

const TREASURY = { party: COLD, subaddress: 1 };
const VALUE = 1_000n * UNIT;

const networkHeight = z
  .object({ network_status: z.object({ network_block_height: u64 }) })
  .transform((result) => result.network_status.network_block_height);

/**
 * Deposits funds into the treasury, then builds and abandons a transaction that sweeps the whole treasury balance.
 * `count` is the deposit's sequence number.
 *
 * The transaction is built as soon as the service knows that the deposit's block exists. Building it must not fail with
 * a final `InsufficientFunds` error, even if the service lags or earlier transactions were abandoned.
 */
export async function prepareSweep(world: World, count: number): Promise<void> {
  const { api, network, service } = world;
  deposit(world, TREASURY, { value: VALUE, tokenId: 0n });
  const requiredHeight = network.ledger.blockCount + 1n;
  const amount = { value: BigInt(count) * VALUE - UNIT, tokenId: 0n };
  while (network.ledger.blockCount < requiredHeight) await world.clock.sleep(100);
  await world.until(`treasury build ${count}`, async () => {
    const { endpoints } = service;
    const height = await api.rpc("v2", "get_network_status", {}, networkHeight);
    if (height < requiredHeight || endpoints !== service.endpoints) return undefined;
    const built = await attempt(
      buildUnsigned(world, { from: TREASURY.subaddress, to: addressOf(OUTSIDE, 0), amount }),
    );
    if (!(built instanceof ApiError)) return true;
    if (built.code !== "InsufficientFunds") throw built;
    world.report(
      "unavailable",
      `treasury build ${count} was rejected although the service had seen the block that funds it: ${built.message}`,
    );
    return true;
  });
  world.count("treasuryBuilds");
}
