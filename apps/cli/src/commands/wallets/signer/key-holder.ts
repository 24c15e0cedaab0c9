import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { UserError } from "@mobilecoin-ts/operations";
import {
  type DeviceMemo,
  deviceMemoMac,
  type SignerSecrets,
  signerAccount,
  signTransaction,
  syncTxos,
  type TxoSyncRequest,
  type TxoSyncResponse,
  type TxSignRequest,
  type TxSignResponse,
  txSignResponse,
} from "@mobilecoin-ts/transaction";
import { interruptible } from "../../../core/interruptible.ts";
import { openDevice, readViewKeys } from "../../../ledger-device/open-device.ts";
import type { DeviceOptions } from "../../../options/device-options.ts";
import type { Terminal } from "../../../terminal/terminal.ts";

/** The holder of the offline signer's spend key: a secrets file or a Ledger device. */
export interface KeyHolder extends AsyncDisposable {
  readonly viewKeys: ViewAccountKey;
  /** The contents of the secrets file, unless a device holds the keys. */
  readonly secrets?: SignerSecrets;
  syncTxos(request: TxoSyncRequest): Promise<TxoSyncResponse>;
  memoMac(memo: DeviceMemo): Promise<Uint8Array>;
  sign(request: TxSignRequest): Promise<TxSignResponse>;
}

/** Returns a key holder that uses an account's keys in this process. */
export function localKeyHolder(secrets: SignerSecrets, accountIndex: number): KeyHolder {
  const account = signerAccount(secrets, accountIndex);
  return {
    secrets,
    viewKeys: account.viewAccountKey(),
    syncTxos: async (request) => syncTxos(account, request),
    memoMac: async (memo) => deviceMemoMac(account, memo),
    sign: async (request) => signTransaction(account, request),
    [Symbol.asyncDispose]: async () => {},
  };
}

/** Reads the view keys of a Ledger device, and returns a key holder that uses it. @throws UserError on Ctrl-C; SdkError */
export async function deviceKeyHolder(
  terminal: Terminal,
  options: DeviceOptions,
  accountIndex: number,
): Promise<KeyHolder> {
  const waitFor = <T>(call: (options: { readonly signal: AbortSignal }) => Promise<T>) =>
    interruptible("nothing was written", (signal) => call({ signal }));
  const viewKeys = await readViewKeys(terminal, options, accountIndex);
  const device = await openDevice(terminal, options, { accountIndex, account: viewKeys });
  return {
    viewKeys,
    async syncTxos({ accountId, txos }) {
      const keyImages = await waitFor((call) => device.keyImages(txos, call));
      return {
        accountId,
        txos: txos.map(({ txOutPublicKey }, i) => ({ txOutPublicKey, keyImage: keyImages[i]! })),
      };
    },
    memoMac: (memo) => waitFor((call) => device.memoMac(memo, call)),
    async sign(request) {
      const { txPrefix, rings, disclosure, blockVersion } = request;
      if (disclosure.kind === "secrets") {
        throw new UserError("a Ledger device cannot sign a request that does not name its recipients", {
          advice: "nothing was signed; create the request with a wallet that writes tx_out_unblinding_data",
        });
      }
      const unsigned = { txPrefix, rings, blockVersion, txOutUnblindingData: disclosure.outputs };
      return txSignResponse(request, await waitFor((call) => device.sign(unsigned, call)));
    },
    [Symbol.asyncDispose]: () => device.close(),
  };
}
