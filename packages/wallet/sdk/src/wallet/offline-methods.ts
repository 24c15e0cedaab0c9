import type { Snapshot } from "../account/snapshot.ts";
import {
  answerSignerRequest,
  readSignerRequest,
  type SignerRequest,
  viewKeysFileOf,
} from "../offline/offline-signer.ts";
import { acceptSigned, prepareUnsigned, requestKeyImages } from "../offline/offline-signing.ts";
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
   * Builds and stores a payment for an offline signer. Unless the wallet uses `softReservations`, the inputs are
   * reserved until the payment is confirmed, expires or is discarded. Recipients cannot identify the sender, because
   * sender memos require the spend key.
   *
   * @throws SdkError `SpendKeyNeeded` if too few outputs are known to be unspent (see `keyImageRequest`), and the same
   * errors as `pay`.
   * @example
   * ```ts
   * const payment = await wallet.prepareUnsigned({ to: recipient, amount: parseAmount("900 MOB") });
   * await writeFile("unsigned.json", await payment.signingRequest());
   * ```
   */
  async prepareUnsigned(to: Payee | readonly Payee[], options: UnsignedOptions = {}): Promise<Payment> {
    const {
      context,
      options: { spendsUnverified },
    } = this.#core;
    const prepare = (intent: Intent) => prepareUnsigned(context, intent, options.tombstoneDistance);
    const record = await this.#core.spend(to, options, prepare, spendsUnverified);
    return this.#core.toPayment(record);
  }

  /**
   * Verifies and stores an offline signer's response to `Payment.signingRequest`. The payment can then be submitted.
   *
   * @throws SdkError `ForeignAnswer`.
   * @example
   * ```ts
   * const payment = await wallet.acceptSigned(await readFile("signed.json", "utf8"));
   * await wallet.submit(payment);
   * ```
   */
  async acceptSigned(file: string): Promise<Payment> {
    return this.#core.toPayment(await acceptSigned(this.#core.context, this.#core.sync, file));
  }

  /**
   * Returns a JSON file that requests the missing key images from `mobilecoin signer sync-txos` or full-service's
   * signer. Returns undefined if no key images are missing.
   */
  keyImageRequest(): Promise<string | undefined> {
    return requestKeyImages(this.#core.context);
  }

  /**
   * Stores an offline signer's response to `keyImageRequest`.
   *
   * @throws SdkError `ForeignAnswer`, `FogUnavailable`.
   */
  async acceptKeyImages(file: string): Promise<Snapshot> {
    const { account, source } = this.#core.options;
    await this.#core.sync.addKeyImages(await readKeyImages(account, source.outputs, file));
    return this.snapshot;
  }

  /**
   * Returns the JSON file that `parseViewKeys` or full-service needs to watch this account. The file cannot be used to
   * spend, but it reveals the balance and the history. After a sync, it also includes the first block that a watcher
   * has to scan.
   *
   * Anyone who has both a gift code and the account's view key can compute the account's spend key, even after the gift is claimed or
   * cancelled. Do not share this file if the account has created or will create gifts.
   *
   * @throws SdkError `SpendKeyNeeded`.
   */
  viewKeysFile(): string {
    return viewKeysFileOf(this.#core.options.account, this.#core.options.source.outputs);
  }

  /**
   * Parses a request file and returns its details for the user to review. A view-only wallet creates the file with
   * `keyImageRequest` or `Payment.signingRequest`. This method works offline.
   *
   * @throws SdkError `ForeignRequest`, `SpendKeyNeeded`.
   */
  readSignerRequest(file: string): SignerRequest {
    return readSignerRequest(this.#core.options.account, file);
  }

  /**
   * Fulfills a view-only wallet's request by signing its transaction or computing its key images, and returns the
   * response file. Throws the same errors as `readSignerRequest`.
   */
  fulfillSignerRequest(file: string): string {
    return answerSignerRequest(this.#core.options.account, file, this.#core.options.random);
  }

  /** @deprecated Use `fulfillSignerRequest`. */
  answerSignerRequest(file: string): string {
    return this.fulfillSignerRequest(file);
  }
}
