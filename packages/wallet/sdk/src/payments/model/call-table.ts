/** Declares the arguments of every call that spends, reserves or cancels, and of the calls that preview one. */
import { describeNonRecord } from "../../known-fields.ts";
import {
  ADDRESS,
  AMOUNT,
  type ArgumentType,
  BIGINT,
  BYTES,
  CALLBACK,
  FLAG,
  GIFT,
  HISTORY_ENTRY,
  KEY,
  MERGE_STEP,
  NUMBER,
  OFFER,
  PAYMENT,
  QUOTE,
  RECIPIENT,
  SHORTFALL,
  SIGNAL,
  TEXT,
  TOKEN_ID,
} from "./argument-types.ts";

/** A call's parameters in order. Only `options` may be omitted, unless it has a required field. */
type Call = Readonly<Record<string, ArgumentType>>;

/** Returns the type of an object with these fields. */
function record(fields: Call, rules: Omit<ArgumentType, "expected" | "fields"> = {}): ArgumentType {
  return {
    expected: `an object such as { ${Object.keys(fields).slice(0, 2).join(", ")} }`,
    fields,
    ...rules,
  };
}

const WAITING = { signal: SIGNAL, pollInterval: NUMBER, resubmitInterval: NUMBER, onRetry: CALLBACK };
const SENDING = { maxFee: AMOUNT, ...WAITING };

const MEMOS: ArgumentType = {
  expected: '"history", "none" or an object; payments cannot carry text',
  accepts: (value) => value === "history" || value === "none",
  fields: { sender: BIGINT, paymentIntentId: BIGINT, redemption: BYTES },
  exclusive: "redemption",
};

const INPUTS: ArgumentType = {
  expected: "a list of public keys, each a Uint8Array",
  accepts: (value) => Array.isArray(value) && value.every(ArrayBuffer.isView),
};

const PAY_FIELDS = {
  idempotencyKey: KEY,
  maxFee: AMOUNT,
  fee: AMOUNT,
  memos: MEMOS,
  from: BIGINT,
  changeTo: BIGINT,
  inputs: INPUTS,
  maxInputValue: AMOUNT,
  tombstoneBlock: BIGINT,
  authorize: CALLBACK,
  ...WAITING,
};

/** The fields of `CallerOptions`. */
const CALLER = ["keyless", "acknowledgesLater"];

const PAY_RULES = {
  internal: ["series", "savesCall", "discardsAtStart", ...CALLER],
  results: [QUOTE],
};

const WITH_AMOUNT = [QUOTE, PAYMENT, HISTORY_ENTRY, MERGE_STEP];

const payee = record(
  { to: RECIPIENT, amount: AMOUNT, tokenId: TOKEN_ID, paymentRequestId: BIGINT },
  { required: ["to"], results: WITH_AMOUNT, mayBeList: true },
);

const payment: ArgumentType = {
  ...TEXT,
  expected: "a payment or its idempotency key",
  fields: { id: KEY },
  required: ["id"],
  results: [PAYMENT],
};

const gift: ArgumentType = {
  ...TEXT,
  expected: "a gift or its code",
  fields: { code: TEXT },
  required: ["code"],
  results: [GIFT],
};

const offer: ArgumentType = {
  ...BYTES,
  expected: "an offer or its bytes",
  fields: { bytes: BYTES },
  required: ["bytes"],
  results: [OFFER],
};

const TRANSACTION: ArgumentType = {
  expected: "a signed transaction",
  accepts: (value) => describeNonRecord(value) === undefined,
};

const TIME: ArgumentType = {
  expected: "a Date or Unix milliseconds",
  accepts: (value) => value instanceof Date || typeof value === "number",
};

const PAY: Call = { payee, options: record(PAY_FIELDS, PAY_RULES) };

const CHAT_FIELDS = { to: TEXT, amount: AMOUNT, note: TEXT };

export const HOOK_OPTIONS = record({ idempotencyKey: KEY });

export const CALLS = {
  pay: PAY,
  quote: PAY,
  checkPayment: { payee, options: record(PAY_FIELDS, { ...PAY_RULES, required: ["idempotencyKey"] }) },
  prepare: PAY,
  prepareUnsigned: { payee, options: record({ ...PAY_FIELDS, tombstoneDistance: BIGINT }, PAY_RULES) },
  sweep: {
    to: RECIPIENT,
    options: record(
      {
        idempotencyKey: KEY,
        reserve: AMOUNT,
        tokenId: TOKEN_ID,
        memos: MEMOS,
        paymentRequestId: BIGINT,
        approve: CALLBACK,
        ...SENDING,
      },
      { internal: ["maxAmount", "check", "series", "tombstoneBlock", "discardsAtStart", ...CALLER] },
    ),
  },
  merge: {
    // A merge needs no key, so only a goal can have the one that a shortfall reports.
    goal: record(
      { amount: AMOUNT, tokenId: TOKEN_ID, outputs: NUMBER },
      { required: ["amount"], results: [...WITH_AMOUNT, SHORTFALL] },
    ),
    options: record(SENDING),
  },
  submit: {
    payment,
    options: record({ attempt: TEXT, ...SENDING }, { internal: ["discardsAtStart", "acknowledgesLater"] }),
  },
  cancel: {
    payment,
    options: record(
      { ...SENDING, authorize: CALLBACK },
      { internal: ["untilAccepted", "savesCall", "resumesCall", "stopsOnly"] },
    ),
  },
  discard: { payment },
  adopt: {
    id: KEY,
    tx: TRANSACTION,
    options: record({ isSent: FLAG }, { required: ["isSent"], internal: ["isPrivate"] }),
  },
  "gifts.create": {
    amount: AMOUNT,
    options: record(
      { idempotencyKey: KEY, note: TEXT, tokenId: TOKEN_ID, ...SENDING },
      { internal: ["discardsAtStart", ...CALLER] },
    ),
  },
  "gifts.claim": { code: TEXT, options: record({ note: TEXT, subaddress: BIGINT, ...SENDING }) },
  "gifts.cancel": { gift, options: record(SENDING) },
  "swaps.offer": {
    offerAmount: AMOUNT,
    requestAmount: AMOUNT,
    options: record({
      partial: record({ minFill: AMOUNT }, { required: ["minFill"] }),
      payTo: ADDRESS,
      tombstoneDistance: BIGINT,
    }),
  },
  "swaps.reserve": { offer },
  "swaps.accept": { offer, options: record({ fill: AMOUNT, ...SENDING }) },
  "swaps.cancel": { offer, options: record(SENDING) },
  "conversation.review": {
    payment: record({ ...CHAT_FIELDS, idempotencyKey: KEY }, { required: ["to", "amount"] }),
  },
  "conversation.request": {
    request: record({ ...CHAT_FIELDS, expiresAt: TIME }, { required: ["to", "amount"] }),
  },
} satisfies Record<string, Call>;

export type CallName = keyof typeof CALLS;
