import { type Chat, type Conversation, type OpenWallet, openChat } from "@mobilecoin-ts/client";
import { CodedError } from "@mobilecoin-ts/runtime";
import type { Clock } from "@mobilecoin-ts/sdk";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import type { Tx } from "@mobilecoin-ts/transaction";
import { markLocal } from "../../../../packages/wallet/sdk/src/signing/transaction-signer.ts";
import { EventHub } from "../../../../packages/wallet/sdk/src/wallet/wallet-events.ts";
import { storeAccessFrom } from "../actors/program.ts";
import { MortalProcess } from "../mortal-process.ts";
import { fingerprintOf, openOutput } from "../oracle/read-ledger.ts";
import { connectNodes, remoteCallFrom } from "../world/nodes.ts";
import { openSimulatedWallet } from "../world/open-wallet.ts";
import type { ChatAccount } from "../world/parties.ts";
import type { PlainRecords } from "../world/plain-records.ts";
import type { World } from "../world/world.ts";
import { listRooms, type Messenger, shuffle } from "./messenger.ts";
import type { ChatRecord, Confirmation, Message, Origin, Review, View } from "./oracle/record.ts";
import { serveToPage } from "./worker.ts";

export const DOMAIN = "chat.test";

/** The shared state of one run. */
export interface Stage {
  readonly world: World;
  readonly record: ChatRecord;
  readonly messenger: Messenger;
}

/** The device on which a tab runs. */
interface Host {
  readonly user: string;
  readonly account: ChatAccount;
  readonly store: PlainRecords;
  readonly holdBlocks: number;
  readonly isUnsigned: boolean;
  listMessages(room: string): readonly Message[];
}

export function chooseKeys(world: World, { keys, fogKeys }: ChatAccount) {
  return { account: world.plan.hasFog ? fogKeys : keys, signer: markLocal(world.createSigner(keys)) };
}

/** One life of an app's process, with its wallet and its chat. It records what its user does and sees. */
export class Tab {
  readonly name: string;
  readonly origin: Origin;
  readonly process: MortalProcess;
  readonly #stage: Stage;
  readonly #device: Host;
  #opened: Promise<{ readonly wallet: OpenWallet | PageWallet; readonly chat: Chat }>;
  readonly #death = Promise.withResolvers<undefined>();
  /** The messages in the current chat's latest call of `read` for each room. */
  readonly #loaded = new Map<string, readonly Message[]>();
  readonly #confirming = new Set<Confirmation>();

