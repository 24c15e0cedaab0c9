/** The schema of `expected.json` in a release's `wallet-data` archive. Older releases lack the optional fields. */
import { z } from "zod";
import { invoiceEventsSchema, invoiceSchema, withdrawalsSchema } from "./clients.ts";

const walletSchema = z.object({
  mnemonic: z.string(),
  balance: z.string(),
  paidKey: z.string(),
  paidPicoMob: z.string(),
  payee: z.string(),
});

const serviceSchema = z.object({
  passphrase: z.string(),
  accountId: z.string(),
  unspent: z.string(),
  apiKey: z.string(),
  /** An API key whose only scope is `invoices`. */
  invoicesKey: z.string().optional(),
  /** The cursor after the last deposit. */
  cursor: z.string(),
  logId: z.string(),
  /** The parameters of the payment that created the log. */
  request: z.looseObject({}),
  deposits: z.array(z.looseObject({})).optional(),
  invoices: z.array(z.object({ request: z.looseObject({}), invoice: invoiceSchema })).optional(),
  invoiceEvents: invoiceEventsSchema.shape.invoice_events.optional(),
  withdrawals: z
    .object({
      events: withdrawalsSchema.shape.withdrawals,
      /** The parameters of a payment that was cancelled. */
      cancelled: z.looseObject({ account_id: z.string(), idempotency_key: z.string() }),
      sweep: z.object({ request: z.looseObject({}), logId: z.string() }),
    })
    .optional(),
});

const payoutSchema = z.object({
  /** The list's path in the archive. */
  file: z.string(),
  account: z.string(),
  run: z.string(),
  /** Each row's recipient, who has received nothing else. */
  rows: z.array(z.object({ mnemonic: z.string(), picoMob: z.string(), isPaid: z.boolean() })),
});

const journalSchema = z.object({
  mnemonic: z.string(),
  payee: z.string(),
  cancelled: z.object({ idempotencyKey: z.string(), picoMob: z.string() }),
  /** A sweep that fixed its amount and stopped. The account received more funds afterwards. */
  sweep: z.object({ idempotencyKey: z.string(), picoMob: z.string() }),
});

const paymentSchema = z.object({
  mnemonic: z.string(),
  payee: z.string(),
  idempotencyKey: z.string(),
  picoMob: z.string(),
});

const verifiedSchema = z.object({
  passphrase: z.string(),
  accounts: z.array(
    z.object({
      id: z.string(),
      /** The parts of the result of `get_account_status` that do not depend on the chain's height. */
      status: z.looseObject({}),
      /** The parameters of the account's withdrawal. */
      request: z.looseObject({}),
      logId: z.string(),
    }),
  ),
  deposits: z.array(z.looseObject({})),
  /** The cursor after the last deposit. */
  cursor: z.string(),
});

export const expectedSchema = z.object({
  wallets: z.object({ fileStore: walletSchema, lmdbStore: walletSchema }),
  /** The contents of the directory `service` and of `service.backup`. */
  service: serviceSchema,
  /** The contents of the PostgreSQL dump `service.sql`. */
  postgresService: serviceSchema.optional(),
  /** The contents of the file store `journal`. */
  journal: journalSchema.optional(),
  /** The pending payment in the file store `stopped`. It has a cancel request, but no cancellation. */
  stopped: paymentSchema.optional(),
  /** The saved call in the file store `saved`. It failed before it had a transaction. */
  saved: paymentSchema.optional(),
  /** The newest call in the file store `ordered`. A paid payment and the call `replacedKey` precede it with the same terms. */
  ordered: paymentSchema.extend({ replacedKey: z.string() }).optional(),
  /** The pending payment in the file store `cancelling`. Its saved cancellation has a fee limit of 1 picoMOB. */
  cancelling: paymentSchema.optional(),
  /** The contents of the directory `verified`, which a service wrote with `--verify-blocks`. */
  verified: verifiedSchema.optional(),
  /** The contents of the file store `verifiedWallet`, which an SDK wallet wrote with `verifyBlocks: true`. */
  verifiedWallet: z.object({ mnemonic: z.string(), firstBlock: z.string(), balance: z.string() }).optional(),
  payout: payoutSchema.optional(),
  /** The browser key store's `keyring` record, and the phrase that it encrypts. */
  keyStore: z.object({ keyring: z.hex(), password: z.string(), phrase: z.string() }).optional(),
});

export type Expected = z.infer<typeof expectedSchema>;
