import { generateKeyPairSync } from "node:crypto";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { z } from "zod";
import { keyImagesFor } from "../../../../packages/wallet/service/src/testing/bare-signer.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiClient, ApiError, amount, anything, attempt, u64 } from "../world/api-client.ts";
import {
  b58,
  COLD,
  EXCHANGE_ACCOUNTS,
  FIRST_CUSTOMER,
  HOT,
  OLD_CUSTOMERS,
  type Party,
  RECOVERED,
  SWEEP_ADDRESS,
} from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { createInvoice } from "./biller.ts";

const MAX_INITIAL_COLD_CUSTOMERS = 6;

/** The accounts whose addresses are requested by customer number. The others have monitors. */
const NUMBERED = [COLD, RECOVERED];

const account = z.object({ id: z.string(), next_subaddress_index: u64 });
const withAccount = z.object({ account }).transform((result) => result.account);
const withCoverage = z.object({ coverage: z.object({ recovery: z.object({}).nullable() }) });
const syncRequest = z.object({
  txo_sync_request: z.object({ txos: z.array(z.object({ subaddress: u64, tx_out_public_key: z.string() })) }),
});
const withAddress = z.object({ address: z.object({ public_address_b58: z.string() }) });
const newKey = z.object({ key: z.object({ id: z.string() }), secret: z.string() });
const pendingApprovals = z.object({
  approvals: z.array(
    z.object({
      id: z.union([z.number(), z.string()]),
      payout: z.object({ payees: z.array(z.object({ address: z.string(), amount })) }),
    }),
  ),
});

export type ApprovalRequest = z.output<typeof pendingApprovals>["approvals"][number];

/** Creates an API key, and returns its id and a client that uses it. */
export async function createApiKey(world: World, name: string, settings: object) {
  const { key, secret } = await world.api.http("/keys", { name, ...settings }, newKey);
  return { id: key.id, api: new ApiClient(world, secret) };
}

/** An actor that sets up and repairs the wallet service through its APIs, following the documentation. */
export class Operator {
  readonly #world: World;
  /** The number of subaddresses that each account must have. */
  readonly #addresses: Map<Party, number>;

