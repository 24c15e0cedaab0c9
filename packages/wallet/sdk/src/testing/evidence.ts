/** A small synced ledger for testing evidence checks, which needs no proofs or signatures. */
import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import type { Scalar } from "@mobilecoin-ts/curve";
import { blockVersion, createTxOut, fakeFogHint, formatMemo, type TxOut } from "@mobilecoin-ts/transaction";
import { HistoryArchive } from "../account/archive/history-archive.ts";
import { WalletState } from "../account/state/wallet-state.ts";
import type { PaymentAccess } from "../network/ledger-access.ts";
import { OutputLookup } from "../network/output-lookup.ts";
import { memoryStore } from "../store/memory-store.ts";
import { SealedStore } from "../store/sealed-store.ts";
import { LedgerSource } from "../sync/ledger/ledger-source.ts";
import { MemoryLedger } from "./memory-ledger.ts";

export const payer = AccountKey.random();
export const changeAddress = payer.subaddress(CHANGE_SUBADDRESS);
export const payee = AccountKey.random().defaultSubaddress;
export const payTerms = {
  purpose: "pay",
  tokenId: 0n,
  amount: 10n,
  recipients: [payee],
  detail: "",
} as const;
export const FEE = 2n;

export function createOutput(
  recipient: PublicAddress,
  value: bigint,
  {
    key,
    memo = formatMemo({ kind: "unused" }),
    tokenId = 0n,
  }: { key?: Scalar | undefined; memo?: Uint8Array | undefined; tokenId?: bigint } = {},
): TxOut {
  const amount = { value, tokenId };
  return createTxOut({
    blockVersion: blockVersion(4),
    amount,
    recipient,
    eFogHint: fakeFogHint(),
    txPrivateKey: key,
    memo: () => memo,
  }).txOut;
}

export function createDestinationMemo(amount: bigint): Uint8Array {
  return formatMemo({
    kind: "destination",
    recipientHash: new Uint8Array(16),
    recipientCount: 1,
    fee: FEE,
    totalOutlay: amount + FEE,
  });
}

export const unrelated = createOutput(payee, 1n);
const funding = createOutput(payer.defaultSubaddress, 100n);

/** Returns a synced ledger of two blocks, the second of which has the payer's only output, `input`. */
export async function openLedger(firstBlock?: bigint) {
  const ledger = new MemoryLedger();
  ledger.minimumFees = new Map([[0n, FEE]]);
  ledger.append([unrelated]);
  ledger.append([funding]);
  const state = new WalletState(payer, [5n], 0n, undefined, firstBlock);
  const records = new SealedStore({ store: memoryStore(), secret: new Uint8Array(32) });
  // A paged history throws if a check looks up a key without loading it first.
  state.history.startPaging(new HistoryArchive(records));
  const source = new LedgerSource(ledger, state, payer.viewPrivateKey);
  await source.sync({});
  const lookup = new OutputLookup(ledger);
  /** The ledger without access to its blocks, as Fog presents it. */
  const remote: PaymentAccess = {
    networkState: () => ledger.networkState(),
    provenTxOuts: (indices) => ledger.provenTxOuts(indices),
    propose: (tx) => ledger.propose(tx),
    spentIn: (keyImage) => lookup.spentIn(keyImage),
    txOutIndex: (publicKey) => lookup.txOutIndex(publicKey),
  };
  const appendAndSync = (outputs: readonly TxOut[], keyImages: readonly Uint8Array[] = []) => {
    ledger.append(outputs, keyImages);
    return source.sync({});
  };
  return { ledger, records, remote, source, input: state.unspent()[0]!, appendAndSync };
}
