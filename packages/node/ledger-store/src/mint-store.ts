import { compareBytes, concat, u64be, verifyMultiSig } from "@mobilecoin-ts/crypto";
import type { BlockContents } from "@mobilecoin-ts/ledger";
import { LedgerError } from "@mobilecoin-ts/ledger";
import {
  type BlockIndex,
  type MintConfig,
  type MintTx,
  mintConfigCodec,
  mintTxPrefixHash,
  type ValidatedMintConfigTx,
} from "@mobilecoin-ts/transaction";
import {
  type ActiveMintConfig,
  type ActiveMintConfigs,
  activeMintConfigsCodec,
  mintConfigTxListCodec,
  mintTxListCodec,
} from "./stored-records.ts";
import { integerKey, type LedgerTables, readIntegerKey, type TableName } from "./tables.ts";

type Minting = Pick<BlockContents, "mintTxs" | "validatedMintConfigTxs">;

type NonceTable = Extract<TableName, "mintConfigNonces" | "mintTxNonces">;

function nonceKey({ nonce, tokenId }: { readonly nonce: Uint8Array; readonly tokenId: bigint }): Uint8Array {
  return concat(nonce, u64be(tokenId));
}

function sameConfig(a: MintConfig, b: MintConfig): boolean {
  return compareBytes(mintConfigCodec.encode(a), mintConfigCodec.encode(b)) === 0;
}

/** The ledger's minting state: active configurations, minted amounts and used nonces (03 section 2.9.2). */
export class MintStore {
  readonly #tables: LedgerTables;

  constructor(tables: LedgerTables) {
    this.#tables = tables;
  }

  /** Returns the active configurations for a token, if any. */
  activeMintConfigs(tokenId: bigint): ActiveMintConfigs | undefined {
    const value = this.#tables.get("activeMintConfigs", integerKey(tokenId));
    return value === undefined ? undefined : activeMintConfigsCodec.decode(value);
  }

