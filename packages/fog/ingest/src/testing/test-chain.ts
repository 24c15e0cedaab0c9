import { Scalar } from "@mobilecoin-ts/curve";
import { type BlockData, makeChildBlock, makeOriginBlock, signBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { prepareBlock } from "@mobilecoin-ts/ledger-store/internal";
import { blockVersion, keyImageOf, type TxOut } from "@mobilecoin-ts/transaction";
import { outputToNobody } from "./fog-user.ts";

/** The newest version whose blocks need no metadata. */
const VERSION = 2;
const SIGNER = new Uint8Array(32).fill(1);
const SIGNED_AT = 1_700_000_000n;

/** A test ledger to which blocks with chosen outputs can be appended. */
export class TestChain implements AsyncDisposable {
  readonly ledger: LedgerStore;
  /** The origin block that the chain gets if its ledger is empty. */
  readonly origin: BlockData;

  constructor(folder: string, origin: BlockData = sign(makeOriginBlock([outputToNobody(1n, VERSION)]))) {
    this.origin = origin;
    this.ledger = LedgerStore.open(folder, { create: true });
    if (this.ledger.blockCount() === 0n) this.ledger.appendBlock(origin);
  }

  /** Appends a block and returns its index. */
  add(...outputs: TxOut[]): bigint {
    const data = this.#createNext(outputs);
    this.ledger.appendBlock(data);
    return data.block.index;
  }

  /** Stores a block without making it visible, as a long sync does. */
  addDeferred(): Promise<void> {
    const data = this.#createNext([outputToNobody(1n, VERSION)]);
    return this.ledger.appendPrepared([prepareBlock(data)], () => {}, undefined, true);
  }

  /** Appends blocks that contain no outputs for Fog users. */
  addEmpty(count: number): void {
    for (let i = 0; i < count; i++) this.add(outputToNobody(1n, VERSION));
  }

  #createNext(outputs: readonly TxOut[]): BlockData {
    const keyImages = [keyImageOf(Scalar.random())];
    const contents = { keyImages, outputs, validatedMintConfigTxs: [], mintTxs: [] };
    return sign({
      block: makeChildBlock(this.ledger.latestBlock(), blockVersion(VERSION), contents),
      contents,
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.ledger.close();
  }
}

function sign({ block, contents }: Pick<BlockData, "block" | "contents">): BlockData {
  const signature = signBlock(block, SIGNER, SIGNED_AT + block.index);
  return { block, contents, signature, metadata: undefined };
}
