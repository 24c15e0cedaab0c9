import type { Mutation } from "../mutations/apply-mutation.ts";
import type { Property } from "./oracle/history.ts";
import type { Feature } from "./plan.ts";

interface WalletMutation extends Mutation<Property> {
  /** The features that a run needs to reveal the bug. The search skips seeds that lack one. */
  readonly features?: readonly Feature[];
}

const SDK = "packages/wallet/sdk/src";
const FOG = "packages/protocol/fog/src";
const ATTEMPT_LOCATED = "const blockIndex = spentIn ?? createdIn;";
const NO_REPEAT_GUARD = {
  file: `${SDK}/payments/calls/repeat-guard.ts`,
  find: "await task(protect)",
  replace: "await task(() => ({}))",
};
const IS_SWAP = "prefixOf(built).inputs.some(({ inputRules }) => inputRules !== undefined)";

/**
 * Mutations that reintroduce known bugs. The first eleven bugs are from release 0.2, and the others were found later.
 */
export const MUTATIONS: readonly WalletMutation[] = [
  {
    // The lock is derived from the change subaddress, so changing that subaddress lets the same key pay again.
    name: "key-paid-twice",
    violates: "paidTwice",
    edits: [
      {
        file: `${SDK}/payments/model/lock.ts`,
        find: "this.#id = id;",
        replace: 'this.#id = id + (terms.changeSubaddress ?? "");',
      },
    ],
  },
  {
    // A transaction is treated as landed if one of its output keys is in the ledger, even if a different payment from
    // the same account created that output.
    name: "paid-but-not-paid",
    violates: "falsePaid",
    edits: [
      {
        file: `${SDK}/payments/evidence/attempt-evidence.ts`,
        find: ATTEMPT_LOCATED,
        replace: `if (createdIn !== undefined && owned.maySpendIn(createdIn)) return createdIn; ${ATTEMPT_LOCATED}`,
      },
    ],
  },
  {
    // A call joins a running submission that has the same idempotency key, without checking that the terms match.
    name: "same-key-at-once",
    violates: "keyReuseAccepted",
    edits: [
      {
        file: `${SDK}/payments/submit/tracker.ts`,
        find: "const earlier = this.#listSending(id);",
        replace: "const earlier = [];",
      },
      {
        file: `${SDK}/payments/submit/result.ts`,
        find: "if (terms !== undefined) requireSameTerms(record, terms);",
        replace: "",
      },
    ],
  },
  {
    // A lock that a third party created is accepted as proof of payment.
    name: "view-key-forges-paid",
    violates: "falsePaid",
    edits: [
      {
        file: `${SDK}/payments/evidence/key-evidence.ts`,
        find: "await this.#paidLegs(occupant)",
        replace:
          "(await this.#paidLegs(occupant)) ?? (this.#ledger.owned.maySpendIn(blockIndex) ? undefined : [])",
      },
    ],
  },
  {
    // A swap counts as landed if the account already owns an output that the offer requires.
    name: "swap-paid-but-not-made",
    violates: "falsePaid",
    features: ["swaps"],
    edits: [
      {
        file: `${SDK}/payments/evidence/attempt-evidence.ts`,
        find: ATTEMPT_LOCATED,
        replace: `if (createdIn !== undefined && spentIn === undefined && ${IS_SWAP}) return createdIn; ${ATTEMPT_LOCATED}`,
      },
    ],
  },
  {
    // Every payment uses its change output, which carries the destination memo, as its lock.
    name: "memo-keystream",
    violates: "keystreamReuse",
    edits: [
      {
        file: `${SDK}/payments/plan/build.ts`,
        find: "const room =",
        replace: 'const room = terms.purpose === "pay" ? 0 :',
      },
    ],
  },
  {
    // The signer assumes that the account owns every output that its view key can open.
    name: "signer-summary",
    violates: "wrongSummary",
    features: ["offline"],
    edits: [
      {
        file: "packages/protocol/transaction/src/builder/output-verifier.ts",
        find: "this.#subaddresses?.find(opened.spendKey)",
        replace: "0n",
      },
    ],
  },
  {
    // If all of one process's transactions have failed, that process voids the whole payment record, including the
    // transactions that another process has added.
    name: "void-with-two-processes",
    violates: "falseVoid",
    features: ["secondProcess"],
    edits: [
      {
        file: `${SDK}/payments/evidence/settler.ts`,
        find: "const changes = transition(record, event) !== record;",
        replace: `const changes = transition(record, event) !== record;
          if (transition(record, event).state.kind === "void") event.verdict = { ...verdict, failures: { get: () => "expired" } };`,
      },
    ],
  },
  {
    // The wallet never switches to a new lock after a third party has occupied the current one.
    name: "occupied-lock-key",
    violates: "blocked",
    features: ["observer"],
    edits: [
      {
        file: `${SDK}/payments/evidence/key-evidence.ts`,
        find: "else if (key === undefined) skipped.push(",
        replace:
          "else if (key === undefined && this.#ledger.owned.blockOf(publicKey) !== undefined) skipped.push(",
      },
    ],
  },
  {
    name: "empty-key",
    violates: "emptyKeyAccepted",
    features: ["emptyKey"],
    edits: [{ file: `${SDK}/payments/model/arguments.ts`, find: 'key !== "" && ', replace: "" }],
  },
  {
    // A Fog wallet claims to see all of the account's funds.
    name: "confident-zero",
    violates: "hiddenFunds",
    features: ["nonFogFunds"],
    edits: [
      {
        file: `${SDK}/sync/fog/fog-outputs.ts`,
        find: '{ kind: "fogOnly" }',
        replace: '{ kind: "allBlocks" }',
      },
    ],
  },
  {
    // Redirected change keeps the Fog hint of ordinary change, which breaks the account on Android.
    name: "redirected-hint",
    violates: "wrongHint",
    features: ["payOptions", "randomKeys"],
    edits: [
      {
        file: `${SDK}/payments/plan/build.ts`,
        find: "const finalOwner = requested.",
        replace: "const finalOwner = own.",
      },
    ],
  },
  {
    // A view-only Fog wallet accepts key images from its signer without checking whether they are spent.
    name: "verified-but-spent",
    violates: "wrongBalance",
    edits: [
      {
        file: `${SDK}/sync/account-sync.ts`,
        find: "return source.verify(txos, signal);",
        replace: "return source.outputs.verify(txos);",
      },
    ],
  },
  {
    // The wallet does not look for occupied output keys if a transaction expires after fewer than three proposals.
    name: "expires-before-probe",
    violates: "blocked",
    features: ["observer"],
    edits: [{ file: `${SDK}/payments/evidence/settler.ts`, find: "probes || hasExpired", replace: "probes" }],
  },
  {
    // A Fog wallet mistakes a genuine lock for a forgery, because it cannot see the non-Fog funds that the payment
    // spent.
    name: "non-fog-input",
    violates: "paidTwice",
    features: ["nonFogFunds"],
    edits: [
      {
        file: `${SDK}/payments/evidence/key-evidence.ts`,
        find: "isVisible && coversAllBlocksThrough(this.#ledger.owned.coverage, blockIndex)",
        replace: "isVisible",
      },
    ],
  },
  {
    // A wallet that scans the ledger does not recognize a gift's hashed key.
    name: "lost-gift",
    violates: "wrongBalance",
    features: ["gifts"],
    edits: [
      {
        file: `${SDK}/account/state/wallet-state.ts`,
        find: "findGiftKey(this.#account, txOut) && GIFT_CODE_SUBADDRESS",
        replace: "undefined",
      },
    ],
  },
  {
    // A gift claim counts as landed if a third party pays for copies of its outputs.
    name: "copied-claim",
    violates: "falsePaid",
    features: ["gifts", "viewKeyHolder"],
    edits: [
      {
        file: `${SDK}/payments/evidence/attempt-evidence.ts`,
        find: "spends.every((spend) => spend === blockIndex)",
        replace: "spends.every((spend, i) => spend === blockIndex || owned.find(keyImages[i]) === undefined)",
      },
    ],
  },
  {
    // Every payment has a separate lock output, as in release 0.3.
    name: "third-output",
    violates: "extraOutput",
    edits: [
      {
        file: `${SDK}/payments/plan/lock-layout.ts`,
        find: "isRandomKey(lockNameOf(intent))",
        replace: "false",
      },
    ],
  },
  {
    // A call without a key is not checked against the store's earlier payments.
    name: "keyless-retry-pays-again",
    violates: "paidTwice",
    features: ["keylessApp"],
    edits: [NO_REPEAT_GUARD],
  },
  {
    // Running and successful calls are not repeats, although the app may have given up on them.
    name: "abandoned-call-pays-again",
    violates: "paidTwice",
    features: ["keylessApp"],
    edits: [
      {
        file: NO_REPEAT_GUARD.file,
        find: "if (!isWanted && !isOtherOrder) stopping.push(repeat);",
        replace: `if (!isWanted && repeat.blockIndex === undefined && !this.#parts.tracker.isBusy(repeat.id))
          stopping.push(repeat);`,
      },
    ],
  },
  {
    // The repeat guard is removed too, because it would reject the retry.
    name: "retry-after-rejection",
    violates: "paidTwice",
    features: ["keyless"],
    edits: [
      NO_REPEAT_GUARD,
      {
        file: `${SDK}/payments/submit/reducer.ts`,
        find: "intent?.hasGeneratedId === true && rejection !== undefined",
        replace: "false",
      },
    ],
  },
  {
    // An entry is attributed to the first payment in its block that has the same amount.
    name: "history-joins-by-amount",
    violates: "wrongEntry",
    features: ["equalAmounts"],
    edits: [
      {
        file: `${SDK}/history/block-entries.ts`,
        find: "entries.push(explanation.entry);",
        replace: `{ const { entry } = explanation;
          const match = candidates.find(({ record }) => record.state.kind === "paid" && record.terms.amount === entry.amount.value);
          entries.push({ ...entry, paymentId: entry.paymentId && (match?.record.id ?? entry.paymentId) }); }`,
      },
    ],
  },
  {
    // A payment that lost its input claims the other device's spend of that input.
    name: "failed-payment-hides-spend",
    violates: "wrongEntry",
    edits: [
      {
        file: `${SDK}/history/payment-entries.ts`,
        find: 'const isPaid = state.kind === "paid"',
        replace: 'const isPaid = state.kind === "void" || state.kind === "paid"',
      },
    ],
  },
  {
    // A key image resolves to a failed payment, although a later payment spent it.
    name: "lookup-prefers-failed",
    violates: "wrongLookup",
    edits: [
      {
        file: `${SDK}/payments/journal/payment-keys-index.ts`,
        find: "rankMatch(a) - rankMatch(b)",
        replace: "rankMatch(b) - rankMatch(a)",
      },
    ],
  },
  {
    // The newest attempt is sent instead of the one that the caller specified.
    name: "submit-ignores-attempt",
    violates: "wrongAttempt",
    features: ["exactAttempt"],
    edits: [
      {
        file: `${SDK}/payments/pipeline.ts`,
        find: "const { attempt: attemptId, discardsAtStart } = waiting;",
        replace: "const { discardsAtStart } = waiting, attemptId = undefined;",
      },
    ],
  },
  {
    // A payment that waits for change does not notice that it was discarded.
    name: "discarded-waiting-is-sent",
    violates: "falseVoid",
    features: ["waiting"],
    edits: [
      {
        file: `${SDK}/payments/journal/state.ts`,
        find: 'return state.kind === "waiting" && state.ticket === ticket;',
        replace: 'return state.kind === "void" || (state.kind === "waiting" && state.ticket === ticket);',
      },
      {
        file: `${SDK}/payments/journal/state.ts`,
        find: "return discards > (call.discardsAtStart ?? discards);",
        replace: "return false;",
      },
    ],
  },
  {
    // A Fog wallet skips a position of the series whose payment it cannot see.
    name: "series-skips-hidden",
    violates: "brokenSeries",
    features: ["series", "nonFogFunds"],
    edits: [
      {
        file: `${SDK}/payments/evidence/series.ts`,
        find: "throw seriesUnscanned(blockIndex);",
        replace: "continue;",
      },
    ],
  },
  {
    // The wallet moves to the next position of the series before its transaction has landed.
    name: "series-advances-early",
    violates: "brokenSeries",
    features: ["series"],
    edits: [
      {
        file: `${SDK}/payments/evidence/series.ts`,
        find: "this.#positions.set(name, position);",
        replace: "this.#positions.set(name, position + 1);",
      },
    ],
  },
  {
    // A payment that lost its position is rebuilt without the caller's approval.
    name: "series-authorizes-once",
    violates: "brokenSeries",
    features: ["series"],
    edits: [
      {
        file: `${SDK}/payments/plan/drafter.ts`,
        find: "intent.authorize?.(payment, outputs)",
        replace: "record.hasCollided || intent.authorize?.(payment, outputs)",
      },
    ],
  },
  {
    // A cancellation takes a lock of its own instead of the payment's.
    name: "cancellation-misses-lock",
    violates: "falseVoid",
    features: ["cancels"],
    edits: [
      { file: `${SDK}/payments/model/terms.ts`, find: "return cancels ?? id;", replace: "return id;" },
      {
        file: `${SDK}/payments/cancel.ts`,
        find: "blockIndexOf(await pipeline.waitForEnd(intent.id, waiting));",
        replace: `blockIndexOf(await pipeline.waitForEnd(intent.id, waiting));
          const verdict = { key: "cancelled", failures: { get: () => "outputTaken" } };
          return await pipeline.journal.apply(record.id, { type: "observed", terms: record.terms, verdict });`,
      },
    ],
  },
  {
    // A payment that a node rejected is reported as unpaid, although the node may have forwarded it.
    name: "rejected-is-unpaid",
    violates: "paidTwice",
    features: ["keyless"],
    edits: [
      {
        file: `${SDK}/payments/journal/state.ts`,
        find: "  switch (state.kind) {",
        replace: 'if (state.kind === "refused") return "unpaid"; switch (state.kind) {',
      },
    ],
  },
  {
    // A payment fails if a concurrent one has spent the inputs of its merge.
    name: "merge-not-replanned",
    violates: "blocked",
    features: ["concurrentMerges"],
    edits: [
      {
        file: `${SDK}/payments/merge-and-pay.ts`,
        find: "isOvertaken : hasLostInputs(error)",
        replace: "isOvertaken : false",
      },
    ],
  },
  {
    // A payment spends the output that was merged for another one, which has no approved merge left.
    name: "merged-output-taken",
    violates: "blocked",
    features: ["concurrentMerges"],
    edits: [
      {
        file: `${SDK}/payments/plan/merge-leases.ts`,
        find: "if (merged.length === 0) return [];",
        replace: "return [];",
      },
    ],
  },
  {
    // A followed block's signature is not checked.
    name: "unsigned-contents",
    violates: "wrongBalance",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/block-contents.ts`,
        find: "if (!ed25519VerifyStrict(leafPublicKey, digestContents(position, encoded), signature)) return undefined;",
        replace: "",
      },
    ],
  },
  {
    // Without that check, a proxy can also invent blocks.
    name: "unsigned-block-count",
    violates: "inventedBlocks",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/block-contents.ts`,
        find: "if (!ed25519VerifyStrict(leafPublicKey, digestContents(position, encoded), signature)) return undefined;",
        replace: "",
      },
    ],
  },
  {
    // The signature does not cover the block's index.
    name: "replayed-contents",
    violates: "wrongBalance",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/block-contents.ts`,
        find: "{ chainId, index, encoded }",
        replace: "{ chainId, index: 0n, encoded }",
      },
    ],
  },
  {
    // The signature does not cover the chain id.
    name: "other-chain-contents",
    violates: "wrongBalance",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/block-contents.ts`,
        find: "{ chainId, index, encoded }",
        replace: '{ chainId: "", index, encoded }',
      },
    ],
  },
  {
    // Any valid certificate chain is trusted.
    name: "other-authority-contents",
    violates: "wrongBalance",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/client/contents-verifier.ts`,
        find: "if (!equalBytes(authoritySpki, this.#options.authoritySpki)) return undefined;",
        replace: "",
      },
    ],
  },
  {
    // A followed block's spends are not recorded.
    name: "followed-spend-missed",
    violates: "wrongBalance",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/client/received-tx-outs.ts`,
        find: "entry.spent ??= { blockIndex: index, time: timeOf(spendTimestamp) };",
        replace: "",
      },
    ],
  },
  {
    // A followed block's outputs get a wrong time.
    name: "followed-wrong-time",
    violates: "wrongEntry",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/client/fog-account.ts`,
        find: "of this.#scan(block))",
        replace: "of this.#scan({ ...block, timestamp: block.timestamp + 1n }))",
      },
    ],
  },
  {
    // The followed range is stored, but not the outputs that were found in it.
    name: "followed-output-not-stored",
    violates: "lostOutput",
    features: ["following"],
    edits: [
      {
        file: `${FOG}/client/fog-account.ts`,
        find: "txOuts: this.#txOuts.records,",
        replace:
          "txOuts: this.#txOuts.records.filter(({ record }) => record.blockIndex < this.#search.blockCount),",
      },
      {
        file: `${SDK}/sync/fog/fog-outputs.ts`,
        find: "...this.storedOutputs,",
        replace: "...this.storedOutputs, outputs: [],",
      },
    ],
  },
  {
    // A sync of verified blocks ends with the blocks that the archives have supplied within a moment.
    name: "partial-read",
    violates: "hiddenLag",
    features: ["verifiedBlocks"],
    edits: [
      {
        file: `${SDK}/sync/ledger/ledger-source.ts`,
        find: "(acceptsLag ? undefined : this.#ledger.readQuorumHeights?.()) ?? ",
        replace: "",
      },
    ],
  },
  {
    // The quorum's height does not reach the snapshot.
    name: "unreported-lag",
    violates: "hiddenLag",
    features: ["verifiedBlocks"],
    edits: [
      {
        file: `${SDK}/sync/ledger/ledger-source.ts`,
        find: "return { ledger, known: this.#knownBlockCount };",
        replace: "return { ledger, known: ledger };",
      },
    ],
  },
  {
    // A followed output is reported without being stored, so a crash loses it.
    name: "followed-output-reported-first",
    violates: "lostOutput",
    features: ["following"],
    edits: [
      {
        file: `${SDK}/sync/fog/fog-source.ts`,
        find: "if (!storesFound) this.markStored",
        replace: "this.markStored",
      },
    ],
  },
  {
    // A process ignores the outputs that another one has found, and its save erases them.
    name: "found-output-overwritten",
    violates: "lostOutput",
    features: ["following", "secondProcess"],
    edits: [
      {
        file: `${SDK}/sync/fog/fog-source.ts`,
        find: "this.#fog.merge(outputs);",
        replace: "if (this.heights.ledger === 0n) this.#fog.merge(outputs);",
      },
    ],
  },
  {
    // A ring is sorted, but its membership proofs keep their original order.
    name: "unsorted-proofs",
    violates: "invalidTransaction",
    edits: [
      {
        file: "packages/protocol/transaction/src/builder/input-credentials.ts",
        find: "proofs: members.map(([, proof]) => proof),",
        replace: "proofs,",
      },
    ],
  },
  {
    // The ring signatures do not cover the tombstone block.
    name: "signed-other-prefix",
    violates: "invalidTransaction",
    edits: [
      {
        file: "packages/protocol/transaction/src/builder/unsigned-tx.ts",
        find: "prefix: txPrefix,\n      rings,",
        replace: "prefix: { ...txPrefix, tombstoneBlock: 0n },\n      rings,",
      },
    ],
  },
  {
    // `confirm` resolves as soon as a node has accepted the transaction.
    name: "confirm-resolves-early",
    violates: "falsePaid",
    features: ["reviews"],
    edits: [
      {
        file: `${SDK}/flow/approval.ts`,
        find: "await payment.confirmed(signal && { signal });",
        replace: "",
      },
    ],
  },
  {
    // A review of an order that the user has entered again neither warns nor checks for a repeat.
    name: "review-allows-repeat",
    violates: "paidTwice",
    features: ["reviews"],
    edits: [
      {
        file: `${SDK}/flow/review.ts`,
        find: "const isKeyless = given.idempotencyKey === undefined;",
        replace: "const isKeyless = false;",
      },
    ],
  },
  {
    // A view shows a rejected or stopped transaction as unpaid, although it can still land.
    name: "view-unpaid-too-early",
    violates: "wrongView",
    features: ["reviews"],
    edits: [
      {
        file: `${SDK}/flow/view-status.ts`,
        find: '? "pending" : outcome;',
        replace: '? "pending" : "unpaid";',
      },
    ],
  },
  {
    // A view shows a cancellation as final before the ledger has it.
    name: "view-cancelled-too-early",
    violates: "wrongView",
    features: ["reviews"],
    edits: [
      { file: `${SDK}/flow/view-status.ts`, find: 'return "cancelling";', replace: 'return "cancelled";' },
    ],
  },
  {
    // A failed payment is not listed, so it vanishes with its screen.
    name: "failed-payment-vanishes",
    violates: "wrongView",
    features: ["reviews"],
    edits: [
      {
        file: `${SDK}/payments/calls/saved-calls.ts`,
        find: "await addUnfinished(context, records, { id, ticket });",
        replace: "",
      },
    ],
  },
  {
    // Giving up an unsent payment costs a fee, although no other device has its key.
    name: "giving-up-costs-a-fee",
    violates: "unauthorizedSpend",
    features: ["reviews"],
    edits: [
      {
        file: `${SDK}/flow/payment-view.ts`,
        find: 'stopped.outcome === "unpaid" && isKeyless',
        replace: "false",
      },
    ],
  },
];
