/** The scenarios. Each one combines a few faults, because the number of states is the product of all possibilities. */
import type { Request } from "./requests.ts";
import type { Command } from "./world.ts";

/** Something that can happen at any point of a scenario. */
export type Feature =
  /** A process loses its memory and its running call, and continues with the next call of its script. */
  | "crashes"
  /** A process starts to send a pending payment in the background. */
  | "resumption"
  /** A caller aborts a call between two steps of its submission. */
  | "aborts"
  /** The first device loses its store, once. */
  | "lostStore"
  /** The first device takes a backup, and later restores it. */
  | "backup"
  /** A sync misses the newest blocks. */
  | "lag"
  /** The wallets use Fog, and syncing does not find the other device's transactions. */
  | "fog"
  /** The oldest transaction reaches its tombstone block. */
  | "expiry"
  /** A rejected or prepared transaction is outdated, and is rebuilt while it can still land. */
  | "feeChanges"
  /** A payment has to wait for another payment's change. */
  | "waiting"
  | "failedBuilds"
  | "failedReads"
  | "failedWrites"
  /** Transactions spend the same coin while it looks unspent. Otherwise, only their output keys make them conflict. */
  | "sharedInputs"
  /** An unrelated payment spends a transaction's input. */
  | "spentInputs"
  /** A third party that has seen a transaction takes one of its output keys. */
  | "observer"
  /** A holder of the view key copies a transaction's lock. */
  | "viewKeyHolder";

export type NodeResponse =
  "accepted" | "unreached" | "lost" | "rejected" | "rejected for now" | "output exists";

export interface Scenario {
  readonly name: string;
  /** The script of each process, grouped by device. The processes of a device share its store. */
  readonly devices: readonly (readonly (readonly Command[])[])[];
  /** The number of transactions that all wallets together can build. */
  readonly transactions: number;
  /** The number of blocks that `spentInputs`, `observer` and `viewKeyHolder` can add together. Defaults to 1. */
  readonly conflicts?: number;
  readonly responses: readonly NodeResponse[];
  readonly features: readonly Feature[];
  /** Text that some step must log. It shows that the scenario reaches the states that it was written for. */
  readonly reaches: readonly string[];
}

const call = (method: Command["method"], request: Request = "order"): Command => ({ method, request });
const pay = call("pay");
const payOther = call("pay", "changed order");
const payTip = call("pay", "tip");
const payFirst = call("pay", "payout 1");
const paySecond = call("pay", "payout 2");
const prepare = call("prepare");
const submit = call("submit");
const discard = call("discard");
const exportTx = call("export");
const stop = call("stop");
const cancel = call("cancel");
const resumeCancel = call("resumeCancel");
const cancelKey = call("cancelKey");

