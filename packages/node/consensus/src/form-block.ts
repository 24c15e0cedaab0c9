import { bytesToHex, compareBytes, type SignerSet } from "@mobilecoin-ts/crypto";
import { type Block, type BlockContents, makeChildBlock } from "@mobilecoin-ts/ledger";
import {
  type BlockIndex,
  type BlockVersion,
  type FeeMap,
  type GovernorsMap,
  impliedMerkleRoot,
  type MintConfig,
  type MintConfigTx,
  type MintTx,
  mintConfigCodec,
  TransactionError,
  type Tx,
  type TxOut,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
  type ValidatedMintConfigTx,
  type ValidationContext,
  validateAgain,
  validateMintConfigTx,
  validateMintTx,
  validateTransactions,
} from "@mobilecoin-ts/transaction";
import { findMinimumFee } from "@mobilecoin-ts/transaction/internal";
import { type FeeOutputsOptions, feeOutputs, mintOutputs, type RecipientKeys } from "./enclave-outputs.ts";
import { ConsensusError } from "./error.ts";
import { feeAmounts } from "./fee-amounts.ts";
import { listEffects, type TxEffects } from "./tx-effects.ts";

/** The rules that all nodes of a network must share in order to form the same blocks. */
export interface BlockchainRules {
  readonly blockVersion: BlockVersion;
  readonly fees: FeeMap;
  /** The signers who authorize mint configurations, by token. */
  readonly governors: GovernorsMap;
  /** The recipient of fees. */
  readonly feeRecipient: RecipientKeys;
}

/** A transaction and the ledger proofs to validate it against (see `ValidationContext.rootProofs`). */
export interface ProvenTx {
  readonly tx: Tx;
  readonly rootProofs: readonly TxOutMembershipProof[];
  /**
   * The `memberRoots` from the caller's own earlier, successful validation of this exact transaction at the same block
   * version. If set, checks whose results cannot have changed are skipped, notably signatures and range proofs. Leave
   * it undefined unless you can guarantee that such a validation took place.
   */
  readonly provenRoots?: readonly Uint8Array[] | undefined;
}

/** A mint transaction and the active mint configuration that it counts against. */
export interface ConfiguredMintTx {
  readonly mintTx: MintTx;
  readonly mintConfigTx: MintConfigTx;
  readonly mintConfig: MintConfig;
}

export interface FormBlockInputs {
  /** The transactions, in ballot order. */
  readonly transactions: readonly ProvenTx[];
  readonly mintConfigTxs: readonly MintConfigTx[];
  readonly mintTxs: readonly ConfiguredMintTx[];
}

/**
 * Forms the block that follows `parent` from the externalized values (04 section 2.14.4). Revalidates all inputs, adds
 * the fee and mint outputs, sorts the contents, and returns the block with its contents. Every node forms the same
 * block from the same inputs.
 *
 * If there are several errors, this throws the one that the reference reports. The checks run in this order: block
 * version, transactions, fee outputs, mints, mint configurations.
 *
 * @param rootElement The current root of the ledger's TxOut tree.
 * @throws ConsensusError `BlockVersion` if the parent has a later version, or if this version does not support a fee
 * token.
 * @throws ConsensusError `MalformedTx` (with a cause in area `validation`), `InvalidLocalMembershipProof` or
 * `InvalidLocalMembershipRootElement` for an invalid transaction or proof.
 * @throws ConsensusError `FormBlock` for duplicates, or for a mint with an unrelated configuration.
 * @throws ConsensusError `MalformedMintingTx` (with a cause in area `mint`) for an invalid mint or mint configuration.
 */
export function formBlock(
  parent: Block,
  inputs: FormBlockInputs,
  rootElement: TxOutMembershipElement,
  rules: BlockchainRules,
): { readonly block: Block; readonly contents: BlockContents } {
  const transactions = inputs.transactions.map((proven) => ({ ...proven, ...listEffects(proven.tx) }));
  const draft = draftBlock(parent, { ...inputs, transactions }, rootElement, rules, validateDecoded);
  return draft.finish(feeOutputs({ ...draft.fees, transactions: transactions.map(({ tx }) => tx) }));
}

/** A transaction's effects and the ledger proofs to validate it against. */
interface BlockEntry extends TxEffects, Pick<ProvenTx, "rootProofs"> {}

/** Validates entries in order, and throws the TransactionError of the first invalid one. */
type ValidateEntries<Entry> = (
  candidates: readonly (Entry & { readonly context: ValidationContext })[],
) => void;

