import { SdkError, type WalletEvent } from "@mobilecoin-ts/client/worker";
import { Phone } from "../phones/phone.ts";
import { type Description, readBlockCount, readDescription } from "./devnet.ts";

/** Both phones on one chain. A session ends if the devnet is reverted or replaced, because its wallets are then invalid. */
export class Session {
  readonly alice: Phone;
  readonly bob: Phone;
  readonly description: Description;
  readonly bobListeners = new Set<(event: WalletEvent) => void>();
  readonly #ending: AbortController;

  private constructor(alice: Phone, bob: Phone, description: Description, ending: AbortController) {
    this.alice = alice;
    this.bob = bob;
    this.description = description;
    this.#ending = ending;
  }

  /** Opens and syncs both wallets. @throws Error if a wallet does not start or the devnet does not respond. */
  static async open(): Promise<Session> {
    const ending = new AbortController();
    try {
      const description = await readDescription();
      const [alice, bob] = await Promise.all([
        Phone.open("Alice", ending.signal),
        Phone.open("Bob", ending.signal),
        // The first request builds the explorer's index, which would otherwise delay the first payment's block.
        readBlockCount(),
      ]);
      await Promise.all([alice.sync(), bob.sync()]);
      const session = new Session(alice, bob, description, ending);
      session.#followBob().catch((error: unknown) => ending.abort(error));
      return session;
    } catch (error) {
      ending.abort();
      throw error;
    }
  }

  /** Closes both wallets. */
  end(): void {
    this.#ending.abort();
  }

  get ended(): AbortSignal {
    return this.#ending.signal;
  }

  /** Ends the session if a wallet's error, or the devnet's description, shows that the chain has changed. Returns whether the devnet responds. */
  async checkChain(error?: unknown): Promise<boolean> {
    const isReverted = error instanceof SdkError && error.code === "StoredState";
    // A devnet that does not respond may return with the same chain.
    const current = await readDescription().catch(() => undefined);
    if (isReverted || (current && current.identity !== this.description.identity)) this.#ending.abort();
    return current !== undefined;
  }

  /** Keeps Bob on the SDK's ordinary schedule. Syncing because of a receipt would show Fog who expects a payment. */
  async #followBob(): Promise<void> {
    for await (const event of this.bob.wallet.events()) {
      if (event.type === "snapshot") this.bob.showBalance();
      if (event.type === "unreachable") await this.checkChain(event.error);
      for (const listener of this.bobListeners) listener(event);
    }
  }
}
