import type { Mutation } from "../../mutations/apply-mutation.ts";
import type { Property } from "./oracle/record.ts";

const PAGE = "packages/wallet/client/src/chat";
const WALLET = "packages/wallet/sdk/src/chat";

function plant(
  name: string,
  violates: Property,
  file: string,
  find: string,
  replace: string,
): Mutation<Property> {
  return { name, violates, edits: [{ file, find, replace }] };
}

const STILL_OPEN = 'if (isRunning || (outcome === "unknown" && reason !== "otherTerms"))';

/** Planted bugs, each of which the oracle must find. */
export const CHAT_MUTATIONS: readonly Mutation<Property>[] = [
  plant(
    "announced-before-landing",
    "announcedEarly",
    `${WALLET}/drafts.ts`,
    STILL_OPEN,
    `const [early] = record ? receiptsOf(record, record.terms) : [];
    if (early) {
      const payment = { receipt: early.text, output: "", blockIndex: 0n };
      return { outcome, finish: { text: this.#format.writePayment(identity, draft, payment, this.#context.random) } };
    }
    ${STILL_OPEN}`,
  ),
  plant(
    "pending-draft-removed",
    "unannounced",
    `${WALLET}/drafts.ts`,
    STILL_OPEN,
    `if (!isRunning && outcome === "unknown") return { outcome, finish: { text: undefined } }; ${STILL_OPEN}`,
  ),
  plant(
    "pending-shown-as-failed",
    "falseFailed",
    `${WALLET}/drafts.ts`,
    STILL_OPEN,
    `if (!isRunning && outcome === "unknown") return { outcome: "unpaid" }; ${STILL_OPEN}`,
  ),
  plant(
    "failed-send-forgotten",
    "unannounced",
    `${PAGE}/outbox.ts`,
    "await send(draft.conversation, finish.text);",
    "await send(draft.conversation, finish.text).catch(() => {});",
  ),
  plant(
    "proof-unchecked",
    "forgeryAccepted",
    `${WALLET}/proof.ts`,
    "PROOF.test(proof) &&",
    "PROOF.test(proof) ||",
  ),
  plant("proof-without-user", "wrongBooks", `${WALLET}/proof.ts`, "[domain, user, code]", "[domain, code]"),
  plant(
    "sender-unchecked",
    "falsePaid",
    `${PAGE}/rules.ts`,
    "(await ledger.isPaidBy(output, from, observer))",
    "true",
  ),
  plant(
    "first-prover-credited",
    "wrongBooks",
    `${PAGE}/books.ts`,
    "provers.length === 1",
    "provers.length >= 1",
  ),
  plant(
    "unproven-address-credited",
    "wrongCredit",
    `${PAGE}/books.ts`,
    'withhold(output, "unproven", candidates)',
    "credit(output, other.member)",
  ),
  plant("request-payment-unlisted", "wrongBooks", `${PAGE}/books.ts`, "candidates.length === 0", "true"),
  plant(
    "new-address-never-paid",
    "stuck",
    `${PAGE}/review.ts`,
    'if (state.kind === "otherTerms") throw error;',
    'if (state.kind !== "paid") throw error;',
  ),
  plant(
    "former-payment-forgotten",
    "stuck",
    `${PAGE}/review.ts`,
    'if (state.kind === "otherTerms") throw error;',
    'if (state.kind !== "unpaid") throw error;',
  ),
  plant(
    "new-address-with-new-key",
    "paidTwice",
    `${PAGE}/actions.ts`,
    "const order = { key, isNewKey,",
    "const order = { key: key + from.hash, isNewKey,",
  ),
  plant(
    "other-rooms-ignored",
    "unconfirmed",
    `${PAGE}/device-rules.ts`,
    'isReplaced ? "replacedElsewhere" : undefined',
    "undefined",
  ),
  plant(
    "deleted-withdrawal-paid",
    "unconfirmed",
    `${PAGE}/device-rules.ts`,
    "withdrawn.includes(request.name)",
    "false",
  ),
  plant(
    "other-wallet-unwarned",
    "unwarned",
    `${PAGE}/review.ts`,
    "await context.mayBePaidElsewhere(order)",
    "false",
  ),
  plant(
    "close-drops-payment",
    "droppedSilently",
    `${PAGE}/review.ts`,
    "const started = await outbox.keepOpenFor(start())",
    "await context.requireOpen(order); closing.throwIfAborted(); const started = await outbox.keepOpenFor(start())",
  ),
  plant("first-loaded-copy-wins", "unequalBubbles", `${PAGE}/bubbles.ts`, ".sort(compareCopies)", ""),
  plant(
    "app-key-ignored",
    "paidTwice",
    `${PAGE}/actions.ts`,
    "idempotencyKey ?? createIdempotencyKey()",
    "createIdempotencyKey()",
  ),
  {
    // The check of the ledger stops most second payments even if the keys differ, so this removes both guards.
    name: "request-key-per-device",
    violates: "paidTwice",
    edits: [
      {
        file: `${WALLET}/message-format.ts`,
        find: "deriveRequestKey(this.#account, request)",
        replace: "String(Math.random())",
      },
      {
        file: "packages/wallet/sdk/src/history/repeat-finder.ts",
        find: "if (id === order.id) return undefined;",
        replace: "return undefined;",
      },
    ],
  },
  plant(
    "oldest-address-paid",
    "unconfirmed",
    `${PAGE}/message-index.ts`,
    "compare(a.time, b.time)",
    "compare(b.time, a.time)",
  ),
  plant(
    "message-starts-sync",
    "unequalTraffic",
    `${PAGE}/open-chat.ts`,
    "const results = await wallet[INTERNALS].chats.readMessages(identity, batch);",
    "wallet.sync().catch(() => {}); const results = await wallet[INTERNALS].chats.readMessages(identity, batch);",
  ),
];
