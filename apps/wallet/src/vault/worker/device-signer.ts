import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { formatViewKeys, type TransactionSigner } from "@mobilecoin-ts/sdk";
import { type LedgerSigner, ledgerSigner } from "@mobilecoin-ts/sdk/ledger-device";
import type { DeviceGate } from "../device-gate.ts";
import type { DeviceKeysRequest } from "../vault.ts";

/** An account on a Ledger device. */
export interface DeviceAccount {
  readonly account: ViewAccountKey;
  readonly accountIndex: number;
}

/** Returns the view key file of an account on a Ledger device. Throws the SDK's device errors. */
export async function readDeviceKeys(
  gate: DeviceGate,
  { accountIndex = 0, fog }: DeviceKeysRequest = {},
): Promise<string> {
  const keys = await onDevice(gate, "other", { accountIndex }, (signer, signal) =>
    signer.viewKeys({ fog, signal }),
  );
  return formatViewKeys({
    ...(fog && { address: keys.defaultSubaddress }),
    viewPrivate: keys.viewPrivateKey.toBytes(),
    spendPublic: keys.spendPublicKey.encode(),
  });
}

/** Returns a signer that opens the account's Ledger device for each call, so that other tabs and apps can use it too. */
export function deviceSigner(gate: DeviceGate, account: DeviceAccount): TransactionSigner {
  return {
    sign: (unsigned, options) =>
      onDevice(gate, "other", { ...options, ...account }, (signer, signal) =>
        signer.sign(unsigned, { signal }),
      ),
    memoMac: (memo, options) =>
      onDevice(gate, "other", { ...options, ...account }, (signer, signal) =>
        signer.memoMac(memo, { signal }),
      ),
    keyImages: (outputs, options) =>
      onDevice(gate, "keyImages", { ...options, ...account }, (signer, signal) =>
        signer.keyImages(outputs, { signal }),
      ),
  };
}

async function onDevice<T>(
  gate: DeviceGate,
  kind: Parameters<DeviceGate>[0],
  options: Partial<DeviceAccount> & { readonly signal?: AbortSignal | undefined },
  call: (signer: LedgerSigner, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const { signal: caller, account, accountIndex = 0 } = options;
  // The result stays in the worker instead of passing through the page.
  const result = Promise.withResolvers<T>();
  await gate(kind, async ({ connect, onStatus, signal }) => {
    const signer = ledgerSigner({ account, accountIndex, connect, onStatus });
    try {
      result.resolve(await call(signer, AbortSignal.any([signal, caller ?? signal])));
    } finally {
      await signer.close();
    }
  });
  return result.promise;
}
