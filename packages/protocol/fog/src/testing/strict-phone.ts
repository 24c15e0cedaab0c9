/**
 * A test client that is no more tolerant than the official Android and iOS SDKs (docs/sdk/phone-sdks.md). It
 * fails on any response that would break either SDK, and never repairs its state. It shares no sync logic with
 * `FogAccount`, which would hide those responses.
 */
import { type AccountKey, CHANGE_SUBADDRESS, DEFAULT_SUBADDRESS } from "@mobilecoin-ts/account";
import { bytesToHex, cryptoBoxOpen, KexRng } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import {
  keyImageOf,
  recordOfTxOut,
  recoverOnetimePrivateKey,
  recoverTxOutFromRecord,
  TransactionError,
  type TxOutRecord,
  txOutRecordCodec,
} from "@mobilecoin-ts/transaction";
import type { FogServices } from "../client/connect-fog.ts";
import type { EnclaveCall } from "../client/enclave-call.ts";
import type { LedgerClient } from "../client/ledger-client.ts";
import {
  type BlockRange,
  type RngRecord,
  SEARCH_CODES,
  type ViewAnswer,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "../view-messages.ts";

export const PHONE_SDKS = ["android", "ios"] as const;
type PhoneSdk = (typeof PHONE_SDKS)[number];

/** The number of search keys in successive queries. The last size repeats. */
const QUERY_SIZES = [10, 30, 90, 200] as const;

/** The largest accepted difference between the block counts of Fog view and Fog ledger. */
const MAX_LAG = { android: 9n, ios: 10n } as const;

/** A response that would give an official SDK a wrong balance or make it fail. */
export class PhoneContractError extends Error {
  override readonly name = "PhoneContractError";
}

interface Invocation {
  readonly record: RngRecord;
  readonly rng: KexRng;
  /** The block count below which all of the account's records have been found. */
  searched: bigint;
}

interface Output {
  readonly blockIndex: bigint;
  readonly value: bigint;
  readonly tokenId: bigint;
  readonly keyImage: Uint8Array;
  spentAt?: bigint | undefined;
}

export class StrictPhone {
  /** The SDK whose queries and handling of missed blocks this client reproduces, including its bugs. */
  readonly sdk: PhoneSdk;
  readonly #account: AccountKey;
  readonly #invocations: Invocation[] = [];
  readonly #outputs: Output[] = [];
  /** The public keys, in hex, of the outputs that Fog view has delivered. */
  readonly #delivered = new Set<string>();
  #missedBlocks: BlockRange[] = [];
  #lastEventId = 0n;
  /** Fog ledger's block count in the previous sync. */
  #ledgerCount = 0n;
  #violation: PhoneContractError | undefined;

  constructor(account: AccountKey, sdk: PhoneSdk = "android") {
    this.#account = account;
    this.sdk = sdk;
  }

  /** The values of all outputs found so far, spent or unspent, in block order. */
  get received(): readonly bigint[] {
    return this.#outputs.toSorted((a, b) => Number(a.blockIndex - b.blockIndex)).map(({ value }) => value);
  }

  /**
   * Refreshes the account, and returns its MOB balance at a block count. On Android, the balance includes an output
   * that was both received and spent since the previous sync.
   *
   * @throws PhoneContractError, also on every later call. Any other error is temporary.
   */
  async sync({ queryView, fogLedger }: FogServices): Promise<{ blockCount: bigint; balance: bigint }> {
    const viewCount = await this.syncView(queryView);
    await this.#scanMissedBlocks(fogLedger);
    const ledgerCount = await this.#checkKeyImages(fogLedger, viewCount);
    const blockCount = min(viewCount, ledgerCount);
    if (max(viewCount, ledgerCount) - blockCount > MAX_LAG[this.sdk]) {
      throw new Error(`Fog is out of sync: view has ${viewCount} blocks, and ledger has ${ledgerCount}`);
    }
    const balance = this.#outputs
      .filter(({ tokenId, blockIndex }) => tokenId === 0n && blockIndex < blockCount)
      .filter(({ spentAt }) => spentAt === undefined || spentAt >= blockCount)
      .reduce((sum, { value }) => sum + value, 0n);
    return { blockCount, balance };
  }

  /** Runs only the Fog view step of `sync`, and returns the block count below which all records were found. */
  async syncView(queryView: EnclaveCall): Promise<bigint> {
    if (this.#violation !== undefined) throw this.#violation;
    const exhausted = new Set<Invocation>();
    let pending = [...this.#invocations];
    let target: bigint | undefined;
    for (let round = 0; ;) {
      const plan = planQuery(pending, QUERY_SIZES[Math.min(round, QUERY_SIZES.length - 1)]!);
      if (this.sdk === "android" || plan.size > 0) round++;
      const response = await queryView({
        plaintext: viewQueryCodec.encode({ searchKeys: [...plan.values()].flat() }),
        aad: viewQueryAadCodec.encode({
          lastEventId: this.#lastEventId,
          startBlock: plan.size === 0 ? 0n : [...plan.keys()].map(({ searched }) => searched).reduce(min),
        }),
      });
      const answer = viewAnswerCodec.decode(response);
      this.#readEvents(answer);
      for (const invocation of this.#readResults(plan, answer)) exhausted.add(invocation);
      const blockCount = min(target ?? answer.blockCount, answer.blockCount);
      target = blockCount;
      // Neither SDK stops querying a decommissioned invocation.
      pending = this.#invocations.filter((invocation) =>
        this.sdk === "android" ? !exhausted.has(invocation) : invocation.searched < blockCount,
      );
      if (pending.length === 0) return blockCount;
    }
  }

  #readEvents({ rngs, missedBlocks, lastEventId }: ViewAnswer): void {
    if (lastEventId < this.#lastEventId) {
      this.#fail(`the event cursor moved back from ${this.#lastEventId} to ${lastEventId}`);
    }
    this.#lastEventId = lastEventId;
    this.#missedBlocks.push(...missedBlocks);
    for (const record of rngs) {
      const { invocationId, egressKey, startBlock } = record;
      // Android identifies an invocation by its key, and iOS by its id.
      const key = bytesToHex(egressKey.publicKey);
      const byKey = this.#invocations.find((known) => bytesToHex(known.record.egressKey.publicKey) === key);
      const byId = this.#invocations.find((known) => known.record.invocationId === invocationId);
      if (byKey !== byId) this.#fail(`invocation ${invocationId} reuses an id or an egress key`);
      if (egressKey.version !== 0) this.#fail(`invocation ${invocationId} has an unsupported RNG version`);
      if (byId === undefined) {
        const rng = KexRng.fromKeyExchange(this.#viewKey, Point.decode(egressKey.publicKey), 0);
        this.#invocations.push({ record, rng, searched: startBlock });
      } else if (byId.record.startBlock !== startBlock) {
        this.#fail(`the start block of invocation ${invocationId} changed`);
      }
    }
  }

  /** Stores the records in a response, and returns the invocations that have no more. */
  #readResults(plan: QueryPlan, { formerResults, blockCount }: ViewAnswer): Invocation[] {
    const expected = [...plan.values()].flat().length;
    if (formerResults.length !== expected) {
      this.#fail(`expected ${expected} results in the legacy format, got ${formerResults.length}`);
    }
    const results = new Map(formerResults.map((result) => [bytesToHex(result.searchKey), result]));
    const exhausted: Invocation[] = [];
    for (const [invocation, keys] of plan) {
      let hasMiss = false;
      for (const key of keys) {
        const result = results.get(bytesToHex(key));
        if (result?.code === SEARCH_CODES.notFound) hasMiss = true;
        else if (result?.code !== SEARCH_CODES.found)
          this.#fail(`a search key has result code ${result?.code}`);
        else if (hasMiss) this.#fail("a record follows a search key that was not found");
        else this.#receive(invocation, result.ciphertext);
      }
      if (!hasMiss) continue;
      invocation.searched = max(invocation.searched, blockCount);
      exhausted.push(invocation);
    }
    return exhausted;
  }

  #receive(invocation: Invocation, ciphertext: Uint8Array): void {
    let record: TxOutRecord;
    try {
      record = txOutRecordCodec.decode(cryptoBoxOpen(this.#viewKey, ciphertext));
    } catch (cause) {
      this.#fail("a record cannot be decrypted", cause);
    }
    const name = `output ${record.globalIndex} in block ${record.blockIndex}`;
    const output = this.#open(record) ?? this.#fail(`${name} is not for the default or change subaddress`);
    const publicKey = bytesToHex(record.publicKey);
    if (this.#delivered.has(publicKey)) this.#fail(`${name} was delivered twice`);
    if (record.blockIndex < invocation.searched) this.#fail(`${name} arrived after its block was complete`);
    this.#delivered.add(publicKey);
    this.#outputs.push(output);
    invocation.rng.advance(1n);
  }

  #open(record: TxOutRecord): Output | undefined {
    try {
      const { amount, sharedSecret } = recoverTxOutFromRecord(record, this.#account.viewPrivateKey);
      const privateKey = [DEFAULT_SUBADDRESS, CHANGE_SUBADDRESS]
        .map((index) =>
          recoverOnetimePrivateKey(sharedSecret, this.#account.subaddressSpendPrivateKey(index)),
        )
        .find((key) => bytesToHex(Point.multiplyBase(key).encode()) === bytesToHex(record.targetKey));
      return privateKey && { ...amount, blockIndex: record.blockIndex, keyImage: keyImageOf(privateKey) };
    } catch (error) {
      if (error instanceof TransactionError) return undefined;
      throw error;
    }
  }

  /** Scans each range once, even if it extends beyond the ledger, and without checking for known outputs. */
  async #scanMissedBlocks(ledger: LedgerClient): Promise<void> {
    const starts = this.#invocations.map(({ record }) => record.startBlock);
    const first = starts.length === 0 ? 0n : starts.reduce(min);
    const ranges =
      this.sdk === "android"
        ? this.#missedBlocks.filter(({ endBlock }) => endBlock < first)
        : this.#missedBlocks
            .filter(({ endBlock }) => endBlock > first)
            .map(({ startBlock, endBlock }) => ({ startBlock: max(startBlock, first), endBlock }));
    const blocks = ranges.length === 0 ? [] : await ledger.blocks(ranges);
    this.#missedBlocks = [];
    for (const { index: blockIndex, firstTxOutIndex, outputs, timestamp } of blocks) {
      for (const [i, txOut] of outputs.entries()) {
        const globalIndex = firstTxOutIndex + BigInt(i);
        const output = this.#open(recordOfTxOut(txOut, { globalIndex, blockIndex, timestamp }));
        if (output !== undefined) this.#outputs.push(output);
      }
    }
  }

  async #checkKeyImages(ledger: LedgerClient, viewCount: bigint): Promise<bigint> {
    // Android selects the outputs before it learns the ledger's new height, and treats block index 0 as no limit.
    const knownCount = min(viewCount, this.#ledgerCount);
    const checksAll = this.sdk === "ios" || knownCount <= 1n;
    const unspent = this.#outputs
      .filter(({ spentAt }) => spentAt === undefined)
      .filter(({ blockIndex }) => checksAll || blockIndex < knownCount);
    const { blockCount, spendings } = await ledger.checkKeyImages(unspent.map(({ keyImage }) => keyImage));
    for (const output of unspent) {
      const keyImage = bytesToHex(output.keyImage);
      if (!spendings.has(keyImage)) this.#fail("a key image is reported as neither spent nor unspent");
      output.spentAt = spendings.get(keyImage)?.blockIndex;
    }
    this.#ledgerCount = blockCount;
    return blockCount;
  }

  get #viewKey() {
    return this.#account.subaddressViewPrivateKey(DEFAULT_SUBADDRESS);
  }

  #fail(reason: string, cause?: unknown): never {
    this.#violation = new PhoneContractError(reason, { cause });
    throw this.#violation;
  }
}

type QueryPlan = ReadonlyMap<Invocation, readonly Uint8Array[]>;

/** Divides `size` search keys among the first invocations, with at least two keys for each. */
function planQuery(pending: readonly Invocation[], size: number): QueryPlan {
  const selected = pending.slice(0, size / 2);
  return new Map(
    selected.map((invocation, i) => [
      invocation,
      invocation.rng.upcoming(Math.floor((size + i) / selected.length)),
    ]),
  );
}

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b);
const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);
