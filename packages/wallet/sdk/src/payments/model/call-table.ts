/** Declares the arguments of every call that spends, reserves or cancels, and of the calls that preview one. */

/** The type of a field's value. */
export type ValueKind =
  | "address"
  | "amount"
  | "callback"
  | "flag"
  | "index"
  | "inputs"
  | "key"
  | "memos"
  | "number"
  | "partial"
  | "signal"
  | "text"
  | "token";

export interface Field {
  readonly kind: ValueKind;
  /** Whether ignoring the field could move funds wrongly, so that a call that does not have it must reject it. */
  readonly restricts?: true;
  /** Other names with the same meaning, which include those of other payment SDKs. */
  readonly synonyms?: string;
}

const restricting = (kind: ValueKind, synonyms: string): Field => ({ kind, restricts: true, synonyms });

export const FIELDS = {
  to: restricting("address", "recipient destination address payee toAddress recipientAddress"),
  amount: restricting("amount", "value maxAmount amountLimit limit"),
  tokenId: restricting("token", "token currency asset symbol"),
  paymentRequestId: { kind: "index", synonyms: "paymentRequest" },
  idempotencyKey: restricting(
    "key",
    "key nonce paymentId paymentKey requestKey retryKey uniqueKey dedupKey dedupeKey deduplicationId clientToken",
  ),
  fee: restricting("amount", "feeAmount feeValue feeRate networkFee gasPrice"),
  maxFee: restricting("amount", "gas gasLimit"),
  from: restricting(
    "index",
    "form source sender subaddress subaddressIndex fromSubaddress fromAddress fromIndex " +
      "spendSubaddress sourceSubaddress",
  ),
  changeTo: restricting("index", "change changeAddress changeSubaddress changeIndex"),
  inputs: restricting("inputs", "utxos txos txoIds inputKeys"),
  maxInputValue: restricting("amount", "maxInput maxSpendableValue"),
  tombstoneBlock: restricting("index", "tombstone tombstoneDistance expiry expiresAt expiresIn validUntil"),
  tombstoneDistance: restricting("index", "tombstone tombstoneBlock expiry expiresAt expiresIn validUntil"),
  authorize: restricting("callback", "approve confirm"),
  approve: restricting("callback", "authorize confirm"),
  reserve: restricting(
    "amount",
    "keep keepAmount leave buffer float cushion retain remain remaining minBalance minimumBalance reserveValue",
  ),
  fill: restricting("amount", "amount value fillAmount partial partialFill"),
  partial: restricting("partial", "minFill"),
  payTo: restricting("address", "to recipient destination address"),
  subaddress: restricting("index", "to changeTo subaddressIndex toSubaddress"),
  // No call has this option, because a wallet has one account.
  account: restricting("index", "accountIndex wallet"),
  memos: { kind: "memos" },
  note: { kind: "text" },
  outputs: { kind: "number" },
  attempt: { kind: "text", synonyms: "attemptId" },
  isSent: { kind: "flag", synonyms: "sent wasSent submitted" },
  signal: { kind: "signal", synonyms: "abortSignal" },
  pollInterval: { kind: "number" },
  resubmitInterval: { kind: "number" },
  onRetry: { kind: "callback" },
} as const satisfies Record<string, Field>;

export type FieldName = keyof typeof FIELDS;

export interface Call {
  /** The names of the parameters. The options are the one that is named `options`. */
  readonly parameters: readonly string[];
  /** The fields of the first argument, if it is an object that describes the payment. */
  readonly fields?: readonly FieldName[];
  /** The field that the first argument stands for. */
  readonly first?: FieldName;
  readonly options?: readonly FieldName[];
  /** The options that only this repository's packages pass. They are valid, but a row may have columns with their names. */
  readonly internal?: readonly string[];
  /** The restricting fields of other calls that this call can ignore safely. */
  readonly harmless?: readonly FieldName[];
  /** The options that the call rejects whatever their value is. */
  readonly rejected?: readonly FieldName[];
  /** What to do about a restriction that the call cannot apply. Defaults to removing it. */
  readonly advice?: string;
  /** Whether the call sends nothing, so that it satisfies a request for a dry run. */
  readonly isPreview?: true;
  /** Whether the call spends everything by default, so that any unknown amount could be meant as a limit. */
  readonly spendsAll?: true;
}

