/** The schema of `expected.json` in a release's `wallet-data` archive. Releases before 0.4 lack the optional fields. */
import { z } from "zod";
import { invoiceEventsSchema, invoiceSchema } from "./clients.ts";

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
  /** The cursor after the last deposit. */
  cursor: z.string(),
  logId: z.string(),
  /** The parameters of the payment that created the log. */
  request: z.looseObject({}),
  deposits: z.array(z.looseObject({})).optional(),
  invoices: z.array(z.object({ request: z.looseObject({}), invoice: invoiceSchema })).optional(),
  invoiceEvents: invoiceEventsSchema.shape.invoice_events.optional(),
});

const payoutSchema = z.object({
  /** The list's path in the archive. */
  file: z.string(),
  account: z.string(),
  run: z.string(),
  /** Each row's recipient, who has received nothing else. */
  rows: z.array(z.object({ mnemonic: z.string(), picoMob: z.string(), isPaid: z.boolean() })),
});

export const expectedSchema = z.object({
  wallets: z.object({ fileStore: walletSchema, lmdbStore: walletSchema }),
  /** The contents of the directory `service` and of `service.backup`. */
  service: serviceSchema,
  /** The contents of the PostgreSQL dump `service.sql`. */
  postgresService: serviceSchema.optional(),
  payout: payoutSchema.optional(),
});

export type Expected = z.infer<typeof expectedSchema>;