/** The scenarios of the unit tier. */
export const SMALL_SCENARIOS: readonly Scenario[] = [
  {
    name: "lying-node",
    devices: [[[pay, pay]]],
    transactions: 2,
    responses: ["accepted", "unreached", "lost", "rejected"],
    features: ["feeChanges"],
    reaches: ["as refused", "as prepared", "transaction 1 lands"],
  },
  {
    name: "crashes",
    devices: [[[pay, pay]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: ["crashes", "resumption", "expiry"],
    reaches: ["crashes", "resumes", "void (expired)", "transaction 1 lands"],
  },
  {
    name: "two-processes",
    devices: [[[pay, discard], []]],
    transactions: 1,
    responses: ["accepted", "unreached", "rejected"],
    features: ["resumption"],
    reaches: [
      "pending (shared)",
      "void (discarded)",
      "as paid",
      "NodeUnavailable from pay with the outcome unpaid",
    ],
  },
  {
    name: "racing-calls",
    devices: [[[pay], [pay]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: [],
    reaches: ["pending (shared)", "transaction 1 lands"],
  },
  {
    name: "two-devices",
    devices: [[[pay]], [[pay]]],
    transactions: 2,
    responses: ["accepted"],
    features: ["lag", "fog", "expiry"],
    reaches: ["paid (found by its lock)", "has not synced"],
  },
  {
    name: "other-terms",
    devices: [[[pay, payOther]]],
    transactions: 2,
    responses: ["accepted", "rejected"],
    features: ["lostStore", "lag"],
    reaches: [
      "loses its store",
      "void (keyReused)",
      "IdempotencyKeyReused from pay with the outcome unknown",
    ],
  },
  {
    name: "racing-terms",
    devices: [[[pay], [payOther]]],
    transactions: 2,
    responses: ["accepted"],
    features: ["failedReads"],
    reaches: ["IdempotencyKeyReused from pay with the outcome unknown", "lands: the changed order"],
  },
  {
    name: "generated-key",
    devices: [[[payTip, payTip]]],
    transactions: 2,
    responses: ["accepted", "unreached", "rejected for now"],
    features: ["lostStore", "sharedInputs"],
    reaches: ["paid (found by its lock)", "transaction 1 lands"],
  },
  {
    name: "export",
    devices: [[[prepare, exportTx, discard], [submit]]],
    transactions: 1,
    responses: ["accepted", "unreached"],
    features: ["expiry"],
    reaches: ["as prepared, outcome unknown", "as abandoned", "void (expired)"],
  },
  {
    name: "backup",
    devices: [[[prepare, submit, discard]]],
    transactions: 1,
    responses: ["accepted", "unreached"],
    features: ["backup", "expiry"],
    reaches: ["restores its backup", "as abandoned"],
  },
  {
    name: "waiting",
    devices: [[[pay], [discard]]],
    transactions: 1,
    responses: ["accepted", "unreached"],
    features: ["waiting", "aborts", "crashes", "failedBuilds"],
    reaches: ["void (interrupted)", "void (discarded)", "lease has expired", "as paid"],
  },
  {
    name: "taken-over-wait",
    devices: [[[pay], [pay]]],
    transactions: 1,
    responses: ["accepted", "unreached"],
    features: ["waiting"],
    reaches: ["OutcomeUnknown from pay", "pending (shared)"],
  },
  {
    name: "cancel",
    devices: [[[pay, cancel, pay]]],
    transactions: 3,
    responses: ["accepted"],
    features: ["lostStore"],
    reaches: [
      "void (cancelled)",
      "as abandoned",
      "the cancellation as void (keyReused)",
      "OutcomeUnknown from pay",
    ],
  },
  {
    name: "resumed-cancel",
    devices: [[[prepare, stop, pay], [resumeCancel]]],
    transactions: 3,
    responses: ["accepted"],
    features: [],
    reaches: ["resumes a cancellation", "void (cancelled)", "the cancellation as void (keyReused)"],
  },
  {
    name: "stop",
    devices: [[[pay, pay], [stop]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: ["expiry"],
    reaches: [
      "stops a payment that is not stored",
      "stops a payment that is prepared",
      "finds the stop before it proposes",
      "OutcomeUnknown from pay",
      "transaction 1 lands",
    ],
  },
  {
    name: "stop-and-restart",
    devices: [[[pay, submit], [stop]]],
    transactions: 1,
    responses: ["accepted", "rejected"],
    features: ["crashes", "resumption", "waiting"],
    reaches: [
      "stops a payment that is waiting",
      "stops a payment that is refused",
      "OutcomeUnknown from submit",
    ],
  },
  {
    name: "bar",
    devices: [[[cancelKey, pay, cancelKey]], [[pay]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: [],
    reaches: [
      "bars a payment that is not stored",
      "finds the key cancelled",
      "finds the key paid",
      "UnknownPayment from pay",
    ],
  },
  {
    name: "third-party",
    devices: [[[pay, pay]]],
    transactions: 3,
    responses: ["accepted"],
    features: ["observer", "viewKeyHolder", "expiry", "lostStore"],
    reaches: ["lands: the order, with lock 1", "paid (found by its lock)"],
  },
  {
    name: "series",
    devices: [[[payFirst]], [[paySecond]]],
    transactions: 3,
    responses: ["accepted"],
    features: [],
    reaches: ["takes position 1", "transaction 2 lands"],
  },
  {
    name: "series-over-fog",
    devices: [[[payFirst]], [[paySecond]]],
    transactions: 2,
    responses: ["accepted"],
    features: ["fog", "observer"],
    reaches: ["IdempotencyKeyContested from pay", "takes position 1"],
  },
];

/** The scenarios that are too large for `npm test`. The weekly tier explores all of them. */
export const LARGE_SCENARIOS: readonly Scenario[] = [
  {
    name: "every-fault",
    devices: [[[pay, pay]]],
    transactions: 2,
    responses: ["accepted", "unreached", "lost", "rejected"],
    features: [
      "crashes",
      "resumption",
      "aborts",
      "expiry",
      "feeChanges",
      "failedBuilds",
      "failedReads",
      "failedWrites",
    ],
    reaches: ["fails to stop", "aborts its call"],
  },
  {
    name: "racing-rebuilds",
    devices: [[[pay], [pay]]],
    transactions: 2,
    responses: ["accepted", "rejected"],
    features: ["feeChanges"],
    reaches: ["as refused", "pending (shared)", "transaction 1 lands"],
  },
  {
    name: "racing-for-inputs",
    devices: [[[pay], [pay]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: ["spentInputs"],
    reaches: ["void (inputSpent)", "transaction 1 lands"],
  },
  {
    name: "racing-submissions",
    devices: [[[prepare, submit, discard], [submit]]],
    transactions: 1,
    responses: ["accepted", "unreached", "rejected"],
    features: ["crashes", "failedWrites"],
    reaches: ["void (discarded)", "pending (shared)", "fails to stop"],
  },
  {
    name: "restored-backup",
    devices: [[[prepare, pay, discard, pay]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: ["backup", "expiry", "feeChanges"],
    reaches: ["restores its backup", "as abandoned", "paid (found by its lock)"],
  },
  {
    name: "racing-waits",
    devices: [[[pay, discard], [pay]]],
    transactions: 2,
    responses: ["accepted", "unreached"],
    features: ["waiting", "aborts"],
    reaches: ["void (interrupted)", "void (discarded)", "UnknownPayment from pay"],
  },
  {
    name: "cancel-on-two-devices",
    devices: [[[pay, cancel]], [[pay]]],
    transactions: 3,
    responses: ["accepted"],
    features: ["lag"],
    reaches: ["void (cancelled)", "the cancellation as void (keyReused)", "paid (found by its lock)"],
  },
  {
    name: "cancel-in-another-process",
    devices: [[[pay, pay], [cancel]]],
    transactions: 3,
    responses: ["accepted", "unreached"],
    features: ["expiry"],
    reaches: ["void (cancelled)", "as abandoned"],
  },
  {
    name: "cancel-with-third-party",
    devices: [[[pay, cancel, pay]]],
    transactions: 4,
    responses: ["accepted"],
    features: ["observer", "viewKeyHolder", "lostStore"],
    reaches: ["lands: the cancellation, with lock 1"],
  },
  {
    name: "third-party-over-fog",
    devices: [[[pay]], [[pay]]],
    transactions: 3,
    responses: ["accepted"],
    features: ["fog", "observer", "viewKeyHolder", "expiry", "sharedInputs"],
    reaches: ["as undecided", "lands: the order, with lock 1"],
  },
  {
    name: "taken-generations",
    devices: [[[payTip, payTip]]],
    transactions: 3,
    conflicts: 2,
    responses: ["accepted", "output exists"],
    features: ["observer", "lostStore", "lag"],
    reaches: ["lands: the tip, with lock 2"],
  },
  {
    name: "long-series",
    devices: [[[payFirst, paySecond]], [[paySecond]]],
    transactions: 3,
    responses: ["accepted"],
    features: ["lag"],
    reaches: ["takes position 1", "transaction 2 lands", "found by its lock"],
  },
];
