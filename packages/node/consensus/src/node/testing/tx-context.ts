import type {
  TxContext,
  WellFormedBatch,
  WellFormedOutcome,
  WellFormedTxContext,
} from "../../enclave-api/index.ts";

/** Returns the context of a fake proposed transaction. Transactions with different numbers do not conflict. */
export function txContext(number: number): TxContext {
  const bytes = (kind: number): Uint8Array => {
    const value = new Uint8Array(32);
    new DataView(value.buffer).setUint32(0, number);
    value[31] = kind;
    return value;
  };
  return {
    locallyEncryptedTx: bytes(0),
    txHash: bytes(1),
    highestIndices: [0n],
    keyImages: [bytes(2)],
    outputPublicKeys: [bytes(3)],
  };
}

/** Recovers a transaction's number from any byte field of its context. */
function numberOf(bytes: Uint8Array): number {
  return new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
}

/** Returns the context of a fake well-formed transaction. */
export function wellFormedContext(
  number: number,
  change: Partial<WellFormedTxContext> = {},
): WellFormedTxContext {
  const { locallyEncryptedTx, ...context } = txContext(number);
  return { ...context, priority: 128n, tombstoneBlock: 100n, ...change };
}

/** Mocks the enclave by reporting every `txContext` transaction as well-formed. */
export async function findAllWellFormed({ txs }: WellFormedBatch): Promise<readonly WellFormedOutcome[]> {
  return txs.map(({ locallyEncryptedTx }) => ({
    kind: "wellFormed",
    wellFormedEncryptedTx: locallyEncryptedTx,
    context: wellFormedContext(numberOf(locallyEncryptedTx)),
  }));
}
