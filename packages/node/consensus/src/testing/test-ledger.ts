import { AccountKey } from "@mobilecoin-ts/account";
import { Hc128Rng } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type Block, MerkleTree, makeOriginBlock } from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  createTxOut,
  DEFAULT_MINIMUM_FEE,
  fakeFogHint,
  inputCredentials,
  LocalRingSigner,
  RING_SIZE,
  reservedSubaddresses,
  TransactionBuilder,
  type TxOut,
  type TxOutMembershipElement,
  txOutMerkleLeaf,
} from "@mobilecoin-ts/transaction";
import type { ProvenTx } from "../form-block.ts";

const VERSION = blockVersion(4);
const OUTPUT_VALUE = 10n ** 12n;

/** An in-memory test ledger with a single origin block, whose outputs all belong to one account. */
export class TestLedger {
  readonly account: AccountKey;
  readonly parent: Block;
  readonly #outputs: readonly TxOut[];
  readonly #tree: MerkleTree;
  readonly #random: RandomBytes;
  readonly #tokenIds: readonly bigint[];

  /** @param tokenIds The token of each payment. The default is MOB. */
  constructor(payments: number, tokenIds: readonly bigint[] = []) {
    this.#tokenIds = tokenIds;
    const rng = new Hc128Rng(new Uint8Array(32).fill(payments));
    this.#random = (length) => rng.bytes(length);
    this.account = AccountKey.random(this.#random);
    this.#outputs = Array.from({ length: payments * RING_SIZE }, (_, i) =>
      this.#output(tokenIds[Math.floor(i / RING_SIZE)]),
    );
    this.#tree = MerkleTree.of(this.#outputs.map(txOutMerkleLeaf));
    this.parent = makeOriginBlock(this.#outputs).block;
  }

  get rootElement(): TxOutMembershipElement {
    return this.#tree.rootElement();
  }

  /** Returns payment number `i`. Each payment spends a different output and uses a separate ring. */
  payment(i: number, fee = DEFAULT_MINIMUM_FEE): ProvenTx {
    const indices = Array.from({ length: RING_SIZE }, (_, k) => BigInt(i * RING_SIZE + k));
    const tokenId = this.#tokenIds[i] ?? 0n;
    const builder = new TransactionBuilder({
      blockVersion: VERSION,
      fee: { value: fee, tokenId },
      random: this.#random,
    });
    builder.addInput(
      inputCredentials({
        ring: indices.map((index) => this.#outputs[Number(index)]!),
        proofs: this.#tree.proofs(indices),
        realIndex: 0,
        onetimeKeyDeriveData: { kind: "subaddressIndex", index: 0n },
        opening: { viewPrivateKey: this.account.viewPrivateKey },
      }),
    );
    const change = { value: OUTPUT_VALUE - fee, tokenId };
    builder.addChangeOutput(change, reservedSubaddresses(this.account));
    builder.setTombstoneBlock(10n);
    const tx = builder.build(new LocalRingSigner(this.account));
    const rootProof = this.#tree.proof(BigInt(this.#outputs.length - 1));
    return { tx, rootProofs: indices.map(() => rootProof) };
  }

  /** Returns the payment with root proofs from a ledger that has one more output. */
  provenLater({ tx, rootProofs }: ProvenTx): ProvenTx {
    const grown = MerkleTree.of([...this.#outputs, this.#output()].map(txOutMerkleLeaf));
    const later = grown.proof(BigInt(this.#outputs.length - 1));
    return { tx, rootProofs: rootProofs.map(() => later) };
  }

  #output(tokenId = 0n): TxOut {
    return createTxOut({
      blockVersion: VERSION,
      amount: { value: OUTPUT_VALUE, tokenId },
      recipient: this.account.defaultSubaddress,
      eFogHint: fakeFogHint(this.#random),
      random: this.#random,
    }).txOut;
  }
}