/** A block whose transactions are valid, but whose fee outputs have not been derived yet. */
interface BlockDraft {
  /** The options for `feeOutputs`, apart from the transactions. */
  readonly fees: Omit<FeeOutputsOptions, "transactions">;
  finish(feeOutputs: readonly TxOut[]): ReturnType<typeof formBlock>;
}

/** Implements `formBlock` in two steps, so that the caller can derive the fee outputs in another thread. */
export function draftBlock<Entry extends BlockEntry>(
  parent: Block,
  inputs: Omit<FormBlockInputs, "transactions"> & { readonly transactions: readonly Entry[] },
  rootElement: TxOutMembershipElement,
  rules: BlockchainRules,
  validate: ValidateEntries<Entry>,
): BlockDraft {
  const { blockVersion } = rules;
  if (parent.version > blockVersion) {
    throw new ConsensusError(
      "BlockVersion",
      `a block of version ${blockVersion} cannot follow a block of version ${parent.version}`,
    );
  }
  const { transactions } = inputs;
  const blockIndex = parent.index + 1n;
  if (transactions.length > 0) {
    validateAll(transactions, blockIndex, rules, validate);
    requireOneRoot(
      transactions.flatMap(({ rootProofs }) => rootProofs),
      rootElement,
    );
  }
  const keyImages = transactions.flatMap((transaction) => transaction.keyImages);
  const outputs = transactions.flatMap(({ prefix }) => prefix.outputs);
  // A duplicate transaction is caught by its duplicate key images.
  requireDistinct("a key image", keyImages);
  requireDistinct(
    "an output public key",
    outputs.map(({ publicKey }) => publicKey),
  );
  const amounts = transactions.length === 0 ? [] : feeAmounts(transactions, rules.fees);
  return {
    fees: { blockVersion, parentBlockId: parent.id, recipient: rules.feeRecipient, amounts },
    finish(fees) {
      const mintTxs = validatedMints(inputs.mintTxs, blockIndex, rules);
      const minted = mintOutputs({ blockVersion, parentBlockId: parent.id, transactions: mintTxs });
      const contents: BlockContents = {
        keyImages: keyImages.sort(compareBytes),
        outputs: [...outputs, ...fees, ...minted].sort((a, b) => compareBytes(a.publicKey, b.publicKey)),
        validatedMintConfigTxs: validatedMintConfigs(inputs.mintConfigTxs, blockIndex, rules),
        mintTxs,
      };
      return { block: makeChildBlock(parent, blockVersion, contents, rootElement), contents };
    },
  };
}

/** Returns the error for a transaction that uses a token with no minimum fee on this network. */
export function tokenNotYetConfigured(): TransactionError<"validation"> {
  return new TransactionError(
    "validation",
    "TokenNotYetConfigured",
    "the transaction uses a token that has no minimum fee on this network",
  );
}

function validateAll<Entry extends BlockEntry>(
  entries: readonly Entry[],
  blockIndex: BlockIndex,
  { blockVersion, fees }: BlockchainRules,
  validate: ValidateEntries<Entry>,
): void {
  const candidates: (Entry & { readonly context: ValidationContext })[] = [];
  for (const entry of entries) {
    const minimumFee = findMinimumFee(fees, entry.prefix.feeTokenId);
    if (minimumFee === undefined) break;
    candidates.push({
      ...entry,
      context: { blockIndex, blockVersion, rootProofs: entry.rootProofs, minimumFee },
    });
  }
  try {
    validate(candidates);
    if (candidates.length < entries.length) throw tokenNotYetConfigured();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new ConsensusError("MalformedTx", `invalid transaction: ${cause.message}`, cause);
  }
}

function validateDecoded(candidates: readonly (ProvenTx & { readonly context: ValidationContext })[]): void {
  const unproven = candidates.filter(({ provenRoots }) => provenRoots === undefined);
  const rejections = new Map(validateTransactions(unproven).map((result, i) => [unproven[i], result]));
  for (const candidate of candidates) {
    const { tx, context, provenRoots } = candidate;
    if (provenRoots !== undefined) validateAgain(tx, context, provenRoots);
    const rejection = rejections.get(candidate);
    if (rejection !== undefined) throw rejection;
  }
}

/**
 * Returns the Merkle root shared by all of the proofs.
 *
 * @throws ConsensusError `MalformedTx` (caused by `InvalidLedgerContext`) if a proof does not imply a root, or
 * `InvalidLocalMembershipProof` if there are no proofs or they come from different ledger states.
 */
