/**
 * Stores the tab's submitted payments, so that Back and a reload show them again. A record has the values that the page
 * shows and Bob's receipt, none of which can spend funds.
 */
import * as z from "zod/mini";
import type { PublicOutput } from "./devnet.ts";
import { type Progress, STEPS } from "./progress.ts";

const STORAGE_KEY = "tour-payments";
const BIGINT = z.pipe(
  z.string().check(z.regex(/^\d+$/)),
  z.transform((digits: string) => BigInt(digits)),
);

/** The stored facts. Problems and failures are omitted, because leaving the page can itself fail a request. */
const PAYMENT = z.object({
  times: z.partialRecord(z.enum(STEPS), z.nullable(z.number())),
  enclaves: z.exactOptional(z.partialRecord(z.enum(STEPS), z.string())),
  report: z.exactOptional(z.object({ bytes: z.number(), ingressKey: z.string(), isCached: z.boolean() })),
  ringBytes: z.exactOptional(z.number()),
  proposalBytes: z.exactOptional(z.number()),
  queryBytes: z.exactOptional(z.number()),
  transaction: z.object({ fee: z.optional(BIGINT), keyImages: z.array(z.string()) }),
  submitted: z.object({ publicKey: z.string(), receipt: z.string() }),
  output: z.exactOptional(
    z.object({
      blockIndex: z.string(),
      publicKey: z.string(),
      targetKey: z.string(),
      maskedAmount: z.optional(z.string()),
      fogHint: z.string(),
      signatureCount: z.number(),
      isComplete: z.boolean(),
    }),
  ),
  received: z.exactOptional(BIGINT),
  isPaid: z.exactOptional(z.boolean()),
});
const RECORD = z.object({ identity: z.string(), payments: z.array(PAYMENT) });

/** Replaces the stored payments. `identity` is that of the devnet's description. */
export function savePayments(identity: string, payments: readonly Progress[]): void {
  const record = { identity, payments: payments.filter(({ submitted }) => submitted !== undefined) };
  const text = JSON.stringify(record, (_, value: unknown) =>
    typeof value === "bigint" ? `${value}` : value,
  );
  try {
    sessionStorage.setItem(STORAGE_KEY, text);
  } catch {
    // If the browser blocks storage, the payments last until the page is left, as the accounts do.
  }
}

/**
 * Returns the stored payments of this network, without those whose block has been discarded by a revert.
 *
 * @throws Any error from `findOutput`.
 */
export async function loadPayments(
  identity: string,
  findOutput: (publicKey: string) => Promise<PublicOutput | undefined>,
): Promise<Progress[]> {
  const record = readRecord();
  if (record?.identity !== identity) return [];
  const payments = await Promise.all(
    record.payments.map(async (payment): Promise<Progress[]> => {
      if (payment.output === undefined) return [payment];
      const output = await findOutput(payment.submitted.publicKey);
      return output === undefined ? [] : [{ ...payment, output }];
    }),
  );
  return payments.flat();
}

function readRecord(): z.infer<typeof RECORD> | undefined {
  try {
    return z.parse(RECORD, JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? ""));
  } catch {
    // Without a readable record, the tour starts empty. The balances come from the chain.
    return undefined;
  }
}
