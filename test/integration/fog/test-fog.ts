import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type { FogConnection } from "@mobilecoin-ts/devnet";
import { type IngestServer, startIngestServer } from "@mobilecoin-ts/fog-ingest";
import { type BlockData, makeChildBlock, makeOriginBlock, signBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import {
  blockVersion,
  createTxOut,
  encryptFogHint,
  fakeFogHint,
  keyImageOf,
  recoverOnetimePrivateKey,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { TEST_AUTHORITY } from "../../../packages/fog/view/src/testing/test-site.ts";
import { type FogServers, provideBlocks, startFogServers } from "../../testkit/network/fog-servers.ts";
import { BLOCKS, type ScenarioActions } from "./balance-scenario.ts";

/** The latest block version that does not require metadata. */
const VERSION = blockVersion(2);
const SIGNER = new Uint8Array(32).fill(1);
/** The database polling interval. Each poll briefly blocks this process. */
const POLL_INTERVAL_MS = 50;
const LOOPBACK = { host: "127.0.0.1", port: 0 };

/**
 * All Fog services on loopback, with one ledger for ingest (and therefore view) and another for the ledger services.
 */
export class TestFog implements ScenarioActions, AsyncDisposable {
  readonly #directory: string;
  readonly #accounts: readonly AccountKey[];
  readonly #database: RecoveryDatabase;
  readonly #ledgers: Readonly<Record<"view" | "ledger", LedgerStore>>;
  /** The blocks, each created when it is first added to either ledger. */
  readonly #blocks: BlockData[] = [];
  /** The key images of the credits, by block and position. */
  readonly #keyImages: Uint8Array[][] = [];
  readonly #ingests: IngestServer[] = [];
  readonly #resources = new AsyncDisposableStack();
  #servers: FogServers | undefined;
  /** The public key that Fog hints are encrypted to. */
  #hintKey = Point.BASE;
  /** The public key of the lost ingress key. */
  #lostKey: Uint8Array | undefined;

  private constructor(directory: string, accounts: readonly AccountKey[], database: RecoveryDatabase) {
    this.#directory = directory;
    this.#accounts = accounts;
    this.#database = database;
    const open = (name: string) => LedgerStore.open(join(directory, name), { create: true });
    this.#ledgers = { view: open("view-ledger"), ledger: open("ledger") };
  }

  /** Starts all servers with only the origin block, and waits until they accept queries. */
  static async start(accounts: readonly AccountKey[]): Promise<TestFog> {
    const database = await RecoveryDatabase.embedded();
    const fog = new TestFog(mkdtempSync(join(tmpdir(), "fog-")), accounts, database);
    fog.add(0, "view", "ledger");
    const [ingest, servers] = await Promise.all([
      fog.#startIngest("ingest-1", { pubkeyExpiryWindow: 1n }),
      startFogServers(fog.#resources, database, fog.#ledgers.ledger, { pollIntervalMs: POLL_INTERVAL_MS }),
    ]);
    fog.#servers = servers;
    await servers.waitUntilReady();
    await ingest.activate();
    fog.#hintKey = Point.decode(ingest.ingressPublicKey);
    return fog;
  }

  async #startIngest(name: string, options: { readonly pubkeyExpiryWindow?: bigint } = {}) {
    const server = await startIngestServer({
      localNodeId: `${name}.test:8453`,
      clientListen: LOOPBACK,
      peerListen: LOOPBACK,
      blocks: provideBlocks(this.#ledgers.view),
      database: this.#database,
      enclave: { kind: "worker", authority: await TEST_AUTHORITY, sealFolder: join(this.#directory, "seal") },
      stateFile: join(this.#directory, `${name}.state`),
      userCapacity: 1024,
      pollIntervalMs: POLL_INTERVAL_MS,
      ...options,
    });
    this.#ingests.push(server);
    return server;
  }

  add(index: number, ...to: readonly ("view" | "ledger")[]): void {
    const block = this.#blocks[index] ?? this.#make(index);
    this.#blocks[index] = block;
    for (const name of to) this.#ledgers[name].appendBlock(block);
  }

  /** Adds a block, but makes ingest also store the record of a payment that is not in it. Returns the real chain. */
  addWithForgery(index: number, account: AccountKey, value: bigint): readonly BlockData[] {
    this.add(index, "ledger");
    const real = this.#blocks[index]!.contents;
    const contents = { ...real, outputs: real.outputs.with(-1, this.#credit(account, value).txOut) };
    const block = makeChildBlock(this.#blocks[index - 1]!.block, VERSION, contents);
    const signature = signBlock(block, SIGNER, 1_700_000_000n);
    this.#ledgers.view.appendBlock({ block, contents, signature, metadata: undefined });
    return this.#blocks;
  }

  #make(index: number): BlockData {
    const { credits, spends } = BLOCKS[index]!;
    const created = credits.map(([account, value]) => this.#credit(this.#accounts[account]!, value));
    this.#keyImages[index] = created.map(({ keyImage }) => keyImage);
    const outputs = [...created.map(({ txOut }) => txOut), decoyOutput()];
    const signed = (parts: ReturnType<typeof makeOriginBlock>): BlockData => ({
      ...parts,
      signature: signBlock(parts.block, SIGNER, 1_700_000_000n + BigInt(index)),
      metadata: undefined,
    });
    if (index === 0) return signed(makeOriginBlock(outputs));
    const spent = spends.map(([block, credit]) => this.#keyImages[block]![credit]!);
    // Every block needs a key image, even if the wallets spend nothing.
    const keyImages = [...spent, keyImageOf(Scalar.random())];
    const contents = { keyImages, outputs, validatedMintConfigTxs: [], mintTxs: [] };
    return signed({ block: makeChildBlock(this.#blocks[index - 1]!.block, VERSION, contents), contents });
  }

  #credit(account: AccountKey, value: bigint): { readonly txOut: TxOut; readonly keyImage: Uint8Array } {
    const recipient = account.defaultSubaddress;
    const { txOut, sharedSecret } = createTxOut({
      blockVersion: VERSION,
      amount: { value, tokenId: 0n },
      recipient,
      eFogHint: encryptFogHint(this.#hintKey, recipient),
    });
    const privateKey = recoverOnetimePrivateKey(sharedSecret, account.subaddressSpendPrivateKey(0n));
    return { txOut, keyImage: keyImageOf(privateKey) };
  }

  /** Whether each ingest server is active. */
  get scanning(): readonly boolean[] {
    return this.#ingests.map(({ isActive }) => isActive);
  }

  async replaceIngest(): Promise<void> {
    const [previous] = this.#ingests;
    const next = await this.#startIngest("ingest-2");
    await next.activate();
    await this.#database.retireIngressKey(previous!.ingressPublicKey);
    this.#hintKey = Point.decode(next.ingressPublicKey);
  }

  async restartView(): Promise<void> {
    await this.#servers!.restartView();
  }

  async loseIngest(): Promise<void> {
    const lost = this.#ingests.pop()!;
    this.#lostKey = lost.ingressPublicKey;
    await lost.close();
    rmSync(join(this.#directory, "ingest-2.state"));
  }

  async recoverIngest(): Promise<void> {
    await (await this.#startIngest("ingest-2")).activate();
    await this.#database.reportLostIngressKey(this.#lostKey!);
  }

  connect(): FogConnection {
    return this.#servers!.connect();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#resources.disposeAsync(), ...this.#ingests.map((one) => one.close())]);
    await this.#database[Symbol.asyncDispose]();
    await Promise.all(Object.values(this.#ledgers).map((ledger) => ledger.close()));
    rmSync(this.#directory, { recursive: true });
  }
}

function decoyOutput(): TxOut {
  return createTxOut({
    blockVersion: VERSION,
    amount: { value: 1n, tokenId: 0n },
    recipient: AccountKey.random().defaultSubaddress,
    eFogHint: fakeFogHint(),
  }).txOut;
}