export function commonRoot(rootProofs: readonly TxOutMembershipProof[]): TxOutMembershipElement {
  const roots = new Map<string, TxOutMembershipElement>();
  for (const proof of new Set(rootProofs)) {
    const root = rootOf(proof);
    roots.set(rootKey(root), root);
  }
  const [root, ...others] = roots.values();
  if (root === undefined || others.length > 0) {
    throw new ConsensusError(
      "InvalidLocalMembershipProof",
      "the membership proofs are missing or come from different ledger states",
    );
  }
  return root;
}

function rootOf(proof: TxOutMembershipProof): TxOutMembershipElement {
  try {
    return impliedMerkleRoot(proof);
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    const context = new TransactionError("validation", "InvalidLedgerContext", cause.message, { cause });
    throw new ConsensusError(
      "MalformedTx",
      `invalid membership proof from the ledger: ${cause.message}`,
      context,
    );
  }
}

function rootKey({ range, hash }: TxOutMembershipElement): string {
  return `${range.from} ${range.to} ${bytesToHex(hash)}`;
}

/** Throws unless all proofs come from the ledger state that the block is built on. */
function requireOneRoot(
  rootProofs: readonly TxOutMembershipProof[],
  rootElement: TxOutMembershipElement,
): void {
  if (rootKey(commonRoot(rootProofs)) !== rootKey(rootElement)) {
    throw new ConsensusError(
      "InvalidLocalMembershipRootElement",
      "the membership proofs do not match the current ledger state",
    );
  }
}

function requireDistinct(what: string, values: readonly Uint8Array[]): void {
  if (new Set(values.map(bytesToHex)).size !== values.length) {
    throw new ConsensusError("FormBlock", `${what} appears twice in the block's transactions`);
  }
}

function validatedMints(
  mints: readonly ConfiguredMintTx[],
  blockIndex: BlockIndex,
  rules: BlockchainRules,
): MintTx[] {
  const { blockVersion } = rules;
  const requireFreshNonce = nonceCheck();
  return mints.map(({ mintTx, mintConfigTx, mintConfig }) => {
    requireFreshNonce(mintTx.prefix);
    if (
      mintConfigTx.prefix.tokenId !== mintTx.prefix.tokenId ||
      !mintConfigTx.prefix.configs.some((config) => mintConfigsEqual(config, mintConfig))
    ) {
      throw new ConsensusError(
        "FormBlock",
        "the mint configuration supplied with a mint transaction does not belong to it",
      );
    }
    wrapping(() => {
      // The configuration's tombstone block was checked when it was activated, and may have passed since then.
      validateMintConfigTx(mintConfigTx, governorsOf(mintTx.prefix.tokenId, rules), { blockVersion });
      validateMintTx(mintTx, mintConfig, { blockVersion, blockIndex });
    });
    return mintTx;
  });
}

function mintConfigsEqual(a: MintConfig, b: MintConfig): boolean {
  return a === b || compareBytes(mintConfigCodec.encode(a), mintConfigCodec.encode(b)) === 0;
}

function validatedMintConfigs(
  mintConfigTxs: readonly MintConfigTx[],
  blockIndex: BlockIndex,
  rules: BlockchainRules,
): ValidatedMintConfigTx[] {
  const { blockVersion } = rules;
  const requireFreshNonce = nonceCheck();
  return mintConfigTxs.map((mintConfigTx) => {
    requireFreshNonce(mintConfigTx.prefix);
    return wrapping(() => {
      const signerSet = governorsOf(mintConfigTx.prefix.tokenId, rules);
      validateMintConfigTx(mintConfigTx, signerSet, { blockVersion, blockIndex });
      return { mintConfigTx, signerSet };
    });
  });
}

function governorsOf(tokenId: bigint, { governors }: BlockchainRules): SignerSet {
  const signerSet = governors.get(tokenId);
  if (signerSet !== undefined) return signerSet;
  throw new TransactionError("mint", "NoGovernors", `token ${tokenId} has no governors`, {
    data: { tokenId },
  });
}

/** Returns a function that throws if it sees the same token and nonce twice. */
function nonceCheck(): (prefix: { readonly nonce: Uint8Array; readonly tokenId: bigint }) => void {
  const seen = new Set<string>();
  return ({ nonce, tokenId }) => {
    const key = `${tokenId} ${bytesToHex(nonce)}`;
    if (seen.has(key)) throw new ConsensusError("FormBlock", "a mint nonce appears twice in the block");
    seen.add(key);
  };
}

function wrapping<T>(validate: () => T): T {
  try {
    return validate();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw new ConsensusError("MalformedMintingTx", `invalid mint transaction: ${cause.message}`, cause);
  }
}
