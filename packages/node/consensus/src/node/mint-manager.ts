import { equalBytes } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import type { LedgerStore } from "@mobilecoin-ts/ledger-store";
import {
  type BlockVersion,
  type GovernorsMap,
  type MintConfig,
  type MintConfigTx,
  type MintTx,
  mintConfigCodec,
  TransactionError,
  validateMintConfigTx,
  validateMintTx,
} from "@mobilecoin-ts/transaction";
import type { ConfiguredMintTx } from "../form-block.ts";
import { findRepeatedConfig } from "../mint/repeated-config.ts";

/** The names in `MintValidationResultCode` other than `Ok` (04 section 2.9). */
type MintRejectionCode =
  | "InvalidBlockVersion"
  | "InvalidTokenId"
  | "InvalidNonceLength"
  | "InvalidSignerSet"
  | "InvalidSignature"
  | "TombstoneBlockExceeded"
  | "TombstoneBlockTooFar"
  | "AmountExceedsMintLimit"
  | "NoGovernors"
  | "NonceAlreadyUsed"
  | "NoMatchingMintConfig"
  | "MintingToFogNotSupported";

/** The reason that a mint or mint configuration transaction cannot currently be appended. */
export interface MintRejection {
  readonly code: MintRejectionCode;
  /** The token id, nonce length or block version that the code refers to, keyed by its protobuf field name. */
  readonly detail?:
    | { readonly tokenId: bigint }
    | { readonly nonceLength: bigint }
    | { readonly blockVersion: number };
}

/** Validates mint transactions against the ledger and the network's governors (04 section 2.13). */
export class MintManager {
  readonly #store: LedgerStore;
  readonly #governors: GovernorsMap;
  readonly #blockVersion: BlockVersion;

  constructor(store: LedgerStore, governors: GovernorsMap, blockVersion: BlockVersion) {
    this.#store = store;
    this.#governors = governors;
    this.#blockVersion = blockVersion;
  }

  /**
   * Returns the reason that the mint configuration cannot currently be appended, or undefined if it is valid.
   *
   * @param options.allowsRepeats Whether an entry may be listed twice, as it may in a peer's vote.
   */
  refusalOfMintConfigTx(tx: MintConfigTx, { allowsRepeats = false } = {}): MintRejection | undefined {
    const { tokenId, nonce } = tx.prefix;
    if (this.#store.mintConfigNonceBlock(nonce, tokenId) !== undefined) return { code: "NonceAlreadyUsed" };
    const governors = this.#governors.get(tokenId);
    if (governors === undefined) return { code: "NoGovernors", detail: { tokenId } };
    return catchRejection(() => {
      validateMintConfigTx(tx, governors, this.#context());
      if (allowsRepeats || findRepeatedConfig(tx.prefix.configs) === undefined) return undefined;
      return { code: "InvalidSignerSet" };
    });
  }

  /** Returns the reason that the mint cannot currently be appended, or undefined if it is valid. */
  refusalOfMintTx(tx: MintTx): MintRejection | undefined {
    const { tokenId, nonce } = tx.prefix;
    if (this.#store.mintNonceBlock(nonce, tokenId) !== undefined) return { code: "NonceAlreadyUsed" };
    return catchRejection(() => {
      const { mintConfig } = this.#store.activeMintConfigForMintTx(tx);
      validateMintTx(tx, mintConfig, this.#context());
      return this.#exceedsFirstCopy(tx, mintConfig) ? { code: "AmountExceedsMintLimit" } : undefined;
    });
  }

  /**
   * Returns whether a mint needs the second copy of a configuration that is listed twice. The reference accepts it,
   * but the ledger charges the first copy, so the mint would escape the total limit or stop every node at its block.
   */
  #exceedsFirstCopy({ prefix }: MintTx, config: MintConfig): boolean {
    const encoded = mintConfigCodec.encode(config);
    const first = this.#store
      .activeMintConfigs(prefix.tokenId)
      ?.configs.find(({ mintConfig }) => equalBytes(mintConfigCodec.encode(mintConfig), encoded));
    return first !== undefined && first.totalMinted + prefix.amount > config.mintLimit;
  }

  /**
   * Pairs a mint transaction with the active configuration that it counts against. Returns undefined if there is none.
   */
  configured(mintTx: MintTx): ConfiguredMintTx | undefined {
    const active = this.#store.activeMintConfigs(mintTx.prefix.tokenId);
    if (active === undefined) return undefined;
    try {
      const { mintConfig } = this.#store.activeMintConfigForMintTx(mintTx);
      return { mintTx, mintConfigTx: active.mintConfigTx, mintConfig };
    } catch (error) {
      if (error instanceof LedgerError) return undefined;
      throw error;
    }
  }

  /** Returns the amount that a token's total mint limit still allows. */
  remainingLimit(tokenId: bigint): bigint {
    const active = this.#store.activeMintConfigs(tokenId);
    if (active === undefined) return 0n;
    return active.configs.reduce(
      (left, { totalMinted }) => left - totalMinted,
      active.mintConfigTx.prefix.totalMintLimit,
    );
  }

  #context() {
    return { blockVersion: this.#blockVersion, blockIndex: this.#store.blockCount() };
  }
}

function catchRejection(validate: () => MintRejection | undefined): MintRejection | undefined {
  try {
    return validate();
  } catch (error) {
    if (error instanceof LedgerError) {
      if (error.code === "MintLimitExceeded") return { code: "AmountExceedsMintLimit" };
      if (error.code === "NotFound") return { code: "NoMatchingMintConfig" };
    }
    if (!(error instanceof TransactionError) || error.area !== "mint") throw error;
    return toMintRejection(error as TransactionError<"mint">);
  }
}

function toMintRejection(error: TransactionError<"mint">): MintRejection {
  const { tokenId, nonceLength, blockVersion } = error.data;
  switch (error.code) {
    case "InvalidTokenId":
      return typeof tokenId === "bigint" ? { code: error.code, detail: { tokenId } } : { code: error.code };
    case "InvalidNonceLength":
      return { code: error.code, detail: { nonceLength: BigInt(nonceLength ?? 0) } };
    case "InvalidBlockVersion":
      return { code: error.code, detail: { blockVersion: Number(blockVersion ?? 0) } };
    default:
      return { code: error.code };
  }
}
