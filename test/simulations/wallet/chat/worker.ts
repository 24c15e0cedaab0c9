import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { EventHub } from "../../../../packages/wallet/sdk/src/wallet/wallet-events.ts";
import { createPageWallet } from "../../../../packages/wallet/sdk/src/worker/create-page-wallet.ts";
import { type ChannelEnd, Link } from "../../../../packages/wallet/sdk/src/worker/link.ts";
import { exposeWallet } from "../../../../packages/wallet/sdk/src/worker/serve-wallets.ts";
import type { ServedWallet } from "../../../../packages/wallet/sdk/src/worker/served-wallet.ts";
import type { MortalProcess } from "../mortal-process.ts";
import type { World } from "../world/world.ts";

/** Returns a page's interface to a wallet, over a message channel on the virtual clock. The worker crashes with its page. */
export function serveToPage(
  world: World,
  process: MortalProcess,
  wallet: OpenWallet,
  events: EventHub,
): Promise<PageWallet> {
  const page = new Port(world, process);
  const worker = new Port(world, process);
  page.peer = worker;
  worker.peer = page;
  new Link(worker, (sendState: Parameters<typeof exposeWallet>[2]) =>
    exposeWallet(wallet, events, sendState, { warmsUp: false }),
  );
  const link = new Link(page);
  // `begin` resolves with the result of `exposeWallet`.
  return createPageWallet(
    (onState) => link.begin(onState) as Promise<ServedWallet>,
    (reason) => link.close(reason),
  );
}

/** Delivers copies of messages in order, each in its own task, and sometimes late. */
class Port implements ChannelEnd {
  peer: Port | undefined;
  readonly #world: World;
  readonly #process: MortalProcess;
  #listener: ((event: { readonly data: unknown }) => void) | undefined;
  #deliveries = Promise.resolve();

  constructor(world: World, process: MortalProcess) {
    this.#world = world;
    this.#process = process;
  }

  postMessage(message: { readonly kind?: unknown }): void {
    // The garbage collector sends these, at times that the seed does not determine.
    if (message.kind === "release" || message.kind === "forget") return;
    if (this.peer !== undefined) this.peer.#receive(structuredClone(message));
  }

  addEventListener(_type: "message", listener: (event: { readonly data: unknown }) => void): void {
    this.#listener = listener;
  }

  start(): void {}

  close(): void {
    this.#listener = undefined;
  }

  #receive(data: unknown): void {
    const world = this.#world;
    this.#deliveries = this.#deliveries.then(async () => {
      await (world.random.once(30) ? world.sleepUpTo(0.2) : world.clock.sleep(0));
      if (!this.#process.isDead) this.#listener?.({ data });
    });
  }
}