  constructor(world: World, customers: number) {
    this.#world = world;
    this.#addresses = new Map([
      [HOT, FIRST_CUSTOMER + customers],
      [COLD, FIRST_CUSTOMER + Math.min(customers, MAX_INITIAL_COLD_CUSTOMERS)],
    ]);
  }

  addressCount(party: Party): number {
    return this.#addresses.get(party) ?? FIRST_CUSTOMER;
  }

  /** Returns the number of subaddresses that an account has ever used, even if they are not assigned yet. */
  countUsedAddresses(party: Party): number {
    return party === RECOVERED ? FIRST_CUSTOMER + OLD_CUSTOMERS : this.addressCount(party);
  }

  pickCustomer(random: FuzzRandom, party: Party): number {
    const count = this.addressCount(party) - FIRST_CUSTOMER;
    // Half of the activity comes from a few customers, so that their deposits and withdrawals share blocks.
    return FIRST_CUSTOMER + random.below(random.once(2) ? Math.min(count, 4) : count);
  }

  /** Imports any missing accounts, and recreates any missing addresses, monitors and invoices. */
  async repair(coldFirstBlock = 0n): Promise<void> {
    for (const party of EXCHANGE_ACCOUNTS) {
      await this.#world.until(`the ${party.name} account`, async () => {
        const { id, next_subaddress_index: next } = await this.#findOrImport(
          party,
          party === COLD ? coldFirstBlock : 0n,
        );
        if (NUMBERED.includes(party) || next >= this.addressCount(party)) return true;
        await this.#world.api.rpc("v2", "assign_address_for_account", { account_id: id }, anything);
        return undefined;
      });
      await (NUMBERED.includes(party) ? this.#requestAddresses(party) : this.#addMonitor(party));
    }
    for (const bill of this.#world.records.bills) await createInvoice(this.#world, bill);
  }

  /** Assigns a new customer an address in the view-only account. Earlier backups do not contain this address. */
  async addCustomer(): Promise<void> {
    this.#addresses.set(COLD, this.addressCount(COLD) + 1);
    await this.repair();
  }

  /** Assigns the address of the recovered account's next old customer. */
  async assignOldAddress(): Promise<void> {
    this.#addresses.set(RECOVERED, this.addressCount(RECOVERED) + 1);
    await this.#requestAddresses(RECOVERED);
    this.#world.count("oldAddresses");
  }

  async reimport(party: Party): Promise<void> {
    const { api, accountIds } = this.#world;
    this.#world.removals++;
    await this.#world.until(`the removal of the ${party.name} account`, async () => {
      const result = await attempt(
        api.rpc("v2", "remove_account", { account_id: accountIds.get(party) }, anything),
      );
      if (result instanceof ApiError && result.code !== "AccountNotFound") throw result;
      return true;
    });
    await this.repair();
  }

  /**
   * Imports the hot account's recovery phrase again, with other Fog settings. The service must not count the account's
   * outputs twice.
   */
  async importTwice(): Promise<void> {
    const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 1024 });
    const authority = publicKey.export({ type: "spki", format: "der" }).toString("base64");
    const fog = { report_url: "fog://fog.invalid", authority_spki: authority };
    const params = {
      mnemonic: HOT.mnemonic,
      fog_info: fog,
      next_subaddress_index: BigInt(this.addressCount(HOT)),
    };
    await attempt(this.#world.api.rpc("v2", "import_account", params, anything));
  }

  /** Syncs the missing key images to the view-only account. */
  async syncKeyImages(): Promise<void> {
    const { api, accountIds } = this.#world;
    const params = { account_id: accountIds.get(COLD) };
    const request = await api.rpc("v2", "create_view_only_account_sync_request", params, syncRequest);
    const { txos } = request.txo_sync_request;
    if (txos.length === 0) return;
    const keyImages = keyImagesFor(
      COLD.key,
      txos.map((txo) => ({ subaddress: txo.subaddress, txOutPublicKey: hexToBytes(txo.tx_out_public_key) })),
    );
    const synced = keyImages.map((keyImage, i) => ({
      tx_out_public_key: txos[i]?.tx_out_public_key,
      key_image: bytesToHex(keyImage),
    }));
    await api.rpc("v2", "sync_view_only_account", { ...params, synced_txos: synced }, anything);
  }

  /** Scans the ledger for the accounts that use Fog view. Until then, a deposit with a change memo is uncertain. */
  async runRecoveryScans(): Promise<void> {
    const world = this.#world;
    if (world.network.verifiesBlocks) return;
    for (const party of EXCHANGE_ACCOUNTS.filter((one) => world.findFogInfo(one) !== undefined)) {
      const params = { account_id: world.accountIds.get(party) };
      await world.until("a recovery scan", () => world.api.rpc("v2", "recover_account", params, anything));
      await world.until("the end of a recovery scan", async () => {
        const { coverage } = await world.api.rpc("v2", "get_account_status", params, withCoverage);
        return coverage.recovery === null || undefined;
      });
    }
  }

  /** Approves all sweeps and two thirds of the other requests that are awaiting approval, and rejects the rest. */
  async decideApprovals(random: FuzzRandom): Promise<void> {
    for (const request of await this.listApprovalRequests())
      await this.decide(request, request.payout.payees[0]?.address === SWEEP_ADDRESS || !random.once(3));
  }

  async listApprovalRequests(): Promise<readonly ApprovalRequest[]> {
    return (await this.#world.api.http("/approvals/pending", undefined, pendingApprovals)).approvals;
  }

  async decide({ id, payout }: ApprovalRequest, approve: boolean): Promise<void> {
    const { api, records } = this.#world;
    for (const { address, amount } of approve ? payout.payees : [])
      records.approvals.push({ address, amount });
    await api.http("/approvals", { id, approve }, anything);
  }

  async #findOrImport(party: Party, firstBlock: bigint): Promise<z.output<typeof account>> {
    const { api, accountIds } = this.#world;
    const id = accountIds.get(party);
    if (id !== undefined) {
      const found = await attempt(api.rpc("v2", "get_account_status", { account_id: id }, withAccount));
      if (!(found instanceof ApiError)) return found;
      if (found.code !== "AccountNotFound") throw found;
    }
    const { viewPrivateKey, spendPublicKey } = party.key.viewAccountKey();
    const options = {
      first_block_index: firstBlock,
      [NUMBERED.includes(party) ? "subaddress_index_limit" : "next_subaddress_index"]: BigInt(
        this.addressCount(party),
      ),
    };
    const viewKeys = {
      view_private_key: bytesToHex(viewPrivateKey.toBytes()),
      spend_public_key: bytesToHex(spendPublicKey.encode()),
    };
    const fogInfo = this.#world.formatFogInfo(party);
    const imported = await (party === COLD
      ? api.rpc("v2", "import_view_only_account", { ...viewKeys, ...options }, withAccount)
      : api.rpc(
          "v2",
          "import_account",
          { mnemonic: party.mnemonic, fog_info: fogInfo, ...options },
          withAccount,
        ));
    accountIds.set(party, imported.id);
    return imported;
  }

  /** Requests each customer's address by number. The newest customer is first, before those that a restore has lost. */
  async #requestAddresses(party: Party): Promise<void> {
    const world = this.#world;
    for (let customer = this.addressCount(party) - 1; customer >= FIRST_CUSTOMER; customer--) {
      const metadata = `customer ${customer}`;
      const params = { account_id: world.accountIds.get(party), subaddress_index: customer, metadata };
      const { address } = await world.until(`the address of ${metadata}`, () =>
        world.api.rpc("v2", "assign_address_for_account", params, withAddress),
      );
      if (address.public_address_b58 !== b58(world.address(party, customer)))
        world.report("wrongAddress", `${metadata} received another customer's address`);
      world.count("addressRequests");
    }
  }

  async #addMonitor(party: Party): Promise<void> {
    const { api, monitorIds } = this.#world;
    const { viewPrivateKey, spendPrivateKey } = party.key;
    const fog = this.#world.findFogInfo(party);
    const request = {
      accountKey: {
        viewPrivateKey: { data: viewPrivateKey.toBytes() },
        spendPrivateKey: { data: spendPrivateKey.toBytes() },
        ...(fog && { fogReportUrl: fog.reportUrl, fogAuthoritySpki: fog.authoritySpki }),
      },
      numSubaddresses: BigInt(this.addressCount(party)),
    };
    const { monitorId } = await this.#world.until(`the ${party.name} monitor`, () =>
      api.grpc((client, options) => client.addMonitor(request, options)),
    );
    monitorIds.set(party, monitorId);
  }
}
