/**
 * The service uses the device only during an API call, so it never prompts in the background. A transaction that expires
 * between an account's calls fails, and repeating its call signs a replacement.
 *
 * If the minimum fee rises, nodes may drop an accepted transaction. Its payment stays pending and reserves its inputs until it
 * expires, and repeating its call returns the log without a prompt. A replacement is signed only while another call of the
 * account is in progress, such as a payment that waits for this one's change. If the user rejects it, the device does not prompt
 * again unless the earlier call is repeated while the later one waits.
 */
import { type PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { FogOfAddresses, SignerCallOptions, TransactionSigner } from "@mobilecoin-ts/sdk";
import { type LedgerSigner, type LedgerTransport, ledgerSigner } from "@mobilecoin-ts/sdk/ledger-device";
import type { SyncedTxo, UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import { WalletServiceError } from "../../model/error.ts";

/** The maximum number of operations that may use or wait for the device. Each one can prompt its user. */
export const MAX_DEVICE_OPERATIONS = 16;

/** An account on the device. */
interface DeviceAccount {
  readonly accountIndex: number;
  /** The keys that the device must hold at that index. Undefined during an import. */
  readonly account: ViewAccountKey | undefined;
}

type Operation<T> = (device: LedgerSigner, signal: AbortSignal) => Promise<T>;

/**
 * The Ledger device that all accounts of an engine share. Operations run one at a time. Each operation opens its own
 * connection, so that other programs, such as a standby service, can use the device in between.
 *
 * The methods throw the `Device…` errors of `ledgerSigner`, and WalletServiceError `DeviceBusy` or `Closed`.
 */
export class HardwareWallet {
  readonly #connect: (() => Promise<LedgerTransport>) | undefined;
  readonly #queue = new TaskQueue();
  readonly #closing = new AbortController();
  /** The number of `withSigning` calls in progress, by account id. */
  readonly #signingCalls = new Map<string, number>();
  #operations = 0;

  /**
   * @param connect Opens a connection to the device. Defaults to USB.
   * @param shutdown Calls `close` when it aborts.
   */
  constructor(connect: (() => Promise<LedgerTransport>) | undefined, shutdown: AbortSignal | undefined) {
    this.#connect = connect;
    shutdown?.addEventListener("abort", () => void this.close());
  }

  /** Returns the view keys and the main address of one of the device's accounts. */
  readAccount(
    accountIndex: number,
    fog: FogOfAddresses | undefined,
  ): Promise<{ readonly viewAccountKey: ViewAccountKey; readonly mainAddress: PublicAddress }> {
    return this.#run({ accountIndex, account: undefined }, undefined, async (device, signal) => {
      const keys = await device.viewKeys({ fog, signal });
      return {
        viewAccountKey: new ViewAccountKey(keys.viewPrivateKey, keys.spendPublicKey),
        mainAddress: keys.defaultSubaddress,
      };
    });
  }

  /** Returns the key images of an account's outputs, after checking that the device holds that account. */
  async keyImages(account: DeviceAccount, txos: readonly UnsyncedTxo[]): Promise<readonly SyncedTxo[]> {
    const keyImages = await this.#run(account, undefined, (device, signal) =>
      device.keyImages(txos, { signal }),
    );
    return txos.map(({ txOutPublicKey }, i) => ({ txOutPublicKey, keyImage: keyImages[i]! }));
  }

  /**
   * Returns the signer for an account's wallet, which never uses the device in the background. It has no `keyImages`
   * method, which the wallet would call after every block. It signs only during `withSigning`, because the wallet would
   * otherwise keep prompting for a replacement of a transaction that has expired or that nodes reject.
   */
  signerFor(accountId: string, account: DeviceAccount): TransactionSigner {
    const run = async <T>(options: SignerCallOptions | undefined, operation: Operation<T>) => {
      if (this.#signingCalls.has(accountId)) return this.#run(account, options?.signal, operation);
      throw new WalletServiceError("ViewOnly", "the Ledger device signs only during a call; repeat the call");
    };
    return {
      sign: (unsigned, options) => run(options, (device, signal) => device.sign(unsigned, { signal })),
      memoMac: (memo, options) => run(options, (device, signal) => device.memoMac(memo, { signal })),
    };
  }

  /** Runs `call`, and lets the account's signer use the device until it finishes. */
  async withSigning<T>(accountId: string, call: () => Promise<T>): Promise<T> {
    const calls = this.#signingCalls;
    calls.set(accountId, (calls.get(accountId) ?? 0) + 1);
    try {
      return await call();
    } finally {
      const remaining = (calls.get(accountId) ?? 1) - 1;
      if (remaining === 0) calls.delete(accountId);
      else calls.set(accountId, remaining);
    }
  }

  /** Aborts all operations, and resolves once the device is released. */
  async close(): Promise<void> {
    this.#closing.abort(new WalletServiceError("Closed", "the wallet service is shutting down"));
    await this.#queue.run(async () => {});
  }

  async #run<T>(
    { account, accountIndex }: DeviceAccount,
    caller: AbortSignal | undefined,
    operation: Operation<T>,
  ): Promise<T> {
    if (this.#operations >= MAX_DEVICE_OPERATIONS) {
      throw new WalletServiceError(
        "DeviceBusy",
        `${MAX_DEVICE_OPERATIONS} operations are already waiting for the Ledger device; respond to its prompt, then retry`,
        { retryable: true },
      );
    }
    const signal =
      caller === undefined ? this.#closing.signal : AbortSignal.any([this.#closing.signal, caller]);
    this.#operations++;
    return this.#queue
      .run(async () => {
        signal.throwIfAborted();
        await using device = ledgerSigner({ account, accountIndex, connect: this.#connect });
        return await operation(device, signal);
      })
      .finally(() => this.#operations--);
  }
}
