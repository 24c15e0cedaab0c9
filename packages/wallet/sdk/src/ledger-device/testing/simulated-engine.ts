import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { concat, equalBytes, readU64le, utf8 } from "@mobilecoin-ts/crypto";
import { Point, type RandomBytes, Scalar } from "@mobilecoin-ts/curve";
import {
  type Amount,
  blockVersion,
  matchViewKey,
  type ReducedTxOut,
  type RingMLSAG,
  recoverSubaddressSpendKey,
  TransactionError,
  type TxOutSummary,
} from "@mobilecoin-ts/transaction";
import {
  deviceMemoMac,
  LocalRingSigner,
  syncTxos,
  type TxOutSummaryUnblindingData,
  TxSummaryVerifier,
} from "@mobilecoin-ts/transaction/offline";
import { sha512_256 } from "@noble/hashes/sha2.js";
import {
  APP_NAME,
  type Command,
  commands,
  FOG_URLS,
  Instruction,
  nextDigest,
  PROTOCOL_VERSION,
  State,
  StatusWord,
} from "../commands.ts";
import { respond } from "./firmware.ts";
import { APP_VERSION, type Page, renderBlindReview, renderReview, type SummaryItem } from "./screens.ts";

const EMPTY = new Uint8Array(0);

/** Reads a command's fields in order. */
class Fields {
  #rest: Uint8Array;

  constructor(data: Uint8Array) {
    this.#rest = data;
  }

  bytes(length = 32): Uint8Array {
    const field = this.#rest.slice(0, length);
    this.#rest = this.#rest.subarray(length);
    return field;
  }

  /** Reads the four single-byte fields that most commands start with. */
  header(): readonly [number, number, number] {
    const [first = 0, second = 0, third = 0] = this.bytes(4);
    return [first, second, third];
  }

  u32(): number {
    return Number(readU64le(concat(this.bytes(4), new Uint8Array(4))));
  }

  u64(): bigint {
    return readU64le(this.bytes(8));
  }

  scalar(): Scalar {
    return Scalar.fromBytes(this.bytes());
  }

  unmaskedAmount() {
    return { value: this.u64(), tokenId: this.u64(), blinding: this.scalar() };
  }
}

/** A decoded command, the states in which it is valid, and its effect. `run` may return a complete response. */
interface Step {
  readonly command: Command;
  readonly states?: readonly number[];
  readonly run: () => Uint8Array | undefined;
}

interface Ring {
  readonly size: number;
  readonly realInputIndex: number;
  readonly subaddress: bigint;
  readonly amount: Amount;
  readonly members: ReducedTxOut[];
  blindings?: readonly [Scalar, Scalar];
  signature?: RingMLSAG;
}

/** The part of the app that holds the keys and processes commands, built on this project's cryptography. */
export class SimulatedEngine {
  /** The pages that describe the latest transaction. */
  review: readonly Page[] = [];
  readonly #mnemonic: string;
  readonly #random: RandomBytes;
  readonly #accounts = new Map<number, AccountKey>();
  #isUnlocked = false;
  #accountIndex = 0;
  #state: number = State.idle;
  #counter = 0;
  #digest: Uint8Array = new Uint8Array(32);
  #message: Uint8Array = EMPTY;
  #summary:
    | {
        verifier: TxSummaryVerifier;
        inputs: number;
        outputs: number;
        items: SummaryItem[];
        output?: TxOutSummary;
      }
    | undefined;
  #ring: Ring | undefined;

  constructor(mnemonic: string, random: RandomBytes) {
    this.#mnemonic = mnemonic;
    this.#random = random;
  }

  get state(): number {
    return this.#state;
  }

