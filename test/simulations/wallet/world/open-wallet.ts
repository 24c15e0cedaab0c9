import type { AccountKey } from "@mobilecoin-ts/account";
import type { LedgerAccess, OpenWallet } from "@mobilecoin-ts/sdk";
import {
  type RestoreOptions,
  restoreWallet,
} from "../../../../packages/wallet/sdk/src/wallet/restore-wallet.ts";
import { EventHub } from "../../../../packages/wallet/sdk/src/wallet/wallet-events.ts";
import { FOG_RESOLVER } from "./fog-resolver.ts";
import { PlainRecords } from "./plain-records.ts";
import type { World } from "./world.ts";

type WalletParts = Pick<RestoreOptions, "account" | "signer" | "access" | "records"> &
  Partial<RestoreOptions>;

/** Opens a wallet like `openWallet` does, but without store encryption, which is tested elsewhere. */
export function openSimulatedWallet(world: World, parts: WalletParts): Promise<OpenWallet> {
  return restoreWallet({
    clock: world.clock,
    random: world.bytes,
    events: new EventHub(),
    subaddresses: [],
    gapLimit: 0n,
    tombstoneDistance: world.plan.tombstoneDistance,
    damaged: new Set(),
    disconnect: async () => undefined,
    logRecords: parts.records,
    ...parts,
  });
}

/**
 * Opens a wallet for a participant that is not under test. The wallet has a new store and a reliable connection, and it
 * never crashes.
 */
export function openHelperWallet(world: World, account: AccountKey, parts: Partial<RestoreOptions> = {}) {
  const { ledger } = world;
  const access: LedgerAccess = {
    networkState: async () => ledger.stateAt(ledger.blockCount),
    async *blocks(from, to) {
      yield* ledger.blocks.slice(Number(from), Number(to));
    },
    provenTxOuts: async (indices) => ledger.provenTxOuts(indices),
    fogResolver: async () => FOG_RESOLVER,
    async propose(tx) {
      const result = ledger.submit(tx);
      if (result === undefined) return { accepted: true, blockCount: ledger.blockCount };
      return { accepted: false, result, message: result };
    },
  };
  const records = new PlainRecords("helper").open();
  return openSimulatedWallet(world, {
    account,
    signer: world.createSigner(account),
    access,
    records,
    ...parts,
  });
}
