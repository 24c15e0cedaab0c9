import type { Snapshot } from "../account/snapshot.ts";
import {
  answerSignerRequest,
  readSignerRequest,
  type SignerRequest,
  viewKeysFileOf,
} from "../offline/offline-signer.ts";
import { acceptSigned, prepareUnsigned, requestKeyImages } from "../offline/offline-signing.ts";
import { checkCall } from "../payments/model/check-call.ts";
import type { Payee, PayOptions } from "../payments/payee.ts";
import type { Payment } from "../payments/payment.ts";
import type { Intent } from "../payments/plan/intent.ts";
import { readKeyImages } from "../payments/signer-files.ts";
import { JournalMethods } from "./journal-methods.ts";
import type { WalletCore } from "./wallet-core.ts";

export interface UnsignedOptions extends PayOptions {
  /**
   * The number of blocks after which the payment expires, including the time for signing. Defaults to 10,000; the
   * maximum is 20,160.
   */
  readonly tombstoneDistance?: bigint;
}

/** The members of `OpenWallet` for both sides of offline signing: the view-only wallet and the signer. */
export abstract class OfflineMethods extends JournalMethods {
  readonly #core: WalletCore;

  constructor(core: WalletCore) {
    super(core);
    this.#core = core;
  }

  /**
   * Syncs, and builds and stores a payment for an offline signer.
   *
   * Unless the wallet uses `softReservations`, the inputs are reserved until the payment is confirmed, expires or is
   * discarded. Recipients cannot identify the sender, because sender memos require the spend key.
   *
   * @param to The recipient and the amount, or several of them, as for `pay`.
   * @param options The options of `pay`, and the number of blocks until the payment expires.
   * @returns The stored payment. A new one has the state `unsigned`.
   * @throws `SpendKeyNeeded` if too few outputs are known to be unspent. See `keyImageRequest`.
   * @throws Any error from `pay`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const recipient: string; // An address's printable code.
   *
   * const payment = await wallet.prepareUnsigned({ to: recipient, amount: "900 MOB" });
   * const request = await payment.signingRequest(); // Take this JSON file to the signer.
   * ```
   */
  prepareUnsigned(to: Payee | readonly Payee[], options?: UnsignedOptions): Promise<Payment>;
  async prepareUnsigned(...args: Parameters<OfflineMethods["prepareUnsigned"]>): Promise<Payment> {
    const [to, options = {}] = checkCall("prepareUnsigned", args);
    const {
      context,
      options: { spendsUnverified },
    } = this.#core;
    const prepare = (intent: Intent) => prepareUnsigned(context, intent, options.tombstoneDistance);
    const record = await this.#core.spend(to, options, prepare, spendsUnverified);
    return this.#core.toPayment(record);
  }

  /**
   * Verifies and stores an offline signer's response to `Payment.signingRequest`.
   *
   * The payment can then be submitted.
   *
   * @param file The contents of the signer's JSON file.
   * @returns The signed payment, to pass to `submit`.
   * @throws `ForeignAnswer` if the file does not match one of this wallet's signing requests.
   * @throws `NodeUnavailable` if no consensus node could be reached.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const signerResponse: string; // The signer's JSON file.
   *
   * const payment = await wallet.acceptSigned(signerResponse);
   * await wallet.submit(payment);
   * ```
   */
  async acceptSigned(file: string): Promise<Payment> {
    return this.#core.toPayment(await acceptSigned(this.#core.context, this.#core.sync, file));
  }

  /**
   * Syncs, and creates a request for the missing key images, for `mobilecoin signer sync-txos` or full-service's signer.
   *
   * @returns The contents of a JSON file, or undefined if no key images are missing.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * const request = await wallet.keyImageRequest();
   * if (request !== undefined) console.log(request); // Take this JSON file to the signer.
   * ```
   */
  keyImageRequest(): Promise<string | undefined> {
    return requestKeyImages(this.#core.context);
  }

  /**
   * Stores an offline signer's response to `keyImageRequest`.
   *
   * @param file The contents of the signer's JSON file.
   * @returns The snapshot, whose balances now include the verified outputs that are unspent.
   * @throws `ForeignAnswer` if the file does not match this account's outputs.
   * @throws `FogUnavailable` if Fog is unreachable or returns an invalid response.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const signerResponse: string; // The signer's JSON file.
   *
   * const { balances } = await wallet.acceptKeyImages(signerResponse);
   * ```
   */
  async acceptKeyImages(file: string): Promise<Snapshot> {
    const { account, source } = this.#core.options;
    await this.#core.sync.addKeyImages(await readKeyImages(account, source.outputs, file));
    return this.snapshot;
  }

  /**
   * Returns the JSON file that `parseViewKeys` or full-service needs to watch this account.
   *
   * The file cannot be used to spend, but it reveals the balance and the history. After a sync, it also includes the
   * first block that a watcher has to scan.
   *
   * Anyone who has both a gift code and the account's view key can compute the account's spend key, even after the gift
   * is claimed or cancelled. Do not share this file if the account has created or will create gifts.
   *
   * @returns The contents of the file.
   * @throws `SpendKeyNeeded` if the wallet is view-only.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   *
   * await wallet.sync();
   * const viewKeys = wallet.viewKeysFile(); // Keep this JSON file private.
   * ```
   */
  viewKeysFile(): string {
    return viewKeysFileOf(this.#core.options.account, this.#core.options.source.outputs);
  }

  /**
   * Parses a request file and returns its details for the user to review.
   *
   * A view-only wallet creates the file with `keyImageRequest` or `Payment.signingRequest`. This method works offline.
   *
   * @param file The contents of the request's JSON file.
   * @returns The details to show before you call `fulfillSignerRequest`.
   * @throws `ForeignRequest` if the file is not a signer request, or is for a different account.
   * @throws `SpendKeyNeeded` if this wallet is view-only.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const signerRequest: string; // The view-only wallet's JSON file.
   *
   * console.log(wallet.readSignerRequest(signerRequest));
   * ```
   */
  readSignerRequest(file: string): SignerRequest {
    return readSignerRequest(this.#core.options.account, file);
  }

  /**
   * Fulfills a view-only wallet's request by signing its transaction or computing its key images.
   *
   * Let the user review the result of `readSignerRequest` first.
   *
   * @param file The contents of the request's JSON file.
   * @returns The contents of the response file, for `acceptSigned` or `acceptKeyImages`.
   * @throws Any error from `readSignerRequest`.
   * @example
   * ```ts
   * import type { OpenWallet } from "@mobilecoin-ts/client";
   *
   * declare const wallet: OpenWallet;
   * declare const signerRequest: string; // The view-only wallet's JSON file.
   *
   * console.log(wallet.readSignerRequest(signerRequest));
   * if (confirm("Sign this request?")) console.log(wallet.fulfillSignerRequest(signerRequest));
   * ```
   */
  fulfillSignerRequest(file: string): string {
    return answerSignerRequest(this.#core.options.account, file, this.#core.options.random);
  }
}
