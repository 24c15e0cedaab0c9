import { openWallet, SdkError } from "@mobilecoin-ts/sdk";
import { afterEach, expect, test, vi } from "vitest";
import type { z } from "zod";
import { KEYLESS_CALLS, KEYLESS_CALLS_FILE } from "../record-release/keyless-calls.ts";
import { ACCOUNTS } from "../record-release/ledger-scenarios.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import { loadStore, storeOnChainSchema } from "../record-release/store-records.ts";
import { describeReleases, readCompressedJson } from "./released.ts";

/** This is longer than a paid payment counts as recent, so only the interruption can reject a repeat. */
const ELAPSED_MS = 60 * 60_000;

afterEach(() => void vi.useRealTimers());

/** Returns when the last recorded payment was created, in milliseconds since the Unix epoch. */
async function readRecordingTime({ blocks, records }: z.infer<typeof storeOnChainSchema>): Promise<number> {
  const store = await loadStore(records);
  await using wallet = await openWallet({ account: ACCOUNTS.payer, network: createLedger(blocks), store });
  const { payments } = await wallet.payments();
  return Math.max(...payments.map(({ createdAt }) => createdAt.getTime()));
}

describeReleases(
  "keyless calls",
  (released) => {
    test.for(Object.entries(KEYLESS_CALLS))(
      "an interrupted %s rejects its repeat, and resumes without paying again",
      async ([, call]) => {
        const { blocks, records } = storeOnChainSchema.parse(
          readCompressedJson(released, KEYLESS_CALLS_FILE),
        );
        // An interrupted call rejects repeats only for a limited time.
        vi.setSystemTime((await readRecordingTime({ blocks, records })) + ELAPSED_MS);
        const network = createLedger(blocks);
        const store = await loadStore(records);
        await using wallet = await openWallet({ account: ACCOUNTS.payer, network, store });
        await wallet.sync();

        const error = await call(wallet, {}).catch((thrown: unknown) => thrown);
        if (!(error instanceof SdkError && error.is("RepeatedPayment")))
          throw new Error("expected the error RepeatedPayment", { cause: error });
        await call(wallet, { idempotencyKey: error.data.earlierPaymentId ?? "" });
        const { blockCount } = await network.networkState();
        expect([blockCount, wallet.rebuilt]).toEqual([BigInt(blocks.length), []]);
      },
    );
  },
  KEYLESS_CALLS_FILE,
);
