import { openWallet, SdkError } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { KEYLESS_CALLS, KEYLESS_CALLS_FILE } from "../record-release/keyless-calls.ts";
import { ACCOUNTS } from "../record-release/ledger-scenarios.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import { loadStore, storeOnChainSchema } from "../record-release/store-records.ts";
import { describeReleases, readCompressedJson } from "./released.ts";

describeReleases(
  "keyless calls",
  (released) => {
    test.for(Object.entries(KEYLESS_CALLS))(
      "an interrupted %s rejects its repeat, and resumes without paying again",
      async ([, call]) => {
        const { blocks, records } = storeOnChainSchema.parse(
          readCompressedJson(released, KEYLESS_CALLS_FILE),
        );
        const network = createLedger(blocks);
        const store = await loadStore(records);
        await using wallet = await openWallet({ account: ACCOUNTS.payer, network, store });
        await wallet.sync();

        const error = await call(wallet, {}).catch((thrown: unknown) => thrown);
        if (!(error instanceof SdkError && error.is("RepeatedPayment")))
          throw new Error("expected the error RepeatedPayment", { cause: error });
        await call(wallet, { idempotencyKey: error.data.earlierPaymentId });
        const { blockCount } = await network.networkState();
        expect([blockCount, wallet.rebuilt]).toEqual([BigInt(blocks.length), []]);
      },
    );
  },
  KEYLESS_CALLS_FILE,
);