  /** Returns the active configurations of all tokens, keyed by token id. */
  allActiveMintConfigs(): ReadonlyMap<bigint, ActiveMintConfigs> {
    return new Map(
      [...this.#tables.entries("activeMintConfigs")].map(({ key, value }) => [
        readIntegerKey(key),
        activeMintConfigsCodec.decode(value),
      ]),
    );
  }

  validatedMintConfigTxs(blockIndex: BlockIndex): readonly ValidatedMintConfigTx[] {
    const value = this.#tables.get("mintConfigTxsByBlock", integerKey(blockIndex));
    return value === undefined ? [] : mintConfigTxListCodec.decode(value).txs;
  }

  mintTxs(blockIndex: BlockIndex): readonly MintTx[] {
    const value = this.#tables.get("mintTxsByBlock", integerKey(blockIndex));
    return value === undefined ? [] : mintTxListCodec.decode(value).txs;
  }

  /** Returns the index of the block that used this nonce in a mint configuration for the token, if any. */
  mintConfigNonceBlock(nonce: Uint8Array, tokenId: bigint): bigint | undefined {
    return this.#nonceBlock("mintConfigNonces", nonce, tokenId);
  }

  /** Returns the index of the block that used this nonce to mint the token, if any. */
  mintNonceBlock(nonce: Uint8Array, tokenId: bigint): bigint | undefined {
    return this.#nonceBlock("mintTxNonces", nonce, tokenId);
  }

  #nonceBlock(table: NonceTable, nonce: Uint8Array, tokenId: bigint): bigint | undefined {
    const value = this.#tables.get(table, nonceKey({ nonce, tokenId }));
    return value === undefined ? undefined : readIntegerKey(value);
  }

  /** Throws `DuplicateMintTx` or `DuplicateMintConfigTx` if a nonce was used in an earlier block. */
  requireFreshNonces({ mintTxs, validatedMintConfigTxs }: Minting): void {
    for (const { prefix } of mintTxs) {
      if (this.mintNonceBlock(prefix.nonce, prefix.tokenId) !== undefined) {
        throw new LedgerError("store", "DuplicateMintTx", "a mint transaction reuses a nonce");
      }
    }
    for (const { mintConfigTx } of validatedMintConfigTxs) {
      if (this.mintConfigNonceBlock(mintConfigTx.prefix.nonce, mintConfigTx.prefix.tokenId) !== undefined) {
        throw new LedgerError("store", "DuplicateMintConfigTx", "a mint configuration reuses a nonce");
      }
    }
  }

  /** Stores a block's minting transactions. Must be called inside a transaction. */
  storeBlock(blockIndex: BlockIndex, { mintTxs, validatedMintConfigTxs }: Minting): void {
    const key = integerKey(blockIndex);
    this.#tables.put("mintTxsByBlock", key, mintTxListCodec.encode({ txs: mintTxs }));
    this.#tables.put(
      "mintConfigTxsByBlock",
      key,
      mintConfigTxListCodec.encode({ txs: validatedMintConfigTxs }),
    );
  }

  /**
   * Updates the minting state, and throws if the block violates a rule. Must be called inside a transaction. Mints are
   * applied first, so a configuration never authorizes a mint in the same block.
   */
  applyBlock(blockIndex: BlockIndex, { mintTxs, validatedMintConfigTxs }: Minting): void {
    for (const mintTx of mintTxs) this.#writeMintTx(blockIndex, mintTx);
    for (const { mintConfigTx } of validatedMintConfigTxs) {
      const { prefix } = mintConfigTx;
      if (prefix.configs.some(({ tokenId }) => tokenId !== prefix.tokenId)) {
        throw new LedgerError("store", "InvalidMintConfig", "a mint configuration has the wrong token id", {
          data: { tokenId: prefix.tokenId },
        });
      }
      this.#writeNonce("mintConfigNonces", blockIndex, prefix);
      this.#writeActive(prefix.tokenId, {
        configs: prefix.configs.map((mintConfig) => ({ mintConfig, totalMinted: 0n })),
        mintConfigTx,
      });
    }
  }

  #writeMintTx(blockIndex: BlockIndex, mintTx: MintTx): void {
    const { active, position, total } = this.#chooseConfig(mintTx);
    this.#updateTotalMinted(mintTx.prefix.tokenId, active, active.configs[position]!.mintConfig, total);
    this.#writeNonce("mintTxNonces", blockIndex, mintTx.prefix);
  }

  /**
   * Charges `total` to the first configuration that equals the selected one, as the reference does. If a transaction
   * lists the same configuration twice and the first copy is exhausted, the second copy is selected but the first copy
   * is updated.
   */
  #updateTotalMinted(tokenId: bigint, active: ActiveMintConfigs, chosen: MintConfig, total: bigint): void {
    const position = active.configs.findIndex(({ mintConfig }) => sameConfig(mintConfig, chosen));
    const before = active.configs[position]!;
    if (total < before.totalMinted) {
      throw new LedgerError(
        "store",
        "TotalMintedAmountCannotDecrease",
        "the total minted under a configuration cannot decrease",
        { data: { tokenId, total, minted: before.totalMinted } },
      );
    }
    // The limits were checked when the configuration was selected. Charging an equal configuration instead cannot add
    // more than the amount that was checked.
    const configs = active.configs.with(position, { ...before, totalMinted: total });
    this.#writeActive(tokenId, { ...active, configs });
  }

  /**
   * Returns the configuration that a mint transaction would be charged to.
   *
   * @throws LedgerError area `store`: `NotFound` if no active configuration authorizes it, `MintLimitExceeded` or
   * `InvalidMintConfig`.
   */
  activeMintConfigForMintTx(mintTx: MintTx): ActiveMintConfig {
    const { active, position } = this.#chooseConfig(mintTx);
    return active.configs[position]!;
  }

  #chooseConfig({ prefix, signature }: MintTx): {
    readonly active: ActiveMintConfigs;
    readonly position: number;
    /** The total minted under the selected configuration, including this amount. */
    readonly total: bigint;
  } {
    const { tokenId, amount } = prefix;
    const active = this.activeMintConfigs(tokenId);
    if (active === undefined) throw noConfig(tokenId);
    const sum = active.configs.reduce((minted, { totalMinted }) => minted + totalMinted, 0n);
    const { totalMintLimit, configs } = active.mintConfigTx.prefix;
    if (sum + amount > totalMintLimit) {
      throw limitExceeded(tokenId, amount, sum, totalMintLimit);
    }
    const consistent =
      configs.length === active.configs.length &&
      configs.every((config, i) => sameConfig(config, active.configs[i]!.mintConfig));
    if (!consistent) {
      throw new LedgerError(
        "store",
        "InvalidMintConfig",
        "the active mint configurations do not match the transaction that set them",
        {
          data: { tokenId },
        },
      );
    }
    const digest = mintTxPrefixHash(prefix);
    let error = noConfig(tokenId);
    for (const [position, { mintConfig, totalMinted }] of active.configs.entries()) {
      if (verifyMultiSig(mintConfig.signerSet, digest, signature) === undefined) continue;
      const total = totalMinted + amount;
      if (total <= mintConfig.mintLimit) return { active, position, total };
      error = limitExceeded(tokenId, amount, totalMinted, mintConfig.mintLimit);
    }
    throw error;
  }

  #writeActive(tokenId: bigint, active: ActiveMintConfigs): void {
    this.#tables.put("activeMintConfigs", integerKey(tokenId), activeMintConfigsCodec.encode(active));
  }

  #writeNonce(
    table: NonceTable,
    blockIndex: BlockIndex,
    prefix: { readonly nonce: Uint8Array; readonly tokenId: bigint },
  ): void {
    const key = nonceKey(prefix);
    if (this.#tables.get(table, key) !== undefined) {
      throw new LedgerError("store", "KeyExist", "a nonce appears twice in one block");
    }
    this.#tables.put(table, key, integerKey(blockIndex));
  }
}

function noConfig(tokenId: bigint): LedgerError<"store"> {
  return new LedgerError("store", "NotFound", "no active mint configuration allows the mint transaction", {
    data: { tokenId },
  });
}

/** Builds a `MintLimitExceeded` error. Mint amounts are public, so the error may include them. */
function limitExceeded(tokenId: bigint, amount: bigint, minted: bigint, limit: bigint): LedgerError<"store"> {
  return new LedgerError("store", "MintLimitExceeded", "the mint would exceed the configured limit", {
    data: { tokenId, amount, minted, limit },
  });
}
