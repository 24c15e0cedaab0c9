import { GIFT_CODE_SUBADDRESS } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { type Amount, sciKeyImage } from "@mobilecoin-ts/transaction";
import { isGift, type UnverifiedTxOut, type WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import { formatTokenAmount } from "../../amounts.ts";
import { SdkError } from "../../error.ts";
import { NO_BLOCKS } from "../../network/block-range.ts";
import { needsOtherFog } from "../../network/fog-keys.ts";
import type {
  NetworkState,
  PaymentAccess,
  PaymentReads,
  PrefetchOptions,
} from "../../network/ledger-access.ts";
import { requireUsualFee } from "../../network/usual-fees.ts";
import { FIRST_FILTERED_TOKEN_ID } from "../../scan/check-outputs.ts";
import { type AccountKeys, viewKeyOf } from "../../signing/account-keys.ts";
import type { LedgerReader } from "../evidence/ledger-reader.ts";
import { type Attempt, spentKeyImages } from "../journal/attempt.ts";
import { liveAttempts, type PaymentRecord } from "../journal/state.ts";
import { requireFitsOutput } from "../model/arguments.ts";
import { insufficientFunds, outputReserved, spentByAnother } from "../model/errors.ts";
import { isSameOrCancels } from "../model/payment-ids.ts";
import { isRandomKey } from "../model/random-key.ts";
import { lockNameOf } from "../model/terms.ts";
import { chooseInputs } from "./coin-selection.ts";
import type { PaymentInput } from "./inputs.ts";
import { sumOf } from "./inputs.ts";
import type { Intent } from "./intent.ts";
import type { MergeLeases } from "./merge-leases.ts";
import { randomBelow } from "./mixins.ts";
import type { Conditions } from "./output-planner.ts";
import type { Reservations } from "./reservations.ts";
import { stateForRings } from "./rings.ts";
import {
  classifyShortfall,
  explainReserved,
  type HeldFunds,
  isShortfall,
  type OpenOffer,
  reportChecks,
} from "./shortfall.ts";

/** Everything that determines a transaction, apart from its output keys and randomness. */
export interface PaymentPlan {
  readonly intent: Intent;
  readonly fee: bigint;
  readonly inputs: readonly PaymentInput[];
  /** The value of the change output, or undefined if the transaction has no change output. */
  readonly change: bigint | undefined;
  readonly network: NetworkState;
  readonly tombstoneBlock: bigint;
}

/**
 * Tracks the outputs that are reserved for a gift or an offer. Only a claim or a cancellation can spend them.
 */
export interface Earmarks {
  /** @param cancelled The tombstone block of an offer that the caller is cancelling. If it is open, the result is false. */
  has(output: WalletTxOut, cancelled?: bigint): boolean;
  /** Returns the open offer that has reserved an output, if there is one. */
  findOffer(output: WalletTxOut): OpenOffer | undefined;
  /** Loads the gift and offer reservations that other processes have stored. */
  refresh(): Promise<void>;
}

export interface PlannerOptions {
  readonly account: AccountKeys;
  readonly network: PaymentAccess;
  readonly ledger: LedgerReader;
  readonly reservations: Reservations;
  readonly mergeLeases: MergeLeases;
  readonly earmarks: Earmarks;
  readonly random: RandomBytes;
  readonly tombstoneDistance: bigint;
  readonly knownBlockCount?: (() => bigint) | undefined;
  readonly targetOutputCount?: number | undefined;
  /** See `OpenOptions.acceptsUnusualFees`. */
  readonly acceptsUnusualFees?: boolean | undefined;
}

export interface PlanOptions {
  /** The result of `Planner.prefetch`. */
  readonly reads?: PaymentReads;
  /** Selects the outputs to prefer. See `DraftReads.wasQuoted`. */
  readonly wasQuoted?: ((output: UnverifiedTxOut) => boolean) | undefined;
  /**
   * The outputs that the transaction must spend. Spending them makes it conflict with the payment's earlier
   * transactions, so only one can be confirmed.
   */
  readonly fixed?: readonly PaymentInput[];
  /**
   * Whether another device is competing for the same outputs. If so, inputs are selected at random instead of oldest
   * first.
   */
  readonly isContested?: boolean;
  /** Whether an offline signer will sign the transaction. If so, it avoids the inputs of prepared payments. */
  readonly isUnsigned?: boolean;
  readonly tombstoneDistance?: bigint | undefined;
  /**
   * The tombstone (expiry) block of the transaction being replaced. Existing receipts contain this block, so the new
   * transaction reuses it unless it has already passed.
   */
  readonly expiry?: bigint | undefined;
}

/** The funds that a payment, a merge or an offer needs. */
type Need = Partial<Pick<Intent, "id" | "hasGeneratedId" | "inputs" | "isSelectable">> & {
  readonly terms: Pick<Intent["terms"], "tokenId" | "amount">;
};

/** The purposes that end a gift or an offer by spending its output. */
const SWEEPS: readonly Intent["terms"]["purpose"][] = ["claimGift", "cancelGift", "cancelSwap"];

/** Selects the fee and the inputs of a payment from the account's synced state. */
export class Planner {
  /** The block count that consensus last reported. Fog may lag behind this count without reporting any lag. */
  consensusHeight = 0n;
  readonly #options: PlannerOptions;

  constructor(options: PlannerOptions) {
    this.#options = options;
  }

  /** Returns whether an output is reserved, ignoring any reservation of the payment `id` or of the one that it cancels. */
  isReserved(output: WalletTxOut, id?: string): boolean {
    const { reservations, earmarks } = this.#options;
    const holder = reservations.holderOf(output);
    return (holder !== undefined && !isSameOrCancels(id, holder.id)) || earmarks.has(output);
  }

  /** Returns the outputs that coin selection may use, oldest first. */
  available(tokenId: bigint, id?: string): readonly WalletTxOut[] {
    return this.#options.ledger.owned.spendable(tokenId).filter((output) => !this.isReserved(output, id));
  }

  /** Returns the available outputs that no open payment uses. Offers and merges try these first. */
  listUnused(tokenId: bigint): readonly WalletTxOut[] {
    return this.#options.reservations.filterUnused(this.available(tokenId));
  }

  /**
   * Returns the outputs to leave to the payments that they were merged for. There are none unless the other outputs cover
   * the need and its fee, counting the inputs of pending payments, whose change will return. A merged output is worth less
   * than its payment, so the other outputs do cover the need if the balance suffices for all payments.
   *
   * @param isForeign Selects further outputs to leave.
   */
  async findSpared(
    need: Need,
    fee: bigint,
    isForeign: (output: WalletTxOut) => boolean = () => false,
  ): Promise<ReadonlySet<UnverifiedTxOut>> {
    const { ledger, mergeLeases } = this.#options;
    const unspent = ledger.owned.unspent(need.terms.tokenId);
    const spared = new Set([
      ...(await mergeLeases.filterLeased(unspent, need.id)),
      ...unspent.filter(isForeign),
    ]);
    if (spared.size === 0) return spared;
    const others = this.#coveringOutputs(need).filter((output) => !spared.has(output));
    return sumOf(others) >= need.terms.amount + fee ? spared : new Set();
  }

  /**
   * Returns whether spending these inputs would cancel an offer, a gift or a payment that uses an offline signer, although
   * that is not the purpose.
   */
  breaksReservation(inputs: readonly PaymentInput[], { id, terms }: Intent): boolean {
    const { ledger, earmarks } = this.#options;
    if (SWEEPS.includes(terms.purpose)) return false;
    return inputs.some((input) => {
      const output = "keyImage" in input ? ledger.owned.findUnspent(input.keyImage) : undefined;
      return output !== undefined && (earmarks.has(output) || this.#isHeldOffline(output, id));
    });
  }

  /** @param created The spending transaction's outputs. If the holder shares one, the transaction is its signed form. */
  #isHeldOffline(input: WalletTxOut, id: string, created: Attempt["outputs"] = []): boolean {
    const holder = this.#options.reservations.findOfflineHolder(input);
    if (holder === undefined || isSameOrCancels(id, holder.id)) return false;
    const held = holder.attempts.flatMap(({ outputs }) => outputs);
    return !held.some(({ publicKey }) => created.some((output) => equalBytes(output.publicKey, publicKey)));
  }

  /**
   * Returns whether a stored transaction breaks a reservation that was made after it was built.
   *
   * @param attemptId The transaction to check. Defaults to the newest one.
   */
  async spendsReserved(record: PaymentRecord, attemptId = record.attempts.at(-1)?.id): Promise<boolean> {
    const {
      ledger: { owned },
      earmarks,
    } = this.#options;
    const attempt = liveAttempts(record).find(({ id }) => id === attemptId);
    if (attempt === undefined) return false;
    const { offerTombstone } = attempt;
    // If it is unknown which offer the payment cancels, its input may be reserved for that very offer.
    if (record.terms.purpose === "cancelSwap" && offerTombstone === undefined) return false;
    await earmarks.refresh();
    await owned.load(attempt.inputs);
    const inputs = spentKeyImages(attempt.built, owned).flatMap(
      (keyImage) => owned.findUnspent(keyImage) ?? [],
    );
    if (inputs.some((input) => this.#isHeldOffline(input, record.id, attempt.outputs))) return true;
    // A gift is reserved from its creation, so an adopted transaction that spends one does so deliberately.
    return inputs.some((input) => !isGift(input) && earmarks.has(input, offerTombstone));
  }

  /** Returns the id of another pending payment that has reserved one of these outputs. */
  pendingHolderOf(inputs: readonly PaymentInput[], id: string | undefined): string | undefined {
    const holders = inputs.map((input) => this.#options.reservations.holderOf(input));
    return holders.find((holder) => holder?.state.kind === "pending" && !isSameOrCancels(id, holder.id))?.id;
  }

  /**
   * Returns the id of a pending payment whose inputs or change this intent needs. The intent has to wait for that
   * payment.
   */
  blockerOf(need: Need): string | undefined {
    return this.pendingHolderOf(this.#coveringOutputs(need), need.id);
  }

  /**
   * Returns the error to report for a failed coin selection. See `classifyShortfall`.
   *
   * @param synced The block count before coin selection. A sync that finishes later must not make the error look final.
   * @param kept The value that a sweep must leave in the account.
   */
  explainShortfall(error: unknown, need: Need, synced: bigint, kept = 0n): unknown {
    if (!isShortfall(error) || need.inputs !== undefined) return error;
    const { owned } = this.#options.ledger;
    if (error.code === "InsufficientFunds" && this.#awaitsChecks(need)) return reportChecks(owned);
    const isBlocked = this.blockerOf(need) !== undefined;
    const spendable = new Set(owned.spendable(need.terms.tokenId));
    const held = { ...this.#findHeld(need), kept };
    return classifyShortfall(explainReserved(error, held, this.#options.network), {
      synced,
      network: this.networkBlockCount,
      usesFog: owned.coverage.kind === "fogOnly" || owned.coverage.kind === "recovered",
      mayBeRetry: !isBlocked && need.hasGeneratedId === false,
      awaitsChange: !isBlocked && this.#coveringOutputs(need).some((output) => !spendable.has(output)),
    });
  }

  /** Returns the funds that pending payments and open offers keep from a need. An offer that is being cancelled counts as pending. */
  #findHeld({ id, terms: { tokenId }, isSelectable = () => true }: Need): Omit<HeldFunds, "kept"> {
    const { ledger, earmarks } = this.#options;
    const unspent = ledger.owned.unspent(tokenId).filter((output) => !isGift(output) && isSelectable(output));
    const isPending = (output: WalletTxOut) => this.pendingHolderOf([output], id) !== undefined;
    const offers = unspent.flatMap((output) => {
      const offer = isPending(output) ? undefined : earmarks.findOffer(output);
      return offer === undefined ? [] : [{ offer, value: output.amount.value }];
    });
    return { tokenId, pending: sumOf(unspent.filter(isPending)), offers };
  }

  /** Returns whether the outputs that are waiting for their spend checks may make up for a shortfall. */
  #awaitsChecks({ terms, isSelectable = () => true }: Need): boolean {
    const { owned } = this.#options.ledger;
    const checking = owned.listChecking(terms.tokenId).filter(isSelectable);
    const unspent = owned.unspent(terms.tokenId).filter(isSelectable);
    return checking.length > 0 && sumOf(unspent) + sumOf(checking) >= terms.amount;
  }

  /** The number of blocks that the network has, according to consensus or the application. */
  get networkBlockCount(): bigint {
    const known = this.#options.knownBlockCount?.() ?? 0n;
    return known > this.consensusHeight ? known : this.consensusHeight;
  }

  /**
   * Returns the outputs that could be spent if no other payment used them, or none if they are insufficient.
   * Over Fog, they include inputs that are known to be spent but whose change has not arrived yet.
   */
  #coveringOutputs({ terms, isSelectable = () => true }: Need): readonly WalletTxOut[] {
    const { ledger, earmarks } = this.#options;
    const unspent = ledger.owned
      .unspent(terms.tokenId)
      .filter((out) => isSelectable(out) && !earmarks.has(out));
    return sumOf(unspent) < terms.amount ? [] : unspent;
  }

  /**
   * Returns the conditions for planning merges in a token. Call it after a sync.
   *
   * @throws SdkError `UnknownToken`, and any error from `stateForRings`.
   */
  async readConditions(tokenId: bigint): Promise<Conditions> {
    const network = await this.readNetworkState();
    return { fee: minimumFeeOf(network, tokenId), txOutCount: network.txOutCount };
  }

  /** Requests the network's fees and size, without syncing. Throws the same errors as `stateForRings`. */
  async readNetworkState(reads: PaymentReads = this.#options.network): Promise<NetworkState> {
    const network = await stateForRings(reads, this.#options.ledger.owned.blockCount);
    this.consensusHeight = network.blockCount;
    return network;
  }

  /** Starts the network reads for an intent. Call it before the sync, and use the result after it. */
  prefetch(
    intent: Intent,
    options: Omit<PrefetchOptions, "chooseTombstone"> & Pick<PlanOptions, "tombstoneDistance">,
  ): PaymentReads {
    const { account, network } = this.#options;
    const { signal, tombstoneDistance = this.#options.tombstoneDistance } = options;
    // Another Fog operator must not learn of a payment that turns out to lack funds or to be paid already.
    const addresses = needsOtherFog(account.defaultSubaddress, options.addresses) ? [] : options.addresses;
    const chooseTombstone = (blockCount: bigint) => intent.tombstoneBlock ?? blockCount + tombstoneDistance;
    return network.prefetch?.({ addresses, chooseTombstone, signal }) ?? network;
  }

  /** Checks a new transaction's fee against the caller's limits, or else against the usual fee. @throws SdkError `FeeTooHigh`. */
  checkFee(fee: Amount, limits: Pick<Intent, "fee" | "maxFee">): void {
    requireAcceptableFee(fee.value, limits);
    const isAllowed = fee.value <= (limits.maxFee ?? limits.fee ?? 0n);
    if (!isAllowed && !this.#options.acceptsUnusualFees) requireUsualFee(fee);
  }

  /**
   * Returns the plan for an intent.
   *
   * @throws SdkError `UnknownToken`, `FeeTooHigh`, `InsufficientFunds`, `WouldNeedDefragmentation`,
   * `SpentByAnotherPayment`, `OutputReserved`.
   */
  async plan(intent: Intent, options: PlanOptions = {}): Promise<PaymentPlan> {
    const { tombstoneDistance = this.#options.tombstoneDistance } = options;
    const { terms, taken } = intent;
    const { tokenId, purpose } = terms;
    rejectGiftSubaddress(this.#options.account, intent);
    const fixed = (options.fixed ?? []).filter((input) => !isOffered(input, intent));
    await this.#options.ledger.owned.load(intent.inputKeys ?? []);
    const named = intent.inputs?.();
    await this.#requireUnspent(named ?? [], intent);
    const { blockCount: syncedCount } = this.#options.ledger.owned;
    const network = await stateForRings(options.reads ?? this.#options.network, syncedCount);
    this.consensusHeight = network.blockCount;
    const fee = intent.fee ?? minimumFeeOf(network, taken?.tokenId ?? tokenId);
    this.checkFee({ value: fee, tokenId: taken?.tokenId ?? tokenId }, intent);
    if (purpose === "fundGift") requireClaimable(terms, network);
    const isSweep = SWEEPS.includes(purpose);
    // Sweeps and merges pay the fee out of their amount, and swaps pay it out of the token that they receive.
    const amount = isSweep ? 0n : purpose === "merge" ? terms.amount - fee : terms.amount;
    const cost = { tokenId, amount, fee: taken === undefined ? fee : 0n };
    const inputs =
      named === undefined
        ? chooseInputs({
            ...{ ...cost, fixed, txOutCount: network.txOutCount },
            ...this.#candidates(intent, options, await this.findSpared(intent, cost.fee)),
            mergeFee: taken === undefined ? fee : (network.minimumFees.get(tokenId) ?? 0n),
            minimumFee: network.minimumFees.get(tokenId),
            locks:
              intent.isUnkeyed || isRandomKey(lockNameOf(intent))
                ? 0
                : terms.changeSubaddress === undefined
                  ? 1
                  : 2,
            otherInputs: taken === undefined ? 0 : 1,
            targetOutputCount: this.#options.targetOutputCount,
          })
        : [...named, ...fixed.filter((input) => !named.some((one) => one.globalIndex === input.globalIndex))];
    if (this.breaksReservation(inputs, intent)) throw outputReserved();
    const change = sumOf(inputs) - cost.amount - cost.fee;
    if (change < 0n) {
      const values = inputs.map((input) => input.amount.value);
      throw insufficientFunds("the selected outputs do not cover the amount and the fee", cost, values);
    }
    requireFitsOutput(terms.amount);
    const nodeLag = this.#options.ledger.owned.blockCount - network.blockCount;
    const height = network.blockCount + (nodeLag > 0n ? nodeLag : 0n);
    const { expiry = 0n } = options;
    const keepsExpiry = height < expiry && expiry < height + tombstoneDistance;
    const tombstoneBlock = intent.tombstoneBlock ?? (keepsExpiry ? expiry : height + tombstoneDistance);
    return { intent, fee, inputs, change: isSweep ? undefined : change, network, tombstoneBlock };
  }

  /**
   * Groups the selectable outputs in order of preference. Verified outputs come first, then outputs whose key images
   * are unknown, and last those with a soft reservation (see `Reservations`).
   */
  #candidates(
    { id, terms: { tokenId }, isSelectable = () => true, spendsUnverified }: Intent,
    { isContested, isUnsigned, wasQuoted = () => true }: PlanOptions,
    spared: ReadonlySet<UnverifiedTxOut>,
  ) {
    const { ledger, reservations, random } = this.#options;
    // The older an unverified output is, the more likely it has been spent.
    const unverified =
      spendsUnverified && !ledger.owned.hasUnchecked
        ? ledger.owned
            .listUnsigned()
            .filter(({ amount }) => amount.tokenId === tokenId)
            .reverse()
        : [];
    const held: { readonly output: UnverifiedTxOut; readonly since: bigint }[] = [];
    const unreserved = (outputs: readonly UnverifiedTxOut[]) =>
      outputs.filter(isSelectable).filter((output) => {
        const holder = reservations.softHolderOf(output);
        if (holder === undefined || holder.id === id) return true;
        held.push({ output, since: holder.createdAt });
        return false;
      });
    const available = this.available(tokenId, id).filter((output) => !spared.has(output));
    const unused = isUnsigned
      ? new Set<UnverifiedTxOut>(reservations.filterUnused(available, id))
      : undefined;
    const verified = unreserved(available);
    const preferred = unused ? verified.filter((output) => unused.has(output)) : verified;
    const free = preferred.filter(wasQuoted);
    const later = preferred.filter((output) => !wasQuoted(output));
    const used = unused ? verified.filter((output) => !unused.has(output)) : [];
    const freeUnverified = unreserved(unverified);
    // The older a reservation is, the more likely its transaction has been abandoned.
    held.sort((a, b) => Number(a.since - b.since));
    return {
      free: isContested ? shuffled(free, random) : free,
      fallbacks: [later, used, freeUnverified, held.map(({ output }) => output)].filter(
        (group) => group.length > 0,
      ),
    };
  }

  async #requireUnspent(inputs: readonly PaymentInput[], { taken }: Intent): Promise<void> {
    const { owned } = this.#options.ledger;
    if (inputs.some((input) => "txOut" in input && owned.spendChecks.has(input.txOut.publicKey)))
      throw reportChecks(owned);
    const keyImages = inputs.flatMap((input) => ("keyImage" in input ? [input.keyImage] : []));
    if (taken !== undefined) keyImages.push(sciKeyImage(taken.offer));
    for (const keyImage of keyImages) {
      if ((await this.#options.ledger.spentIn(keyImage, NO_BLOCKS)) !== undefined) throw spentByAnother();
    }
  }
}

/** Returns the minimum fee in a token. @throws SdkError `UnknownToken`. */
export function minimumFeeOf({ minimumFees }: NetworkState, tokenId: bigint): bigint {
  const fee = minimumFees.get(tokenId);
  if (fee !== undefined) return fee;
  const message = `the network has no fee for token ${tokenId}, so it cannot be used for payments`;
  throw new SdkError("UnknownToken", message, { data: { tokenId } });
}

/** Checks a fee against the intent's `maxFee`. @throws SdkError `FeeTooHigh`. */
export function requireAcceptableFee(fee: bigint, { maxFee }: Pick<Intent, "maxFee">): void {
  if (maxFee === undefined || fee <= maxFee) return;
  const message = `the fee is ${fee}, but maxFee is ${maxFee}; increase maxFee to send the payment`;
  throw new SdkError("FeeTooHigh", message, { data: { fee, maxFee } });
}

/** Rejects a payment to the account's gift code subaddress, where the wallet would neither spend nor list the funds. */
function rejectGiftSubaddress(account: AccountKeys, { terms, cancels }: Intent): void {
  // A cancellation inherits the change subaddress of a stored payment, and must stay possible.
  if (cancels !== undefined) return;
  const giftKey = viewKeyOf(account).subaddressSpendPublicKey(GIFT_CODE_SUBADDRESS).encode();
  const isPayee = terms.recipients.some(({ spendPublicKey }) => equalBytes(spendPublicKey, giftKey));
  if (!isPayee && terms.changeSubaddress !== GIFT_CODE_SUBADDRESS) return;
  const message =
    "the account's gift code subaddress is reserved for gifts; use another subaddress, or call gifts.create";
  throw new SdkError("InvalidPayment", message);
}

function requireClaimable({ amount, tokenId }: Need["terms"], network: NetworkState): void {
  // A gift's target key belongs to no subaddress, so a scan would miss a gift of such a token.
  if (tokenId >= FIRST_FILTERED_TOKEN_ID) {
    const problem = `gifts need a token id below 2^32, got ${tokenId}; send a payment instead`;
    throw new SdkError("InvalidPayment", problem);
  }
  const fee = minimumFeeOf(network, tokenId);
  if (amount > fee) return;
  const message = `the gift is too small to claim; it must exceed the fee of ${formatTokenAmount(fee, tokenId)}`;
  throw new SdkError("InvalidPayment", message);
}

function shuffled<T>(items: readonly T[], random: RandomBytes): readonly T[] {
  const result = [...items];
  for (let end = result.length; end > 1; end--) {
    const chosen = Number(randomBelow(BigInt(end), random));
    [result[chosen], result[end - 1]] = [result[end - 1]!, result[chosen]!];
  }
  return result;
}

/** Returns whether the accepted offer already spends this output, as it does if the account made the offer. */
function isOffered(input: PaymentInput, { taken }: Intent): boolean {
  return taken !== undefined && "keyImage" in input && equalBytes(input.keyImage, sciKeyImage(taken.offer));
}
