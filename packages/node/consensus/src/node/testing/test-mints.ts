import { ed25519PublicKey, type SignerSet } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import {
  blockVersion,
  DEFAULT_FEE_MAP,
  type GovernorsMap,
  type MintConfigTx,
  type MintConfigTxPrefix,
  type MintTx,
  type MintTxPrefix,
} from "@mobilecoin-ts/transaction";
import { type FormBlockInputs, formBlock } from "../../form-block.ts";
import { signMintTransaction } from "../../mint/mint-transaction.ts";

export const TOKEN = 1n;
const GOVERNOR = new Uint8Array(32).fill(50);
const G = Point.BASE.encode();

const signerSet: SignerSet = {
  individualSigners: [ed25519PublicKey(GOVERNOR)],
  multiSigners: [],
  threshold: 1,
};

/** Rules under which a single key governs the token. The test mint configuration allows that key to mint up to 100. */
export const TEST_RULES = {
  blockVersion: blockVersion(2),
  fees: DEFAULT_FEE_MAP,
  governors: new Map([[TOKEN, signerSet]]) satisfies GovernorsMap,
  feeRecipient: { viewPublicKey: G, spendPublicKey: G },
};

const nonceOf = (nonce: number): Uint8Array => new Uint8Array(64).fill(nonce);

/** Returns a mint configuration transaction, signed by the governor by default. */
export function mintConfigTx(
  nonce: number,
  change: Partial<MintConfigTxPrefix> = {},
  seed = GOVERNOR,
): MintConfigTx {
  const prefix: MintConfigTxPrefix = {
    tokenId: TOKEN,
    configs: [{ tokenId: TOKEN, signerSet, mintLimit: 100n }],
    nonce: nonceOf(nonce),
    tombstoneBlock: 50n,
    totalMintLimit: 1_000n,
    ...change,
  };
  const signed = signMintTransaction({ kind: "mintConfigTx", tx: { prefix, signature: [] } }, seed);
  return { prefix, signature: signed.tx.signature };
}

/** Returns a mint transaction, signed by default by the governor, who is also the minter. */
export function mintTx(nonce: number, change: Partial<MintTxPrefix> = {}, seed = GOVERNOR): MintTx {
  const prefix: MintTxPrefix = {
    tokenId: TOKEN,
    amount: 10n,
    viewPublicKey: G,
    spendPublicKey: G,
    nonce: nonceOf(nonce),
    tombstoneBlock: 50n,
    eFogHint: undefined,
    ...change,
  };
  const signed = signMintTransaction({ kind: "mintTx", tx: { prefix, signature: [] } }, seed);
  return { prefix, signature: signed.tx.signature };
}

/** Appends a block with the specified mints and mint configurations. */
export function appendMints(store: LedgerStore, mints: Partial<FormBlockInputs>): void {
  const inputs = { transactions: [], mintConfigTxs: [], mintTxs: [], ...mints };
  const formed = formBlock(store.latestBlock(), inputs, store.rootElement(), TEST_RULES);
  store.appendBlock({ ...formed, signature: undefined, metadata: undefined });
}
