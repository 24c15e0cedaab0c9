import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import {
  ConsensusNodeClient,
  mintConfigTxPrefix,
  mintTxPrefix,
  signMintTransaction,
} from "@mobilecoin-ts/consensus";
import { decodeEd25519PrivateDer, decodePem, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import {
  clientResponderId,
  DEVNET_CHAIN_ID,
  Devnet,
  type DevnetOptions,
  governorKeyFile,
} from "@mobilecoin-ts/devnet";
import { openWallet } from "@mobilecoin-ts/sdk";
import { type GrpcTransport, grpcTransport } from "@mobilecoin-ts/service";
import { blockVersion, type MintConfigTxPrefix, type MintTxPrefix } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { afterAll, beforeAll, describe, expect, test } from "vitest";

const TOKEN = 1n;

let directory: string;
let devnet: Devnet;
let transport: GrpcTransport;
let client: ConsensusNodeClient;
/** The key that acts as both governor and minter of the token. */
let seed: Uint8Array;
const receiver = AccountKey.random();

/** Starts a network in its own directory, or restarts the existing one. */
async function start(options: DevnetOptions, isNew = true): Promise<void> {
  if (isNew) directory = mkdtempSync(join(tmpdir(), "minting-"));
  devnet = await Devnet.start(directory, options);
  const uri = new ServiceUri("consensusClient", `insecure-mc://${clientResponderId(devnet.plan.nodes[0]!)}/`);
  transport = grpcTransport(uri, { chainId: DEVNET_CHAIN_ID });
  client = new ConsensusNodeClient(transport);
  seed = decodeEd25519PrivateDer(
    decodePem("PRIVATE KEY", readFileSync(governorKeyFile(directory, TOKEN), "utf8")),
  );
}

async function stop(): Promise<void> {
  transport.close();
  await devnet.close();
}

async function remove(): Promise<void> {
  await stop();
  rmSync(directory, { recursive: true, force: true });
}

async function allHaveBlocks(count: bigint): Promise<void> {
  const all = () => devnet.ledger.stores.every((store) => store.blockCount() === count);
  await expect.poll(all).toBe(true);
}

const TOMBSTONE = 1000n;

function configTx(change: Partial<MintConfigTxPrefix> = {}, key = seed) {
  const signerSet = { individualSigners: [ed25519PublicKey(seed)], multiSigners: [], threshold: 1 };
  const request = {
    tokenId: TOKEN,
    configs: [{ tokenId: TOKEN, signerSet, mintLimit: 1_000n }],
    totalMintLimit: 2_000n,
    tombstoneBlock: TOMBSTONE,
    nonce: undefined,
  };
  const prefix = { ...mintConfigTxPrefix(request), ...change };
  return signMintTransaction({ kind: "mintConfigTx", tx: { prefix, signature: [] } }, key);
}

function mintTx(amount: bigint, change: Partial<MintTxPrefix> = {}, key = seed) {
  const { viewPublicKey, spendPublicKey } = receiver.defaultSubaddress;
  const request = { tokenId: TOKEN, amount, viewPublicKey, spendPublicKey, tombstoneBlock: TOMBSTONE };
  const prefix = { ...mintTxPrefix(request), ...change };
  return signMintTransaction({ kind: "mintTx", tx: { prefix, signature: [] } }, key);
}

const stranger = new Uint8Array(32).fill(9);

describe("minting on a three-node network", () => {
  beforeAll(() => start({ topology: "dense3" }));
  afterAll(remove);

  test.each([
    ["NoGovernors", () => configTx({ tokenId: 7n })],
    ["InvalidTokenId", () => configTx({ configs: [{ ...configOf(), tokenId: 2n }] })],
    [
      "InvalidSignerSet",
      () =>
        configTx({
          configs: [{ ...configOf(), signerSet: { individualSigners: [], multiSigners: [], threshold: 1 } }],
        }),
    ],
    ["InvalidNonceLength", () => configTx({ nonce: new Uint8Array(3) })],
    ["InvalidSignature", () => configTx({}, stranger)],
    ["TombstoneBlockExceeded", () => configTx({ tombstoneBlock: 0n })],
    ["TombstoneBlockTooFar", () => configTx({ tombstoneBlock: 1n << 40n })],
    ["NoMatchingMintConfig", () => mintTx(1n)],
  ])("rejects with %s", async (reason, transaction) => {
    expect(await client.propose(transaction())).toMatchObject({ kind: "refused", reason });
  });

  test("activates a configuration, mints under it, and spends the coins", async () => {
    const config = configTx();
    expect(await client.propose(config)).toMatchObject({ kind: "accepted" });
    await allHaveBlocks(2n);
    expect(await client.propose(config)).toMatchObject({ kind: "refused", reason: "NonceAlreadyUsed" });
    expect(await client.propose(mintTx(5_000n))).toMatchObject({ reason: "AmountExceedsMintLimit" });
    expect(await client.propose(mintTx(1n, {}, stranger))).toMatchObject({ reason: "NoMatchingMintConfig" });
    const mint = mintTx(700n);
    expect(await client.propose(mint)).toMatchObject({ kind: "accepted" });
    await allHaveBlocks(3n);
    expect(await client.propose(mint)).toMatchObject({ kind: "refused", reason: "NonceAlreadyUsed" });
    expect(await client.propose(mintTx(301n))).toMatchObject({ reason: "AmountExceedsMintLimit" });

    await using wallet = await openWallet({ account: receiver, network: devnet.ledger });
    await wallet.sync();
    expect(wallet.snapshot.balance(TOKEN).total).toBe(700n);
    const ids = devnet.ledger.stores.map((store) => store.latestBlock().id.join());
    expect(new Set(ids).size).toBe(1);
  });
});

describe("minting on a network with an old block version", () => {
  beforeAll(() => start({ topology: "single", blockVersion: blockVersion(1) }));
  afterAll(remove);

  test("requires version 2, or version 3 for Fog addresses", async () => {
    // This block version supports only MOB, so the network has no other token yet.
    expect(await client.propose(configTx())).toMatchObject({ reason: "NoGovernors" });

    await stop();
    await start({ blockVersion: blockVersion(2) }, false);
    expect(await client.propose(configTx())).toMatchObject({ kind: "accepted" });
    await allHaveBlocks(2n);
    const toFog = mintTx(1n, { eFogHint: new Uint8Array(84).fill(1) });
    expect(await client.propose(toFog)).toMatchObject({ reason: "MintingToFogNotSupported" });
  });
});

function configOf() {
  const prefix = configTx().tx.prefix as MintConfigTxPrefix;
  return prefix.configs[0]!;
}
