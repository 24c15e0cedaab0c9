/**
 * Generates chains of one-payment blocks that have the sizes and the costs of the main network's three eras.
 *
 * The eras are equally long: blocks without metadata (1.1 KB), with an IAS report (5.9 KB), and with DCAP evidence
 * (20.7 KB). Each node has different evidence, and renews it every 18 hours, which is 1,379 blocks at an assumed 47
 * seconds per block.
 */
import { closeSync, createReadStream, openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setImmediate } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockData,
  blockCodec,
  encodeArchiveBlocks,
  MerkleFrontier,
  makeChildBlock,
  makeOriginBlock,
} from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { blockVersion, createTxOut, fakeFogHint, txOutMerkleLeaf } from "@mobilecoin-ts/transaction";
import { generateOnce } from "../../../test/testkit/ledger/generate-once.ts";
import { contentsOf, pointsFrom } from "../../../test/testkit/ledger/synthetic-outputs.ts";
import { createBlockSigner, type EvidenceKind } from "./nodes.ts";

/** The accounts that the chain pays in turn, one in every `DEPOSIT_INTERVAL` blocks. */
export const ACCOUNTS: readonly AccountKey[] = Array.from({ length: 20 }, (_, i) =>
  AccountKey.fromRootEntropy(new Uint8Array(32).fill(40 + i)),
);

const DEPOSIT = 10n ** 12n;
const DEPOSIT_INTERVAL = 100;
/** A payment has two inputs, and outputs for the payee, the change and the fee. */
const [INPUTS, OUTPUTS] = [2, 3];
/** `start` is a share of the chain's length. Blocks without metadata average 1.1 KB, because only later ones have memos. */
const ERAS: readonly {
  readonly start: number;
  readonly version: number;
  readonly evidence?: EvidenceKind;
}[] = [
  { start: 0, version: 0 },
  { start: 1 / 6, version: 2 },
  { start: 1 / 3, version: 3, evidence: "verificationReport" },
  { start: 2 / 3, version: 4, evidence: "dcapEvidence" },
];
/** The number of blocks whose public keys are computed together. */
const BATCH = 100;
const PROGRESS_INTERVAL = 50_000;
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
  const directory = await generateOnce(join(CACHE, `eras-${name}`), async (partial) => {
    const file = openSync(join(partial, "blocks"), "w");
    const index = openSync(join(partial, "index"), "w");
    let done = 0;
    for await (const data of generateBlocks(count, base)) {
      const bytes = encodeArchiveBlocks([data]);
      writeFileSync(file, bytes);
      writeFileSync(
        index,
        `${bytes.length} ${Buffer.from(blockCodec.encode(data.block, "wire")).toString("base64")}\n`,
      );
      if (++done % PROGRESS_INTERVAL === 0) process.stderr.write(`generated ${done} of ${count} blocks\n`);
    }
    closeSync(file);
    closeSync(index);
  });
  const offsets = [0];
  const headers: Uint8Array[] = [];
  // A long chain's index does not fit in one string.
  for await (const row of createInterface({ input: createReadStream(join(directory, "index")) })) {
    const [length, header = ""] = row.split(" ");
    offsets.push(offsets.at(-1)! + Number(length));
    headers.push(Buffer.from(header, "base64"));
  }
  const first = Number(base?.blockCount() ?? 0n);
  return { first, end: first + count, file: join(directory, "blocks"), offsets, headers };
}

async function* generateBlocks(count: number, base: LedgerStore | undefined): AsyncGenerator<BlockData> {
  const tree = MerkleFrontier.at(base?.txOutCount() ?? 0n, (level, position) =>
    base!.merkleNode(level, position),
  );
  const sign = await createBlockSigner();
  let parent: Block | undefined = base?.latestBlock();
  const eras = ERAS.map((era) => {
    // A chain's block version never decreases, and later versions require metadata.
    const version = Math.max(era.version, parent?.version ?? 0);
    const evidence = ERAS.findLast((one) => one.version <= version)?.evidence;
    return { start: era.start, version, evidence, stranger: payTo(AccountKey.random(), version) };
  });
  let publicKeys: Uint8Array[] = [];
  for (let n = 0; n < count; n++) {
    const { version, evidence, stranger } = eras.findLast(({ start }) => start <= n / count)!;
    if (publicKeys.length === 0) publicKeys = pointsFrom(Number(tree.leafCount), BATCH * OUTPUTS);
    const generated = contentsOf(Number(tree.leafCount), OUTPUTS, publicKeys.splice(0, OUTPUTS));
    let data: BlockData;
    if (parent === undefined) {
      const outputs = generated.outputs.map(() => payTo(AccountKey.random(), 0));
      data = { ...makeOriginBlock(outputs), signature: undefined, metadata: undefined };
    } else {
      const outputs = generated.outputs.map(({ publicKey }) => ({ ...stranger, publicKey }));
      const payee = findPayee(Number(parent.index) + 1);
      if (payee !== undefined) outputs[0] = payTo(ACCOUNTS[payee]!, version);
      const contents = { ...generated, outputs, keyImages: generated.keyImages.slice(0, INPUTS) };
      const block = makeChildBlock(parent, version, contents, tree.rootElement());
      data = { block, contents, ...sign(block, evidence) };
    }
    for (const output of data.contents.outputs) tree.push(txOutMerkleLeaf(output));
    parent = data.block;
    yield data;
    // Let the process handle Ctrl-C.
    if (n % 1_000 === 0) await setImmediate();
  }
}

function payTo(account: AccountKey, version: number) {
  return createTxOut({
    blockVersion: blockVersion(version),
    amount: { value: DEPOSIT, tokenId: 0n },
    recipient: account.defaultSubaddress,
    eFogHint: fakeFogHint(),
  }).txOut;
}