const WAITING = ["signal", "pollInterval", "resubmitInterval", "onRetry"] as const;

export const PAY_OPTIONS = [
  "idempotencyKey",
  "fee",
  "maxFee",
  "memos",
  "from",
  "changeTo",
  "inputs",
  "maxInputValue",
  "tombstoneBlock",
  "authorize",
  ...WAITING,
] as const;

const PAYEE_FIELDS = ["to", "amount", "tokenId", "paymentRequestId"] as const;

const PAY: Call = {
  parameters: ["payee", "options"],
  fields: PAYEE_FIELDS,
  options: PAY_OPTIONS,
  internal: ["series", "savesCall", "discardsAtStart"],
};

const PREVIEW: Call = { ...PAY, harmless: ["tombstoneDistance"], isPreview: true };

/** A call whose id is derived from the output that it spends, so that it needs no idempotency key. */
const spendingOutput = (parameter: string, ...options: FieldName[]): Call => ({
  parameters: [parameter, "options"],
  options: [...options, "maxFee", ...WAITING],
  harmless: ["idempotencyKey"],
});

export const CALLS = {
  pay: PAY,
  quote: PREVIEW,
  checkPayment: PREVIEW,
  prepare: { ...PAY, isPreview: true },
  prepareUnsigned: { ...PAY, options: [...PAY_OPTIONS, "tombstoneDistance"], isPreview: true },
  sweep: {
    parameters: ["to", "options"],
    first: "to",
    options: [
      "idempotencyKey",
      "maxFee",
      "memos",
      "paymentRequestId",
      "tokenId",
      "reserve",
      "approve",
      ...WAITING,
    ],
    internal: ["maxAmount", "check", "series", "tombstoneBlock", "discardsAtStart"],
    rejected: ["amount", "from", "inputs", "maxInputValue", "changeTo", "fee", "authorize"],
    advice: "a sweep spends from the whole account at the network's fee, so use `pay` instead",
    spendsAll: true,
  },
  merge: {
    parameters: ["goal", "options"],
    fields: ["amount", "tokenId", "outputs"],
    options: ["maxFee", ...WAITING],
    harmless: ["idempotencyKey", "to"],
  },
  submit: {
    parameters: ["payment", "options"],
    first: "idempotencyKey",
    options: ["attempt", "maxFee", ...WAITING],
    internal: ["discardsAtStart"],
    advice: "pass it to `prepare` instead",
  },
  cancel: {
    parameters: ["payment", "options"],
    first: "idempotencyKey",
    options: ["maxFee", "authorize", ...WAITING],
    internal: ["untilAccepted", "savesCall", "resumesCall"],
  },
  discard: { parameters: ["payment"], first: "idempotencyKey" },
  adopt: {
    parameters: ["id", "tx", "options"],
    first: "idempotencyKey",
    options: ["isSent"],
    internal: ["isPrivate"],
    isPreview: true,
  },
  "gifts.create": {
    parameters: ["amount", "options"],
    first: "amount",
    options: ["tokenId", "note", "idempotencyKey", "maxFee", ...WAITING],
    internal: ["discardsAtStart"],
  },
  "gifts.claim": spendingOutput("code", "note", "subaddress"),
  "gifts.cancel": spendingOutput("gift"),
  "swaps.offer": {
    parameters: ["offerAmount", "requestAmount", "options"],
    first: "amount",
    options: ["partial", "payTo", "tombstoneDistance"],
    // The taker pays the fee.
    harmless: ["maxFee"],
  },
  "swaps.reserve": { parameters: ["offer"] },
  "swaps.accept": spendingOutput("offer", "fill"),
  "swaps.cancel": spendingOutput("offer"),
  "conversation.review": {
    parameters: ["payment"],
    fields: ["to", "amount", "note", "idempotencyKey"],
    advice: "a chat pays with the reviewed fee, from the default address, in the amount's token",
  },
  "conversation.request": {
    parameters: ["request"],
    fields: ["to", "amount", "note"],
    harmless: ["idempotencyKey"],
  },
} as const satisfies Record<string, Call>;

export type CallName = keyof typeof CALLS;
