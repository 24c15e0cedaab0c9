import { AccountKey } from "@mobilecoin-ts/account";
import type { SignerCallOptions, TransactionSigner } from "@mobilecoin-ts/sdk";
import { openDevice } from "../ledger-device/open-device.ts";
import type { DeviceOptions } from "../options/device-options.ts";
import type { Terminal } from "../terminal/terminal.ts";
import type { NamedAccount } from "./account-store.ts";

/** The Ledger device that signs for a wallet during one command. */
interface DeviceSigner extends TransactionSigner, AsyncDisposable {
  /** The first error from the device, if any. */
  readonly failure: unknown;
}

/**
 * Returns the signer of an account on a Ledger device, or undefined for an account with a key file. After a failure, the
 * signer repeats that error instead of using the device. Otherwise each sync would repeat a prompt that the user rejected.
 */
export async function deviceSignerOf(
  { key, deviceAccountIndex = 0 }: NamedAccount,
  terminal: Terminal,
  options: DeviceOptions,
): Promise<DeviceSigner | undefined> {
  if (key instanceof AccountKey) return undefined;
  const device = await openDevice(terminal, options, { account: key, accountIndex: deviceAccountIndex });
  let failure: unknown;
  const untilFailure =
    <Request, Response>(call: (request: Request, options?: SignerCallOptions) => Promise<Response>) =>
    async (request: Request, options?: SignerCallOptions) => {
      if (failure !== undefined) throw failure;
      try {
        return await call.call(device, request, options);
      } catch (error) {
        if (options?.signal?.aborted !== true) failure = error;
        throw error;
      }
    };
  return {
    get failure() {
      return failure;
    },
    sign: untilFailure(device.sign),
    keyImages: untilFailure(device.keyImages),
    memoMac: untilFailure(device.memoMac),
    [Symbol.asyncDispose]: () => device.close(),
  };
}
