import { Scalar } from "@mobilecoin-ts/curve";
import { type Block, makeChildBlock, makeOriginBlock, signBlock } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { blockVersion, keyImageOf, type TxOut } from "@mobilecoin-ts/transaction";
import { outputToNobody } from "./fog-user.ts";

/** The newest version whose blocks need no metadata. */
const VERSION = 2;
const SIGNER = new Uint8Array(32).fill(1);
const SIGNED_AT = 1_700_000_000n;

/** A test ledger to which blocks with chosen outputs can be appended. */
export class TestChain implements AsyncDisposable {
  readonly ledger: LedgerStore;

  constructor(folder: string) {
    this.ledger = LedgerStore.open(folder, { create: true });
    if (this.ledger.blockCount() === 0n) this.#append(makeOriginBlock([outputToNobody(1n, VERSION)]));
  }

  /** Appends a block and returns its index. */
  add(...outputs: TxOut[]): bigint {
    const keyImages = [keyImageOf(Scalar.random())];
    const contents = { keyImages, outputs, validatedMintConfigTxs: [], mintTxs: [] };
    const block = makeChildBlock(this.ledger.latestBlock(), blockVersion(VERSION), contents);
    this.#append({ block, contents });
    return block.index;
  }

  /** Appends blocks that contain no outputs for Fog users. */
  addEmpty(count: number): void {
    for (let i = 0; i < count; i++) this.add(outputToNobody(1n, VERSION));
  }

  #append({ block, contents }: ReturnType<typeof makeOriginBlock> & { readonly block: Block }): void {
    const signature = signBlock(block, SIGNER, SIGNED_AT + block.index);
    this.ledger.appendBlock({ block, contents, signature, metadata: undefined });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.ledger.close();
  }
}
