/** Generates a ledger with two key images per block, like the main network's. */
import { hash } from "node:crypto";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng, u64be, utf8 } from "@mobilecoin-ts/crypto";
import { blockCodec, blockSignatureCodec, sampleBlocks } from "@mobilecoin-ts/ledger";
import { LedgerStore, openEnvironment } from "@mobilecoin-ts/ledger-store";
import { blockVersion, keyImageCodec } from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import { generateOnce } from "../../test/testkit/ledger/generate-once.ts";

const BLOCKS_PER_TRANSACTION = 200_000;

const keyImageListCodec = message<{ readonly keyImages: readonly Uint8Array[] }>("KeyImageList", {
  keyImages: f.repeated(1, keyImageCodec),
});

/** Returns the key image with the given index, and the index and timestamp of the block that spends it. */
export function spendAt(index: number) {
  const spentAt = BigInt(1 + Math.floor(index / 2));
  return {
    keyImage: new Uint8Array(hash("sha256", `${index}`, "buffer")),
    spentAt,
    timestamp: timestampOf(spentAt),
  };
}

const timestampOf = (blockIndex: bigint): bigint => 1_600_000_000n + blockIndex;

/**
 * Returns the directory of a ledger with `count` key images. Appending millions of valid blocks would take hours, so
 * this writes only the tables that Fog reads at startup, and every block refers to the outputs of the origin block.
 */
export function prepareLedger(cacheFolder: string, count: number): Promise<string> {
  return generateOnce(join(cacheFolder, `ledger-${count}`), async (partial) => {
    const recipients = [AccountKey.random().defaultSubaddress];
    const [origin, template] = sampleBlocks({
      blockVersion: blockVersion(0),
      blockCount: 2,
      recipients,
      tokenCount: 1,
      outputsPerRecipient: 3,
      amount: 1n,
      random: new Hc128Rng(new Uint8Array(32)),
    });
    if (origin === undefined || template?.signature === undefined)
      throw new Error("expected two sample blocks");
    const { block, signature } = template;
    await markAsVersion1(partial);
    {
      await using ledger = LedgerStore.open(partial, { create: true });
      ledger.appendBlock(origin);
    }
    const root = openEnvironment(partial, { readOnly: false, maxTables: 19, mark: "ledger_db_metadata" });
    const table = (name: string) =>
      root.openDB<Uint8Array, Uint8Array>({
        name: `ledger_db:${name}`,
        keyEncoding: "binary",
        encoding: "binary",
      });
    const [blocks, signatures, keyImages, outputs] = [
      table("blocks"),
      table("block_signatures"),
      table("key_images_by_block"),
      table("tx_outs_by_block"),
    ];
    const originOutputs = Uint8Array.from(outputs.get(u64be(0n))!);
    const blockCount = 1 + Math.ceil(count / 2);
    for (let start = 1; start < blockCount; start += BLOCKS_PER_TRANSACTION) {
      process.stderr.write(`block ${start} of ${blockCount}\n`);
      root.transactionSync(() => {
        for (let i = start; i < Math.min(start + BLOCKS_PER_TRANSACTION, blockCount); i++) {
          const index = BigInt(i);
          const key = u64be(index);
          const spent = [2 * i - 2, 2 * i - 1].filter((n) => n < count).map((n) => spendAt(n).keyImage);
          blocks.putSync(key, blockCodec.encode({ ...block, index }));
          signatures.putSync(key, blockSignatureCodec.encode({ ...signature, signedAt: timestampOf(index) }));
          keyImages.putSync(key, keyImageListCodec.encode({ keyImages: spent }));
          outputs.putSync(key, originOutputs);
        }
      });
    }
    table("counts").putSync(utf8("num_blocks"), u64be(BigInt(blockCount)));
    await root.close();
  });
}

/**
 * Makes a new ledger use format version 1, because `--against` shares it with earlier releases. This file also runs in those
 * releases, so it writes the version record (20220921) directly.
 */
async function markAsVersion1(directory: string): Promise<void> {
  const name = "ledger_db_metadata";
  const root = openEnvironment(directory, { readOnly: false, maxTables: 1, mark: name });
  const table = root.openDB<Uint8Array, Uint8Array>({ name, keyEncoding: "binary", encoding: "binary" });
  table.putSync(Buffer.from("version"), Buffer.from("08f997d209", "hex"));
  await root.close();
}
