import {
  addressWithFog,
  DEFAULT_SUBADDRESS,
  type FogInfo,
  type PublicAddress,
  ViewAccountKey,
} from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { CurveError, Point, type RandomBytes, Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { abortable, TaskQueue } from "@mobilecoin-ts/runtime";
import { signUnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { bindToCopy } from "../package-copy.ts";
import { FogViewAccountKey } from "../signing/account-keys.ts";
import type { SignerCallOptions, TransactionSigner } from "../signing/transaction-signer.ts";
import { AppSession } from "./app-session.ts";
import { commands } from "./commands.ts";
import { Connection } from "./connection.ts";
import { connectDefault } from "./default-connect.ts";
import { DeviceTransaction, withdrawTransaction } from "./device-transaction.ts";
import { deviceFailed, wrongAccount } from "./errors.ts";
import { deviceRingsOf, requireSupported, signOnDevice } from "./sign-on-device.ts";
import type { LedgerStatus } from "./status.ts";
import type { LedgerTransport } from "./transport.ts";

export interface LedgerSignerOptions {
  /** The index of the account on the device. Defaults to 0. */
  readonly accountIndex?: number | undefined;
  /**
   * The expected account. A device with other keys causes `DeviceWrongAccount` before it signs or derives anything.
   * Defaults to the account on the first device that the signer uses. Calls from a wallet are also checked against that
   * wallet's account.
   */
  readonly account?: ViewAccountKey | undefined;
  /** Opens a transport, at first use and after a disconnection. Defaults to WebHID, or USB in Node.js. */
  readonly connect?: (() => Promise<LedgerTransport>) | undefined;
  /** Receives progress reports, including prompts that the user has to answer on the device. */
  readonly onStatus?: ((status: LedgerStatus) => void) | undefined;
  /** The source of randomness for blinding factors and range proofs. Defaults to the platform's. */
  readonly random?: RandomBytes | undefined;
}

/**
 * A signer whose spend key is on a Ledger device. Calls run one at a time. They throw SdkError `DeviceNotConnected`,
 * `DeviceLocked`, `DeviceWrongApp`, `DeviceWrongAccount`, `DeviceRejected`, `DeviceUnsupported` or `DeviceFailed`.
 *
 * A payment that fails with one of these errors sends no new transaction. If the wallet was requesting key images, it
 * throws `SignerUnavailable` with that error as its `cause`. Retry with the same idempotency key.
 *
 * If the fee changes, a replacement transaction needs another approval. After one device error, the wallet requests it
 * again only when you call `pay` with the same key. The first transaction can be confirmed until it expires, so `pay`
 * throws `OutcomeUnknown` unless nodes only rejected it and the payment has a key. If it has none, use its `id` from
 * `wallet.openPayments` as the key.
 *
 * An aborted call makes the app discard the transaction and its approval. The app then shows "Loading Transaction" until
 * the user presses both buttons.
 */
export interface LedgerSigner extends Required<TransactionSigner>, AsyncDisposable {
  /**
   * Returns the account's view keys, to pass to `openWallet`. If `fog` is set, their main address uses that Fog service,
   * and the warning for `subaddressKeys` applies. The keys find the same funds with and without it.
   *
   * Only the main address uses Fog, so call `subaddressKeys` for others. Store the address with the view keys, so that you
   * request it only once.
   */
  viewKeys(options?: SignerCallOptions & { readonly fog?: FogInfo | undefined }): Promise<ViewAccountKey>;
  /**
   * Returns a subaddress's public keys as an address, which uses the Fog service `fog`.
   *
   * Call this method only if you need a Fog address, and only on a computer that you trust. The app responds with the
   * subaddress's view private key, from which anyone who has the account's view key can compute the spend key. The
   * signer uses that key to sign the Fog authority, and neither stores nor returns it.
   */
  subaddressKeys(
    index: bigint,
    options?: SignerCallOptions & { readonly fog?: FogInfo | undefined },
  ): Promise<PublicAddress>;
  /** Cancels unfinished calls and releases the device. The signer cannot be used afterwards. */
  close(): Promise<void>;
}

/**
 * Creates a signer for the MobileCoin app on a Ledger device. It connects at first use, and reconnects after the device
 * has been unplugged or has switched apps.
 *
 * The app signs for block versions 2 to 4, and spends at most 2^63 - 1 smallest units of each token per transaction, or
 * about 9.2 million MOB. The wallet can claim gifts and accept swap offers, but creating either throws `SpendKeyNeeded`.
 *
 * In Node.js, the transport is a native module, and on Linux it needs Ledger's udev rules. In a browser, WebHID needs
 * HTTPS. Make the first call from a click handler, so that the device chooser can open. A page that relays commands for a
 * worker can import `connectWebHid` from `mobilecoin-ts/sdk/ledger-device/webhid`, which loads no cryptography.
 *
 * @throws RangeError if `accountIndex` is not an integer from 0 to 2^31 - 1.
 * @example
 * ```ts
 * import { openWallet, testnet } from "mobilecoin-ts/sdk";
 * import { fileStore } from "mobilecoin-ts/sdk/files";
 * import { ledgerSigner } from "mobilecoin-ts/sdk/ledger-device";
 *
 * const store = fileStore("./wallet");
 * await using signer = ledgerSigner();
 * await using wallet = await openWallet({ network: testnet, account: await signer.viewKeys(), signer, store });
 * ```
 */
export function ledgerSigner(options: LedgerSignerOptions = {}): LedgerSigner {
  const {
    accountIndex = 0,
    connect = connectDefault,
    onStatus,
    random = systemRandom,
  } = checkOptions("ledgerSigner", options, {
    accountIndex: "custom",
    account: "object",
    connect: "function",
    onStatus: "function",
    random: "function",
  });
  if (!Number.isInteger(accountIndex) || accountIndex < 0 || accountIndex >= 2 ** 31)
    throw new RangeError(`expected an account index from 0 to ${2 ** 31 - 1}, got ${accountIndex}`);
  const connection = new Connection(connect);
  const queue = new TaskQueue();
  const closing = new AbortController();
  const report = (status: LedgerStatus) => onStatus?.(status);
  let expected = options.account;

  async function openApp(signal: AbortSignal): Promise<AppSession> {
    const session = new AppSession({
      exchange: (apdu) => connection.exchange(apdu),
      accountIndex,
      signal,
      report,
    });
    if (connection.isOpen) {
      // The transport may be stale, because a device reattaches to USB whenever an app opens or closes.
      await session.checkApp().catch((error: unknown) => {
        if (error instanceof SdkError && error.is("DeviceLocked")) throw error;
        return connection.close();
      });
      if (connection.isOpen) return session;
    }
    signal.throwIfAborted();
    await connection.open(signal);
    await session.checkApp();
    return session;
  }

  /** Runs `task` after checking the app and the account. A second PIN can change the keys without a reconnection. */
  function withDevice<T>(
    call: SignerCallOptions | undefined,
    task: (session: AppSession, account: ViewAccountKey) => Promise<T>,
  ): Promise<T> {
    const signal = AbortSignal.any(call?.signal ? [closing.signal, call.signal] : [closing.signal]);
    const result = queue.run(async () => {
      signal.throwIfAborted();
      try {
        report({ kind: "connecting" });
        const session = await openApp(signal);
        const keys = decodeKeys(await session.requestKeys(commands.accountKeys(accountIndex), 4, 64));
        const account = new ViewAccountKey(keys.viewPrivateKey, keys.spendPublicKey);
        if (call?.spendPublicKey && !equalBytes(call.spendPublicKey, account.spendPublicKey.encode()))
          throw wrongAccount();
        expected ??= account;
        if (!isSameAccount(expected, account)) throw wrongAccount();
        // If the app locked itself during a review, it now shows that abandoned review again.
        if (session.wasLocked) await withdrawTransaction(session);
        return await task(session, account);
      } finally {
        report({ kind: "idle" });
      }
    });
    // After an abort, the task finishes its current exchange and cleans up before the next task starts.
    return abortable(result, signal);
  }

  async function close(): Promise<void> {
    closing.abort(new SdkError("DeviceNotConnected", "the Ledger signer is closed: create a new one"));
    await queue.run(() => connection.close());
  }

  return bindToCopy<LedgerSigner>({
    viewKeys: async (call) =>
      withDevice(
        checkOptions("viewKeys", call, { signal: "signal", fog: "object", spendPublicKey: "internal" }),
        async (session, account) => {
          if (call?.fog === undefined) return account;
          expected = new FogViewAccountKey(
            account,
            await readSubaddress(session, account, DEFAULT_SUBADDRESS, call.fog),
          );
          return expected;
        },
      ),
    subaddressKeys: (index, call) =>
      withDevice(call, (session, account) => readSubaddress(session, account, index, call?.fog)),
    keyImages: (outputs, call) =>
      withDevice(call, async (session) => {
        const keyImages: Uint8Array[] = [];
        for (const output of outputs) {
          report({ kind: "keyImages", current: keyImages.length + 1, total: outputs.length });
          const keyImage = await session.requestKeys(commands.keyImage(accountIndex, output), 12, 32);
          decoded(() => Point.decode(keyImage));
          keyImages.push(keyImage);
        }
        return keyImages;
      }),
    memoMac: (memo, call) => withDevice(call, (session) => new DeviceTransaction(session, 0).signMemo(memo)),
    async sign(unsigned, call) {
      if (deviceRingsOf(unsigned).length === 0) return signUnsignedTx(unsigned, { random });
      requireSupported(unsigned);
      return withDevice(call, (session, account) =>
        signOnDevice(session, expected ?? account, unsigned, random),
      );
    },
    close,
    [Symbol.asyncDispose]: close,
  });
}

function isSameAccount(expected: ViewAccountKey, found: ViewAccountKey): boolean {
  const hasSameViewKey = equalBytes(expected.viewPrivateKey.toBytes(), found.viewPrivateKey.toBytes());
  return hasSameViewKey && expected.spendPublicKey.equals(found.spendPublicKey);
}

async function readSubaddress(
  session: AppSession,
  account: ViewAccountKey,
  index: bigint,
  fog: FogInfo | undefined,
): Promise<PublicAddress> {
  const plain = account.subaddress(index);
  const keys = decodeKeys(
    await session.requestKeys(commands.subaddressKeys(session.accountIndex, index), 12, 64),
  );
  const matches =
    equalBytes(Point.multiplyBase(keys.viewPrivateKey).encode(), plain.viewPublicKey) &&
    equalBytes(keys.spendPublicKey.encode(), plain.spendPublicKey);
  if (!matches) throw deviceFailed("returned subaddress keys that do not belong to its account");
  return addressWithFog(plain, keys.viewPrivateKey, fog);
}

function decodeKeys(data: Uint8Array): { viewPrivateKey: Scalar; spendPublicKey: Point } {
  return decoded(() => ({
    viewPrivateKey: Scalar.fromBytes(data.subarray(0, 32)),
    spendPublicKey: Point.decode(data.subarray(32)),
  }));
}

function decoded<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (!(cause instanceof CurveError)) throw cause;
    throw deviceFailed("returned an invalid key", cause);
  }
}
