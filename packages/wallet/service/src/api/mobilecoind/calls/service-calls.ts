import { VERSION } from "@mobilecoin-ts/service";
import { failed } from "../../shared/grpc-errors.ts";
import type { Daemon } from "../daemon.ts";
import { call, rpc, unrestricted } from "./calls.ts";

const PASSWORD_NOTES = [
  "If `mobilecoin mobilecoind` starts with a locked store, `UnlockDb` unlocks it, and `SetDbPassword` changes the password. The store's passphrase is that password in hex. In `wallet-service`, both methods fail with `AlreadyUnlocked`.",
];

/** The methods for the service's version, network status and database password. */
export const serviceCalls = [
  call(rpc.getVersion, "read", () => ({ version: VERSION })),
  call(rpc.getNetworkStatus, "read", async (_, daemon) => {
    const engine = daemon.requireEngine();
    if (engine.heights.local === 0n) throw failed("NotFound", "no bootstrap block");
    const { blockCount, minimumFees, blockVersion } = await engine.networkState();
    const { local } = engine.heights;
    const highest = blockCount - 1n;
    return {
      networkHighestBlockIndex: highest,
      peerBlockIndexMap: Object.fromEntries(await daemon.peerHeights.get()),
      localBlockIndex: local - 1n,
      isBehind: local - 1n < highest,
      lastBlockInfo: {
        index: highest,
        mobMinimumFee: minimumFees.get(0n) ?? 0n,
        minimumFees: Object.fromEntries([...minimumFees].map(([tokenId, fee]) => [String(tokenId), fee])),
        networkBlockVersion: blockVersion,
      },
      chainId: daemon.chainId,
    };
  }),
  call(
    rpc.setDbPassword,
    { ...unrestricted("export"), notes: PASSWORD_NOTES },
    async ({ password }, daemon) => {
      await lockOf(daemon).setPassword(password);
      return {};
    },
  ),
  call(rpc.unlockDb, { ...unrestricted("export"), notes: PASSWORD_NOTES }, async ({ password }, daemon) => {
    await lockOf(daemon).unlock(password);
    return {};
  }),
];

function lockOf({ lock }: Daemon) {
  if (lock !== undefined) return lock;
  throw failed(
    "AlreadyUnlocked",
    "the database is already unlocked, and its password can be set only in the service's startup options",
  );
}
