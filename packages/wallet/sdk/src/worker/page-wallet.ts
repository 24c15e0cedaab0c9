import type { AccountKey, encodePrintable, ViewAccountKey } from "@mobilecoin-ts/account";
import type { ConnectOptions } from "../network/connect/connect-network.ts";
import type { Network } from "../network/network.ts";
import type { Snapshot } from "../sync/snapshot.ts";
import type { WalletAccount } from "../wallet/account.ts";
import type { OpenWalletOptions } from "../wallet/open-wallet.ts";
import type { OpenWallet } from "../wallet/opened-wallet.ts";
import type { PageSnapshot } from "./page-snapshot.ts";
import type { ReadCode } from "./read-code.ts";

export interface PageWalletOptions
  extends Pick<OpenWalletOptions, "gapLimit" | "subaddresses" | "tombstoneDistance"> {
  /** Goes to the worker once; the page keeps nothing of it. A worker that keeps accounts takes the text by which it knows one. */
  readonly account: Exclude<WalletAccount, AccountKey | ViewAccountKey>;
  /** A network as data, such as `mainnet`, or the URL where a local one tells of itself, such as `LOCAL_NETWORK`. */
  readonly network: Network | string;
  /** Name of the IndexedDB database that keeps the wallet; what it knows ends with the page unless given. */
  readonly store?: string;
  /** How to connect. Functions are called in the page. */
  readonly connect?: Omit<ConnectOptions, "transport">;
  /**
   * A worker that has called `serveWallets`, which goes on when the wallet is closed. Unless given, the wallet starts one of its own,
   * which the page's Content Security Policy has to allow by `worker-src blob:`.
   */
  readonly worker?: Pick<Worker, "postMessage">;
}

type AnyFunction = (...args: never) => unknown;
type Value = undefined | null | boolean | number | bigint | string | Uint8Array | Date | Error | AbortSignal;

/** What the page gives for an argument: of objects with methods, such as payments, those that it has got. */
type ToWorker<T> = T extends Value | AnyFunction ? T : { [Name in keyof T]: T[Name] };

/** The type in which a page receives a value from the worker. Functions and methods return promises, except `toJSON`. */
export type FromWorker<T> = T extends Value
  ? T
  : T extends Snapshot
    ? PageSnapshot
    : T extends (...args: infer Args) => infer Result
      ? (
          ...args: { [Index in keyof Args]: ToWorker<Args[Index]> }
        ) => Result extends AsyncGenerator<infer Step>
          ? AsyncGenerator<FromWorker<Step>>
          : Promise<FromWorker<Awaited<Result>>>
      : T extends ReadonlyMap<infer Key, infer Part>
        ? ReadonlyMap<Key, FromWorker<Part>>
        : { readonly [Name in keyof T]: Name extends "toJSON" ? T[Name] : FromWorker<T[Name]> };

/** An `OpenWallet` in a worker. */
export type PageWallet = FromWorker<Omit<OpenWallet, typeof Symbol.asyncDispose>> &
  AsyncDisposable & {
    /** As `encodePrintable` of the account package, which would bring the cryptography into the page. */
    readonly encodePrintable: (...content: Parameters<typeof encodePrintable>) => Promise<string>;
    /** What a code holds that somebody pasted or scanned. Throws as `readPrintable` of the account package. */
    readonly readCode: (text: string) => Promise<ReadCode>;
  };
