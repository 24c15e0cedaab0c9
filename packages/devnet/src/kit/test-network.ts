import { type AccountKey, encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { type AmountLike, localNetwork, type Network, parseAmount } from "@mobilecoin-ts/sdk";
import { commandDevnet, devnetStatus } from "../control/command-devnet.ts";
import { DEFAULT_SNAPSHOT_NAME, type MineOptions, type NetworkRules } from "../control/network-command.ts";
import { DevnetError } from "../error.ts";
import { DEVNET_FOG_ACCOUNT_COUNT, devnetFogAccount } from "../fog/fog-accounts.ts";
import { FOG_FAULTS, type FogFault } from "../fog/fog-fault.ts";
import type { ProposalRefusal } from "../nodes/node-faults.ts";
import { readNetworkPlan } from "../plan/network-file.ts";

/** The default amount for `fund`: 1000 MOB. */
const DEFAULT_AMOUNT = 1_000n * 10n ** 12n;

/** A fault that can be injected into a test network. */
export type TestFault =
  | FogFault
  /** All consensus nodes stop responding. */
  | "nodes-stopped"
  /** Payments are accepted, but no blocks are produced until `heal` is called. */
  | "consensus-stalled"
  /** Payments are accepted and then dropped, as when a node crashes. Block production continues. */
  | "payments-lost"
  /** Payments succeed, but the sender gets a connection error. */
  | "answers-lost"
  /** Payments are rejected with this result code. */
  | { readonly refusal: ProposalRefusal };

/** A local network for tests, running in a separate process. */
export class TestNetwork implements AsyncDisposable {
  /** The network description to pass to wallets. */
  readonly network: Network;
  /**
   * The URL of the network description. Apps under test pass it to `localNetwork({ url })`. The same server also serves
   * `/faucet`.
   */
  readonly url: string;
  /** Fog accounts with one million MOB each. Tests that share the network should `fund` new accounts instead. */
  readonly accounts: readonly AccountKey[];
  readonly #dataDir: string;
  readonly #onClose: () => Promise<void>;

  private constructor(dataDir: string, url: string, network: Network, end: () => Promise<void>) {
    const { fog } = network;
    if (fog === undefined)
      throw new DevnetError("NoFog", "the test network's description does not include Fog");
    this.network = network;
    this.url = url;
    this.accounts = Array.from({ length: DEVNET_FOG_ACCOUNT_COUNT }, (_, i) => devnetFogAccount(i, fog));
    this.#dataDir = dataDir;
    this.#onClose = end;
  }

  /**
   * Connects to the network running in a data directory.
   *
   * @param end The function that `close` calls.
   */
  static async connect(dataDir: string, end: () => Promise<void>): Promise<TestNetwork> {
    const { services } = readNetworkPlan(dataDir);
    const url = `${services?.app}/network.json`;
    return new TestNetwork(dataDir, url, await localNetwork({ url }), end);
  }

  /**
   * Pays an address or a printable code. Returns the block index once a syncing wallet can find the funds.
   *
   * @param amount An amount such as `"12.5 MOB"`, or smallest units of `tokenId`. Defaults to 1000 MOB.
   * @throws RangeError if `amount` and `tokenId` specify different tokens.
   * @throws DevnetError `NodeRefused` with the reason.
   */
  async fund(
    to: PublicAddress | string,
    amount: AmountLike = DEFAULT_AMOUNT,
    tokenId?: bigint,
  ): Promise<bigint> {
    if (typeof amount === "string") return this.fund(to, parseAmount(amount), tokenId);
    if (typeof amount === "object") {
      if (amount.tokenId === (tokenId ?? amount.tokenId)) return this.fund(to, amount.value, amount.tokenId);
      throw new RangeError(
        `the amount is in token ${amount.tokenId}, but tokenId is ${tokenId}; specify only one`,
      );
    }
    const code = typeof to === "string" ? to : encodePrintable({ kind: "publicAddress", address: to });
    return this.#block(
      await commandDevnet(this.#dataDir, { command: "pay", to: code, amount, tokenId: tokenId ?? 0n }),
    );
  }

  /** Creates a block without affecting any test account. Returns its index once wallets can see it. */
  async nextBlock(): Promise<bigint> {
    return this.#block(await commandDevnet(this.#dataDir, { command: "make-block" }));
  }

  /**
   * Appends 1 to 10,000 blocks that contain no payments. Returns the index of the last one once wallets can see it.
   *
   * @throws DevnetError `NodeRefused` with the reason, or the signal's abort reason.
   */
  async mine(count: number, options?: MineOptions): Promise<bigint> {
    return this.#block(await commandDevnet(this.#dataDir, { command: "mine", count }, options));
  }

  /**
   * Saves the network's state, replacing any snapshot with that name, and clears all faults. Returns the index of the
   * latest block.
   *
   * @throws DevnetError `NodeRefused` with the reason.
   */
  async snapshot(name = DEFAULT_SNAPSHOT_NAME): Promise<bigint> {
    return this.#block(await commandDevnet(this.#dataDir, { command: "snapshot", name }));
  }

  /**
   * Restores a snapshot and clears all faults. Returns the index of the latest block. Wallets that have synced later
   * blocks throw SdkError `StoredState`, so open new ones.
   *
   * @throws DevnetError `NodeRefused` with the reason.
   */
  async revert(name = DEFAULT_SNAPSHOT_NAME): Promise<bigint> {
    return this.#block(await commandDevnet(this.#dataDir, { command: "revert", name }));
  }

  #block(index: bigint | undefined): bigint {
    if (index !== undefined) return index;
    throw new DevnetError("NodeRefused", "the network's response has no block index");
  }

  /**
   * Injects a fault. Faults accumulate until `heal` is called. If a fault halts block production, `fund` and
   * `nextBlock` wait until it resumes.
   */
  async fail(fault: TestFault): Promise<void> {
    const fogFault = FOG_FAULTS.find((name) => name === fault);
    if (fogFault !== undefined) {
      await commandDevnet(this.#dataDir, { command: "fail-fog", fault: fogFault });
    } else if (fault === "nodes-stopped") {
      await this.#eachNode(true, "stop-node");
    } else {
      const faults = {
        ...(fault === "consensus-stalled" ? { stalled: true } : {}),
        ...(fault === "payments-lost" ? { txsLost: true } : {}),
        ...(fault === "answers-lost" ? { answersLost: true } : {}),
        ...(typeof fault === "object" ? { refusal: fault.refusal } : {}),
      };
      await commandDevnet(this.#dataDir, { command: "fail-nodes", faults });
    }
  }

  /** Clears all faults and restarts any stopped nodes. */
  async heal(): Promise<void> {
    await this.#eachNode(false, "start-node");
    await commandDevnet(this.#dataDir, { command: "heal" });
  }

  /**
   * Restarts the nodes with a different minimum fee or a higher block version. Wallets pick up the change on their next
   * payment.
   */
  async changeRules(rules: NetworkRules): Promise<void> {
    await commandDevnet(this.#dataDir, { command: "change-rules", rules });
  }

  async #eachNode(isRunning: boolean, command: "stop-node" | "start-node"): Promise<void> {
    const nodes = (await devnetStatus(this.#dataDir)).filter(({ running }) => running === isRunning);
    await Promise.all(nodes.map(({ name }) => commandDevnet(this.#dataDir, { command, node: name })));
  }

  /**
   * Stops the network and deletes its directory.
   *
   * @throws DevnetError `LeftBehind` if cleanup is incomplete.
   */
  close(): Promise<void> {
    return this.#onClose();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
