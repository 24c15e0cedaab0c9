import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { type LedgerAccess, OutputLookup, type PaymentAccess, type ProvenTxOut } from "@mobilecoin-ts/sdk";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { WalletServiceError } from "../error.ts";
import type { LedgerBlock, LedgerReads, SignatureSource } from "../ledger-reads.ts";
import { chooseOutputs } from "./choose-outputs.ts";

/** Answers from the ledger that wallets read, or from what the network tells of it. */
export class LedgerLookups implements LedgerReads {
  readonly #network: PaymentAccess | LedgerAccess;
  readonly #store: LedgerStore | undefined;
  readonly #outputs: OutputLookup;
  readonly #watcher: SignatureSource | undefined;

  /** @param store the ledger itself, where that is one's own */
  constructor(network: PaymentAccess | LedgerAccess, store?: LedgerStore, watcher?: SignatureSource) {
    this.#watcher = watcher;
    this.#network = network;
    this.#store = store;
    this.#outputs = new OutputLookup(network);
  }

  async block(index: BlockIndex): Promise<LedgerBlock> {
    const { blockCount } = await this.#heights();
    const network = this.#network;
    if (index < 0n || index >= blockCount) throw noBlock(index, `the ledger has ${blockCount} blocks`);
    if (!("blocks" in network)) throw noBlock(index, "Fog does not tell blocks; keep a ledger of your own");
    for await (const block of network.blocks(index, index + 1n)) {
      const data = this.#store?.blockData(index);
      const own = data?.signature && { sourceUrl: "", archiveFilename: "", signature: data.signature };
      const watched = this.#watcher?.signatures(index) ?? [];
      const signatures = watched.length === 0 && own !== undefined ? [own] : watched;
      const [signedAt = block.signedAt] = signatures
        .map(({ signature }) => signature.signedAt)
        .sort((a, b) => Number(a - b));
      return { ...block, index, header: data?.block, data, signedAt, signatures };
    }
    throw noBlock(index, "the ledger does not give it");
  }

  async blockOfTxOut(publicKey: Uint8Array): Promise<BlockIndex | undefined> {
    const txOutIndex = await this.#outputs.txOutIndex(publicKey);
    if (txOutIndex === undefined) return undefined;
    if (this.#store !== undefined) return this.#store.blockIndexOfTxOut(txOutIndex);
    let low = 0n;
    let high = (await this.#heights()).blockCount - 1n;
    while (low < high) {
      const middle = (low + high + 1n) / 2n;
      if ((await this.block(middle)).firstTxOutIndex <= txOutIndex) low = middle;
      else high = middle - 1n;
    }
    return low;
  }

  spentIn(keyImage: Uint8Array): Promise<BlockIndex | undefined> {
    return this.#outputs.spentIn(keyImage);
  }

  async proofs(publicKeys: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]> {
    return this.#network.provenTxOuts(await Promise.all(publicKeys.map((key) => this.#placeOf(key))));
  }

  async mixins(count: number, excluded: readonly Uint8Array[]): Promise<readonly ProvenTxOut[]> {
    const taken = await Promise.all(excluded.map((publicKey) => this.#placeOf(publicKey)));
    const { txOutCount } = await this.#heights();
    return this.#network.provenTxOuts(chooseOutputs(count, txOutCount, taken));
  }

  async #placeOf(publicKey: Uint8Array): Promise<bigint> {
    const index = await this.#outputs.txOutIndex(publicKey);
    if (index !== undefined) return index;
    throw notInLedger(publicKey);
  }

  #heights() {
    return ("heights" in this.#network && this.#network.heights?.()) || this.#network.networkState();
  }
}

/** Returns the error for a public key that no output in the ledger has. */
export function notInLedger(publicKey: Uint8Array): WalletServiceError {
  return new WalletServiceError("TxoNotFound", "the ledger has no output with this public key", {
    data: { id: bytesToHex(publicKey), searched: "ledger" },
  });
}

function noBlock(index: bigint, reason: string): WalletServiceError {
  return new WalletServiceError("BlockNotFound", `there is no block ${index}: ${reason}`, {
    data: { index },
  });
}
