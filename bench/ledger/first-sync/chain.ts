/** Generates chains whose blocks have the size and the cost of the main network's: one payment, a signature and metadata. */
import { closeSync, openSync, readFileSync, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { referenceSimulationAuthority, SimulatedQuotingEnclave } from "@mobilecoin-ts/attestation";
import { bytesToHex, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockData,
  type BlockMetadataContents,
  blockCodec,
  encodeArchiveBlocks,
  MerkleFrontier,
  makeChildBlock,
  makeOriginBlock,
  signBlock,
  signBlockMetadata,
  testQuorumNode,
} from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { blockVersion, createTxOut, fakeFogHint, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import { generateOnce } from "../../../testkit/ledger/generate-once.ts";
import { contentsOf } from "../../../testkit/ledger/synthetic-outputs.ts";

/** The accounts that the chain pays in turn, one in every `DEPOSIT_INTERVAL` blocks. */
export const ACCOUNTS: readonly AccountKey[] = Array.from({ length: 20 }, (_, i) =>
  AccountKey.fromRootEntropy(new Uint8Array(32).fill(40 + i)),
);
export const NODE_COUNT = 10;
export const QUORUM_SIZE = 7;

const DEPOSIT = 10n ** 12n;
const DEPOSIT_INTERVAL = 100;
/** A payment has two inputs, and outputs for the payee, the change and the fee. */
const [INPUTS, OUTPUTS] = [2, 3];
const VERSION = blockVersion(4);
const [ENCLAVE_SEED, NODE_SEED] = [new Uint8Array(32).fill(6), new Uint8Array(32).fill(7)];
const CACHE = fileURLToPath(new URL("../../../.state/first-sync", import.meta.url));

/** A generated chain. `offsets` has the position of each block in `file`, which is one long merged file, and its end. */
export interface Chain {
  readonly first: number;
  readonly end: number;
  readonly file: string;
  readonly offsets: readonly number[];
  /** The headers in their wire encoding. */
  readonly headers: readonly Uint8Array[];
}

/** Returns the index of the account that a block pays, if it pays one. */
function findPayee(index: number): number | undefined {
  return index > 0 && index % DEPOSIT_INTERVAL === 0
    ? (index / DEPOSIT_INTERVAL) % ACCOUNTS.length
    : undefined;
}

/** Returns an account's balance at the end of a chain. */
export function computeBalance({ first, end }: Chain, account: number): bigint {
  let balance = 0n;
  for (let index = first; index < end; index++) if (findPayee(index) === account) balance += DEPOSIT;
  return balance;
}

/** Returns `count` blocks that follow the last block of `base`, or that start a new chain. The result is cached. */
export async function loadChain(count: number, base?: LedgerStore): Promise<Chain> {
  const parent = base?.latestBlock();
  const name = parent === undefined ? `${count}` : `${count}-after-${bytesToHex(parent.id).slice(0, 16)}`;
  const directory = await generateOnce(join(CACHE, name), async (partial) => {
    const file = openSync(join(partial, "blocks"), "w");
    const rows: string[] = [];
    for await (const data of generateBlocks(count, base)) {
      const length = writeSync(file, encodeArchiveBlocks([data]));
      rows.push(`${length} ${Buffer.from(blockCodec.encode(data.block, "wire")).toString("base64")}`);
    }
    closeSync(file);
    writeFileSync(join(partial, "index"), rows.join("\n"));
  });
  const offsets = [0];
  const headers = readFileSync(join(directory, "index"), "utf8")
    .split("\n")
    .map((row) => {
      const [length, header = ""] = row.split(" ");
      offsets.push(offsets.at(-1)! + Number(length));
      return Buffer.from(header, "base64");
    });
  const first = Number(base?.blockCount() ?? 0n);
  return { first, end: first + count, file: join(directory, "blocks"), offsets, headers };
}

async function* generateBlocks(count: number, base: LedgerStore | undefined): AsyncGenerator<BlockData> {
  const tree = MerkleFrontier.at(base?.txOutCount() ?? 0n, (level, position) =>
    base!.merkleNode(level, position),
  );
  const node = await describeNode();
  const stranger = payTo(AccountKey.random());
  let parent: Block | undefined = base?.latestBlock();
  for (let n = 0; n < count; n++) {
    const generated = contentsOf(Number(tree.leafCount), OUTPUTS);
    let data: BlockData;
    if (parent === undefined) {
      const outputs = generated.outputs.map(() => payTo(AccountKey.random(), 0));
      data = { ...makeOriginBlock(outputs), signature: undefined, metadata: undefined };
    } else {
      const outputs = generated.outputs.map(({ publicKey }) => ({ ...stranger, publicKey }));
      const payee = findPayee(Number(parent.index) + 1);
      if (payee !== undefined) outputs[0] = payTo(ACCOUNTS[payee]!);
      const contents = { ...generated, outputs, keyImages: generated.keyImages.slice(0, INPUTS) };
      const block = makeChildBlock(parent, VERSION, contents, tree.rootElement());
      const metadata = signBlockMetadata({ ...node, blockId: block.id }, NODE_SEED);
      data = {
        block,
        contents,
        signature: signBlock(block, ENCLAVE_SEED, 1_700_000_000n + block.index),
        metadata,
      };
    }
    for (const output of data.contents.outputs) tree.push(txOutMerkleLeaf(output));
    parent = data.block;
    yield data;
    // Let the process handle Ctrl-C.
    if (n % 1_000 === 0) await setImmediate();
  }
}

function payTo(account: AccountKey, version: number = VERSION) {
  return createTxOut({
    blockVersion: blockVersion(version),
    amount: { value: DEPOSIT, tokenId: 0n },
    recipient: account.defaultSubaddress,
    eFogHint: fakeFogHint(),
  }).txOut;
}

/** Returns the metadata that all blocks share: a quorum set like the main network's, and attestation evidence. */
async function describeNode(): Promise<Omit<BlockMetadataContents, "blockId">> {
  const now = new Date();
  const enclave = new SimulatedQuotingEnclave({
    authority: referenceSimulationAuthority({ now }),
    now: () => now,
  });
  const reportData = {
    nonce: new Uint8Array(16),
    key: new Uint8Array(32).fill(9),
    customIdentity: ed25519PublicKey(ENCLAVE_SEED),
  };
  const members = Array.from({ length: NODE_COUNT }, (_, i) => ({
    kind: "node" as const,
    node: testQuorumNode(i),
  }));
  return {
    quorumSet: { threshold: QUORUM_SIZE, members },
    attestationEvidence: {
      case: "dcapEvidence",
      value: { ...(await enclave.quote(new Uint8Array(384))), reportData },
    },
    responderId: testQuorumNode(0).responderId,
  };
}
