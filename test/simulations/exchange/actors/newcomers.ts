/** New customers who get their addresses in order, while the exchange loses its store without telling the service. */
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiError, anything, attempt, u64 } from "../world/api-client.ts";
import { FIRST_CUSTOMER, RETAIL, UNIT } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { deposit } from "./depositors.ts";

const CUSTOMERS_PER_STORE = 3;

const withAccountId = z.object({ account: z.object({ id: z.string() }) });
const withIndex = z.object({ address: z.object({ subaddress_index: u64.transform(Number) }) });

/** Serves newcomers from the original store, from an outdated copy, and from the recovery phrase. It deletes the store. */
export async function welcomeNewcomers(world: World): Promise<void> {
  const { service } = world;
  const random = world.newRandom();
  const accountId = await importPhrase(world);
  await serveCustomers(world, accountId, random);
  const copy = await service.backUp();
  await serveCustomers(world, accountId, random);

  await service.restart({ backup: copy, isUnmarked: true });
  world.count("copyRestores");
  await serveCustomers(world, accountId, random);

  await service.restart({ losesStore: true });
  await importPhrase(world);
  world.count("phraseRestores");
  await serveCustomers(world, accountId, random);
}

/** Imports the account without stating its next index, and returns its id. */
async function importPhrase(world: World): Promise<string> {
  const params = { mnemonic: RETAIL.mnemonic, fog_info: world.formatFogInfo(RETAIL) };
  const { account } = await world.until("the retail account", () =>
    world.api.rpc("v2", "import_account", params, withAccountId),
  );
  return account.id;
}

/** Gives each customer the next address. Most of them pay it. */
async function serveCustomers(world: World, accountId: string, random: FuzzRandom): Promise<void> {
  const { network, records } = world;
  for (let i = 0; i < CUSTOMERS_PER_STORE; i++) {
    const blockCount = network.ledger.entries.length;
    const subaddress = await world.until("a newcomer's address", () => assignNext(world, accountId, random));
    records.newcomers.push({ subaddress, blockCount });
    if (!random.once(4)) deposit(world, { party: RETAIL, subaddress }, { value: 70n * UNIT, tokenId: 0n });
  }
  network.closeBlock();
}

/** Returns the next index, or undefined if the service has asked for it, and the operator has stated it from the books. */
async function assignNext(world: World, accountId: string, random: FuzzRandom): Promise<number | undefined> {
  const { api, records } = world;
  const params = { account_id: accountId };
  const version = random.once(2) ? "v1" : "v2";
  const result = await attempt(api.rpc(version, "assign_address_for_account", params, withIndex));
  if (!(result instanceof ApiError)) return result.address.subaddress_index;
  if (result.retryable || !result.message.includes("set_next_subaddress_index")) throw result;

  const next = Math.max(FIRST_CUSTOMER, ...records.newcomers.map(({ subaddress }) => subaddress + 1));
  await api.rpc("v2", "set_next_subaddress_index", { ...params, next_subaddress_index: next }, anything);
  world.count("statedIndices");
  return undefined;
}