  /** Applies the user's decision on a transaction, grants or ends the sync approval, or discards the transaction. */
  signal(event: "approve" | "deny" | "unlock" | "lock" | "reset"): void {
    if (event === "unlock" || event === "lock") this.#isUnlocked = event === "unlock";
    else if (event === "deny") this.#enter(State.rejected);
    else if (event === "reset") this.#enter(State.idle);
    else if (this.#state === State.pending) this.#enter(State.approved);
  }

  exchange(apdu: Uint8Array): Uint8Array {
    const instruction = apdu[1]!;
    const data = apdu.subarray(5);
    if (instruction === Instruction.appInfo) return this.#appInfo();
    if (instruction < Instruction.start) return this.#keys(instruction, data);
    const fields = new Fields(data);
    const { command, states, run } =
      instruction >= Instruction.startSummary && instruction <= Instruction.finishSummary
        ? this.#summaryStep(instruction, fields)
        : instruction >= Instruction.startRing && instruction <= Instruction.ringResponse
          ? this.#ringStep(instruction, fields)
          : this.#transactionStep(instruction, fields);
    if (!equalBytes(command.data, data)) throw new Error(`malformed command 0x${instruction.toString(16)}`);
    this.#digest = nextDigest(this.#digest, command);
    if (this.#state === State.pending && instruction !== Instruction.start) return this.#report();
    if (states?.includes(this.#state) === false) return respond(StatusWord.unexpectedCommand);
    try {
      return run() ?? this.#report();
    } catch (error) {
      if (!(error instanceof TransactionError)) throw error;
      this.#enter(State.failed);
      return respond(error.area === "txSummary" ? StatusWord.invalidSummary : StatusWord.inputNotOwned);
    }
  }

  #appInfo(): Uint8Array {
    const lengths = Uint8Array.of(PROTOCOL_VERSION, APP_NAME.length, APP_VERSION.length, 3);
    const flags = Uint8Array.of(2, this.#isUnlocked ? 1 : 0, 1);
    return respond(StatusWord.ok, lengths, utf8(APP_NAME + APP_VERSION), flags);
  }

  #keys(instruction: number, data: Uint8Array): Uint8Array {
    if (!this.#isUnlocked) return respond(StatusWord.approvalPending);
    const fields = new Fields(data);
    const account = this.#account(fields.u32());
    if (instruction === Instruction.accountKeys) {
      const { viewPrivateKey, spendPublicKey } = account.viewAccountKey();
      return respond(StatusWord.ok, data, viewPrivateKey.toBytes(), spendPublicKey.encode());
    }
    const subaddress = fields.u64();
    if (instruction === Instruction.subaddressKeys) {
      const viewKey = account.subaddressViewPrivateKey(subaddress).toBytes();
      return respond(StatusWord.ok, data, viewKey, account.subaddress(subaddress).spendPublicKey);
    }
    const { txos } = syncTxos(account, {
      accountId: EMPTY,
      txos: [{ subaddress, txOutPublicKey: fields.bytes() }],
    });
    return respond(StatusWord.ok, data.subarray(0, 12), txos[0]!.keyImage);
  }

  #transactionStep(instruction: number, fields: Fields): Step {
    const states = [State.started];
    switch (instruction) {
      case Instruction.start: {
        const [rings] = fields.header();
        const accountIndex = fields.u32();
        const run = () => {
          this.#accountIndex = accountIndex;
          this.#digest = sha512_256(this.#random(32));
          return this.#enter(State.started);
        };
        return { command: commands.start(accountIndex, rings), run };
      }
      case Instruction.signMemo: {
        const memo = {
          memoType: fields.bytes(4).slice(0, 2),
          senderSubaddress: fields.u64(),
          txOutPublicKey: fields.bytes(),
          recipientViewPublicKey: fields.bytes(),
          memoData: fields.bytes(48),
        };
        const run = () => {
          const response = this.#report(deviceMemoMac(this.#account(), memo));
          this.#counter++;
          return response;
        };
        return { command: commands.signMemo(memo), states, run };
      }
      case Instruction.setMessage: {
        const message = fields.bytes(fields.header()[0]);
        return {
          command: commands.setMessage(message),
          states,
          run: () => this.#prompt(message, renderBlindReview(message)),
        };
      }
      case Instruction.complete:
        return { command: commands.complete(), run: () => this.#enter(State.complete) };
      default:
        return { command: commands.state(), run: () => undefined };
    }
  }

  #summaryStep(instruction: number, fields: Fields): Step {
    // The permitted states guarantee that a summary has been started.
    const summary = () => this.#summary!;
    switch (instruction) {
      case Instruction.startSummary: {
        const [digest, version, inputs, outputs] = [fields.bytes(), fields.u32(), fields.u32(), fields.u32()];
        const run = () => {
          const verifier = new TxSummaryVerifier({
            ...{ extendedMessageDigest: digest, blockVersion: blockVersion(version) },
            ...{ inputCount: inputs, outputCount: outputs, viewPrivateKey: this.#account().viewPrivateKey },
          });
          this.#summary = { verifier, inputs, outputs, items: [] };
          return this.#enter(State.summaryStarted);
        };
        return {
          command: commands.startSummary(digest, version, inputs, outputs),
          states: [State.started],
          run,
        };
      }
      case Instruction.summaryOutput: {
        const [flags, index] = fields.header();
        const masked = {
          maskedValue: fields.u64(),
          maskedTokenId: fields.bytes(8),
          commitment: fields.bytes(),
        };
        const output: TxOutSummary = {
          maskedAmount: flags & 1 ? { version: 2, ...masked } : undefined,
          ...{
            targetKey: fields.bytes(),
            publicKey: fields.bytes(),
            associatedToInputRules: (flags & 2) !== 0,
          },
        };
        const run = () => {
          summary().output = output;
          return this.#enter(State.summaryOutputs, this.#counter);
        };
        const states = [State.summaryStarted, State.summaryOutputs];
        return { command: commands.summaryOutput(index, output), states, run };
      }
      case Instruction.summaryUnblinding: {
        const [flags, index, fogId] = fields.header();
        const unmaskedAmount = fields.unmaskedAmount();
        const keys = { spendPublicKey: fields.bytes(), viewPublicKey: fields.bytes() };
        const txPrivateKey = fields.scalar();
        const fog = {
          fogReportUrl: FOG_URLS[fogId - 1] ?? "",
          fogAuthoritySig: fields.bytes(flags & 4 ? 64 : 0),
        };
        const unblinding = {
          unmaskedAmount,
          address: flags & 2 ? { ...keys, ...fog, fogReportId: "" } : undefined,
          txPrivateKey: flags & 1 ? txPrivateKey : undefined,
        };
        const run = () => {
          this.#addOutput(unblinding);
          return this.#count(summary().outputs, State.summaryInputs);
        };
        return {
          command: commands.summaryUnblinding(index, unblinding),
          states: [State.summaryOutputs],
          run,
        };
      }
      case Instruction.summaryInput: {
        const [flags, index] = fields.header();
        const [pseudoOutputCommitment, amount] = [fields.bytes(), fields.unmaskedAmount()];
        const input = { pseudoOutputCommitment, inputRulesDigest: fields.bytes(flags & 1 ? 32 : 0) };
        const run = () => {
          summary().verifier.addInput(input, amount);
          summary().items.push({ ...amount, kind: flags & 1 ? "offer" : "input" });
          return this.#count(summary().inputs, State.summaryLoaded);
        };
        return { command: commands.summaryInput(index, input, amount), states: [State.summaryInputs], run };
      }
      default: {
        const rest = { fee: fields.u64(), feeTokenId: fields.u64(), tombstoneBlock: fields.u64() };
        const run = () => {
          const { verifier, items } = summary();
          items.push({ kind: "fee", value: rest.fee, tokenId: rest.feeTokenId });
          return this.#prompt(verifier.finish(rest).signingDigest, renderReview(items));
        };
        return { command: commands.finishSummary(rest), states: [State.summaryLoaded], run };
      }
    }
  }

  #ringStep(instruction: number, fields: Fields): Step {
    // The permitted states guarantee that a ring has been started.
    const ring = () => this.#ring!;
    switch (instruction) {
      case Instruction.startRing: {
        const [size, realInputIndex] = fields.header();
        const [subaddress, amount] = [fields.u64(), { value: fields.u64(), tokenId: fields.u64() }];
        const run = () => {
          this.#ring = { size, realInputIndex, subaddress, amount, members: [] };
          return this.#enter(State.ringStarted);
        };
        const states = [State.approved, State.ringSigned];
        return { command: commands.startRing(size, realInputIndex, subaddress, amount), states, run };
      }
      case Instruction.ringBlindings: {
        const blindings = [fields.scalar(), fields.scalar()] as const;
        const run = () => {
          ring().blindings = blindings;
          return this.#enter(State.ringMembers);
        };
        return { command: commands.ringBlindings(...blindings), states: [State.ringStarted], run };
      }
      case Instruction.ringMember: {
        const [index] = fields.header();
        const member = { publicKey: fields.bytes(), targetKey: fields.bytes(), commitment: fields.bytes() };
        const run = () => {
          if (index !== (ring().realInputIndex + this.#counter) % ring().size)
            throw new Error("the ring members are out of order");
          ring().members[index] = member;
          return this.#count(ring().size, State.ringLoaded);
        };
        return { command: commands.ringMember(index, member), states: [State.ringMembers], run };
      }
      case Instruction.signRing:
        return { command: commands.signRing(), states: [State.ringLoaded], run: () => this.#sign(ring()) };
      case Instruction.ringKeyImage: {
        const run = () => respond(StatusWord.ok, ring().signature!.keyImage, ring().signature!.cZero);
        return { command: commands.ringKeyImage(), states: [State.ringSigned], run };
      }
      default: {
        const [index] = fields.header();
        const command = commands.ringResponse(index);
        const run = () => respond(StatusWord.ok, command.data, ring().signature!.responses[index]!);
        return { command, states: [State.ringSigned], run };
      }
    }
  }

  #sign(ring: Ring): undefined {
    const { members, realInputIndex, subaddress: index, amount } = ring;
    const [blinding, pseudoOutputBlinding] = ring.blindings!;
    const inputSecret = {
      onetimeKeyDeriveData: { kind: "subaddressIndex", index },
      amount,
      blinding,
    } as const;
    const signer = new LocalRingSigner(this.#account());
    const signable = { members, realInputIndex, inputSecret };
    ring.signature = signer.sign(this.#message, signable, pseudoOutputBlinding, this.#random);
    return this.#enter(State.ringSigned);
  }

  #account(index = this.#accountIndex): AccountKey {
    const account = this.#accounts.get(index) ?? AccountKey.fromMnemonic(this.#mnemonic, index);
    this.#accounts.set(index, account);
    return account;
  }

  /** Like the app, treats any output that matches the view key as the account's, and trusts its stated address. */
  #addOutput(data: TxOutSummaryUnblindingData): void {
    const { verifier, items, output } = this.#summary!;
    const { address, unmaskedAmount } = data;
    const account = this.#account();
    const match = matchViewKey(output!, account.viewPrivateKey);
    if (!match.matches || address === undefined) {
      verifier.addOutput(output!, data);
      items.push({ ...unmaskedAmount, address, kind: address ? "Send" : "Swap" });
      return;
    }
    // This project's verifier is stricter, and needs the real address.
    const spendKey = recoverSubaddressSpendKey(match.sharedSecret, Point.decode(output!.targetKey));
    const viewPublicKey = spendKey.multiply(account.viewPrivateKey).encode();
    verifier.addOutput(output!, {
      ...data,
      address: { ...address, spendPublicKey: spendKey.encode(), viewPublicKey },
    });
    const isChange = equalBytes(address.spendPublicKey, account.subaddress(CHANGE_SUBADDRESS).spendPublicKey);
    items.push({ ...match.amount, address, kind: isChange ? "change" : "Receive" });
  }

  #prompt(message: Uint8Array, review: readonly Page[]): undefined {
    this.review = review;
    this.#message = message;
    return this.#enter(State.pending);
  }

  /** Counts one more item, and enters `next` once there are `total`. */
  #count(total: number, next: number): undefined {
    return this.#counter + 1 === total ? this.#enter(next) : this.#enter(this.#state, this.#counter + 1);
  }

  #enter(state: number, counter = 0): undefined {
    this.#state = state;
    this.#counter = counter;
  }

  #report(extra: Uint8Array = EMPTY): Uint8Array {
    return respond(StatusWord.ok, Uint8Array.of(this.#state, this.#counter, 0), this.#digest, extra);
  }
}