  constructor(stage: Stage, device: Host, name: string) {
    const { world, record } = stage;
    this.#stage = stage;
    this.#device = device;
    this.name = name;
    this.origin = { user: device.user, account: device.account, store: device.store.name };
    record.origins.push(this.origin);
    this.process = new MortalProcess(world.random, 0, () => {
      record.counts.crashes++;
      world.log(name, "crashes");
      for (const confirmation of this.#confirming) confirmation.endedAt = record.tick();
      this.#death.resolve(undefined);
    });
    this.#opened = this.#open();
    for (const room of listRooms(device.user)) this.show(room);
  }

  /** Runs a user's action. Returns undefined if the tab crashes or the action throws. An error must have a code. */
  async attempt<T>(label: string, action: () => Promise<T>): Promise<T | undefined> {
    const { world, record } = this.#stage;
    try {
      return await Promise.race([this.#death.promise, action()]);
    } catch (error) {
      if (error instanceof CodedError)
        world.log(this.name, `${label} throws ${error.code}: ${error.message.slice(0, 80)}`);
      else if (!(error instanceof MessengerOutage)) {
        const message = `${this.name}: ${label} threw ${error instanceof Error ? error.stack : error}`;
        record.violations.push({ property: "unexpectedError", message });
      }
      return undefined;
    }
  }

  /** Reads a room in the background, as an app does after a delivery or a change. */
  show(room: string): void {
    if (!this.process.isDead) void this.attempt("read", () => this.read(room));
  }

  /** Reads the device's messages, or the specified ones, in a random order. */
  async read(
    room: string,
    chosen?: readonly Message[],
  ): Promise<View & { readonly conversation: Conversation }> {
    const { world, record } = this.#stage;
    const { wallet, chat } = await this.#opened;
    const messages = shuffle(world, chosen ?? this.#device.listMessages(room));
    const before = {
      ...this.origin,
      by: this.name,
      messages,
      startedAt: record.tick(),
      syncedBlocks: wallet.blockCount,
    };
    const read = { store: before.store, messages, startedAt: before.startedAt, endedAt: Infinity };
    record.reads.push(read);
    this.#loaded.set(room, messages);
    for (const confirmation of this.#confirming)
      if (confirmation.room === room) confirmation.loaded.push(messages);

    const conversation = await chat.read(room, messages);
    read.endedAt = record.tick();
    const view = { ...before, conversation, ledgerBlocks: world.ledger.blockCount };
    record.views.push(view);
    return view;
  }

  async sync(): Promise<void> {
    await (await this.#opened).wallet.sync();
  }

  /** Sends the wallet's address to the specified rooms, or to all of the user's rooms. */
  async shareAddress(rooms = listRooms(this.#device.user)): Promise<void> {
    for (const room of listRooms(this.#device.user)) await this.read(room);
    const text = await (await this.#opened).chat.addressMessage();
    for (const room of rooms) await this.#send(room, text);
  }

  /** Loads a review, and records its result. */
  async review(value: bigint, load: () => Promise<Review>): Promise<Review> {
    const { world, record } = this.#stage;
    const call = { ...this.origin, value, startedAt: record.tick(), startBlocks: world.ledger.blockCount };
    const result = await load().catch(expectCode);
    record.reviews.push({ ...call, endBlocks: world.ledger.blockCount, result });
    if (result instanceof CodedError) throw result;
    return result;
  }

  /** Confirms a payment, closes the chat during that call, and opens another chat on the same wallet. */
  async confirmAndClose(room: string, review: Review): Promise<void> {
    const { world, record } = this.#stage;
    const confirming = this.confirm(room, review).catch(expectCode);
    if (world.random.once(2)) await this.pause(world.random.pick([0.05, 2]));
    this.#opened = this.#opened.then(async ({ wallet, chat }) => {
      world.log(this.name, "closes its chat");
      await chat.close();
      return this.#openChat(wallet);
    });
    for (const other of listRooms(this.#device.user)) this.show(other);

    const error = await confirming;
    if (!error) return;
    record.closings.push({ ...this.origin, value: review.amount.value, error, process: this.process });
    throw error;
  }

  async confirm(room: string, { to, amount: { value, tokenId }, confirm }: Review): Promise<void> {
    const { world, record } = this.#stage;
    const confirmation = {
      ...this.origin,
      room,
      to,
      value,
      tokenId,
      loaded: [this.#loaded.get(room) ?? []],
      startedAt: record.tick(),
      endedAt: Infinity,
    };
    record.confirmations.push(confirmation);
    this.#confirming.add(confirmation);
    world.log(this.name, `confirms ${value} to ${to} in ${room}`);
    try {
      await confirm({ allowRepeat: true });
    } finally {
      this.#confirming.delete(confirmation);
      confirmation.endedAt = record.tick();
    }
  }

  /** Waits, unless the tab crashes. */
  pause(blocks: number): Promise<void> {
    return this.process.step(() => this.#stage.world.sleepUpTo(blocks));
  }

  async #open() {
    const { world, record } = this.#stage;
    const { process } = this;
    const { account, store } = this.#device;
    const isPaged = world.plan.features.has("paged") && world.random.once(2);
    const isInWorker = world.random.once(4);
    const traits = `${isPaged ? " (paged)" : ""}${isInWorker ? " in a worker" : ""}`;
    world.log(this.name, `opens store ${store.name} of ${account.name}${traits}`);
    const clock: Clock = {
      now: () => world.clock.now(),
      sleep: (ms, signal) => process.step(() => world.clock.sleep(ms, signal)),
    };
    const call = remoteCallFrom(world, process);
    const release = ({ prefix }: Tx) => {
      const outputs = prefix.outputs.flatMap((txOut) => openOutput(txOut) ?? []);
      record.releases.push({
        store: store.name,
        fingerprint: fingerprintOf(prefix),
        outputs,
        at: record.tick(),
      });
      world.expose(store.name, prefix);
    };
    const direct = connectNodes(world, call, release);
    // A node that holds a payment back leaves it pending, so that the user can cancel it or see it fail.
    const propose: typeof direct.propose = (tx, options) => {
      const { holdBlocks } = this.#device;
      const isOwn = tx.prefix.outputs.every((txOut) =>
        [account.main, account.change].some((own) => own === openOutput(txOut)?.holder),
      );
      if (holdBlocks === 0 || isOwn) return direct.propose(tx, options);
      return call(async () => {
        release(tx);
        world.log("node", `${world.nameOf(tx.prefix)}: held for ${holdBlocks} blocks`);
        void world.clock.sleep(holdBlocks * world.blockMs).then(() => world.ledger.submit(tx));
        return { accepted: true, blockCount: world.ledger.blockCount };
      });
    };
    const nodes = { ...direct, propose };
    const events = new EventHub();
    const wallet = await openSimulatedWallet(world, {
      ...chooseKeys(world, account),
      access: world.fog?.connect(nodes, call, clock) ?? nodes,
      clock,
      events,
      records: store.open(storeAccessFrom(world, process)),
      paging: isPaged ? { chunkSize: 2 } : undefined,
    });
    if (!isInWorker) return this.#openChat(wallet);
    record.counts.workerTabs++;
    return this.#openChat(await serveToPage(world, process, wallet, events));
  }

  #openChat(wallet: OpenWallet | PageWallet) {
    const { user } = this.#device;
    this.#loaded.clear();
    const chat = openChat(wallet, { domain: DOMAIN, user, send: (room, text) => this.#send(room, text) });
    chat.subscribe((rooms) => {
      for (const room of rooms) this.show(room);
    });
    return { wallet, chat };
  }

  /** Sends a message. While faults are active, the request or its response can be lost. */
  async #send(room: string, text: string): Promise<void> {
    const { world, messenger } = this.#stage;
    const isLost = () => world.faults.isActive && world.random.once(8);
    await this.pause(0.5);
    if (isLost()) throw new MessengerOutage();
    await this.process.step(async () => messenger.send(this.origin, room, text, this.#device.isUnsigned));
    if (isLost()) throw new MessengerOutage();
  }
}

/** Returns an error that has a code, and throws any other. */
export function expectCode(error: unknown): CodedError<string> {
  if (error instanceof CodedError) return error;
  throw error;
}

class MessengerOutage extends Error {}
