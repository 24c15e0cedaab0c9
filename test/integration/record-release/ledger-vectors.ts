/** Records and replays `ledger-vectors.json`, which holds the blocks that a release wrote for each scenario. */
import { createHash } from "node:crypto";
import { AccountKey, BURN_VIEW_PRIVATE_KEY, GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import {
  decryptMemo,
  recoverAmount,
  recoverSharedSecret,
  recoverSubaddressSpendKey,
  TransactionError,
  type TxOut,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import { z } from "zod";
import { ACCOUNTS, MOB, SCENARIOS, type Scenario } from "./ledger-scenarios.ts";

export const VECTORS_FILE = "ledger-vectors.json";

/** Blocks, with each output as a protobuf message. */
export const blocksSchema = z.array(
  z.object({ outputs: z.array(z.base64()), keyImages: z.array(z.base64()) }),
);

/** An output as its owner sees it. A recorded output omits the fields that depend on randomness. */
const outputSchema = z.object({
  owner: z.string(),
  spendPublicKey: z.hex(),
  /** Set for a gift whose one-time key is a hash. Its `spendPublicKey` is that of the gift code subaddress. */
  hasHashedKey: z.literal(true).optional(),
  publicKey: z.hex().optional(),
  memo: z.hex().optional(),
});

export const vectorsSchema = z.object({
  /** The blocks with which every scenario starts. */
  funding: blocksSchema,
  vectors: z.array(
    z.object({
      name: z.string(),
      prepared: blocksSchema,
      input: z.string(),
      written: blocksSchema,
      outputs: z.array(outputSchema),
      result: z.string(),
      isResultRandom: z.boolean(),
      unspent: z.array(z.string()),
    }),
  ),
});

type Blocks = z.infer<typeof blocksSchema>;
type Vectors = z.infer<typeof vectorsSchema>;

const toBase64 = (bytes: Uint8Array) => Buffer.from(bytes).toString("base64");
const fromBase64 = (text: string) => new Uint8Array(Buffer.from(text, "base64"));

/** Returns a new ledger that contains the blocks. */
export function createLedger(blocks: Blocks, { blockVersion }: Pick<Scenario, "blockVersion"> = {}) {
  const ledger = new MemoryLedger();
  if (blockVersion !== undefined) ledger.blockVersion = blockVersion;
  for (const { outputs, keyImages } of blocks) {
    ledger.append(
      outputs.map((output) => txOutCodec.decode(fromBase64(output))),
      keyImages.map(fromBase64),
    );
  }
  return ledger;
}

/** Returns a ledger's blocks from index `first` on, in their recorded form. */
export async function readBlocks(ledger: MemoryLedger, first: number): Promise<Blocks> {
  const { blockCount } = await ledger.networkState();
  return Array.fromAsync(ledger.blocks(BigInt(first), blockCount), ({ outputs, keyImages }) => ({
    outputs: outputs.map((output) => toBase64(txOutCodec.encode(output))),
    keyImages: keyImages.map(toBase64),
  }));
}

/** Returns a gift's target key, computed independently of the product. */
function hashGiftKey({ spendPrivateKey }: AccountKey, publicKey: Uint8Array): Point {
  const hash = createHash("sha512").update("mobilecoin-ts gift key").update(spendPrivateKey.toBytes());
  return Point.multiplyBase(Scalar.fromBytesWide(hash.update(publicKey).digest()));
}

/** Decrypts an output with the protocol's functions alone. Throws if it belongs to none of the scenarios' accounts. */
function describeOutput({ publicKey, targetKey, maskedAmount, eMemo }: TxOut): z.infer<typeof outputSchema> {
  const owners = Object.entries({ ...ACCOUNTS, burn: { viewPrivateKey: BURN_VIEW_PRIVATE_KEY } });
  for (const [owner, keys] of owners) {
    const secret = recoverSharedSecret(keys.viewPrivateKey, Point.decode(publicKey));
    try {
      recoverAmount(maskedAmount!, secret);
    } catch (error) {
      // Only the owner's key opens the amount.
      if (error instanceof TransactionError) continue;
      throw error;
    }
    const target = Point.decode(targetKey);
    const hasHashedKey = keys instanceof AccountKey && hashGiftKey(keys, publicKey).equals(target);
    const spendPublicKey = hasHashedKey
      ? keys.subaddress(GIFT_CODE_SUBADDRESS).spendPublicKey
      : recoverSubaddressSpendKey(secret, target).encode();
    return {
      owner,
      spendPublicKey: bytesToHex(spendPublicKey),
      ...(hasHashedKey && { hasHashedKey }),
      publicKey: bytesToHex(publicKey),
      memo: bytesToHex(decryptMemo(eMemo, secret)),
    };
  }
  throw new Error(`no account owns the output ${bytesToHex(publicKey)}`);
}

/** Runs a scenario on a ledger that contains the blocks, and returns its result and what it appended. */
export async function runScenario(scenario: Scenario, blocks: Blocks, input: string) {
  const ledger = createLedger(blocks, scenario);
  const result = await scenario.run(ledger, input);
  const written = await readBlocks(ledger, blocks.length);
  const outputs = written.flatMap((block) =>
    block.outputs.map((output) => describeOutput(txOutCodec.decode(fromBase64(output)))),
  );
  return { ledger, result, written, outputs };
}

/** Lists the unspent outputs that each account finds with nothing but its keys. */
export async function listUnspent(network: MemoryLedger): Promise<string[]> {
  const found: string[] = [];
  for (const [owner, account] of Object.entries(ACCOUNTS)) {
    await using wallet = await openWallet({ account, network });
    for (const { subaddressIndex, amount } of (await wallet.sync()).unspent)
      found.push(`${owner}/${subaddressIndex}: ${amount.value} of token ${amount.tokenId}`);
  }
  return found.sort();
}

/** Runs every scenario twice, and pins the keys and memos on which both runs agree. */
export async function recordVectors(): Promise<Vectors> {
  const funded = new MemoryLedger();
  funded.fund(AccountKey.random().defaultSubaddress, Array<bigint>(24).fill(1n));
  funded.fund(ACCOUNTS.payer.defaultSubaddress, [100n * MOB]);
  const funding = await readBlocks(funded, 0);
  const vectors: Vectors["vectors"] = [];
  for (const [name, scenario] of Object.entries(SCENARIOS)) {
    const ledger = createLedger(funding, scenario);
    const input = (await scenario.prepare?.(ledger)) ?? "";
    const prepared = await readBlocks(ledger, funding.length);
    const run = () => runScenario(scenario, [...funding, ...prepared], input);
    const [first, second] = [await run(), await run()];
    const outputs = first.outputs.map(({ publicKey, memo, ...owner }) => ({
      ...owner,
      ...(second.outputs.some((other) => other.publicKey === publicKey) && { publicKey }),
      ...(second.outputs.some((other) => other.memo === memo) && { memo }),
    }));
    const { written, result } = first;
    vectors.push({
      name,
      prepared,
      input,
      written,
      outputs,
      result,
      isResultRandom: result !== second.result,
      unspent: await listUnspent(first.ledger),
    });
  }
  return { funding, vectors };
}
