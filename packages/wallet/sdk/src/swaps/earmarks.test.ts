import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { SdkError } from "../error.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { ledgerOfStrangers, MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";

const account = AccountKey.random();
const failure = new SdkError("StoreUnavailable", "the disk failed", { retryable: true });

test.each([
  ["is lost", false, true, ["StoreUnavailable: 0"]],
  ["is applied", true, true, ["StoreUnavailable: 0", "returned: 1"]],
  ["is applied, and cannot be read back", true, false, ["StoreUnavailable: 0", "OutcomeUnknown: 1"]],
])(
  "an offer is retryable only if it is not stored, if a failed write %s",
  async (_, isApplied, canRead, expected) => {
    const network = ledgerOfStrangers();
    network.fund(account.defaultSubaddress, [2n * MOB, 3n * MOB]);
    const outcomes = new Set<string>();
    for (let target = 0, hasFailed = true; hasFailed; target++) {
      const inner = memoryStore();
      let remaining = -1;
      hasFailed = false;
      const store: Store = {
        ...inner,
        get: (name) => (hasFailed && !canRead ? Promise.reject(failure) : inner.get(name)),
        async update(name, change) {
          if (remaining-- !== 0) return inner.update(name, change);
          if (isApplied) await inner.update(name, change);
          hasFailed = true;
          throw failure;
        },
      };
      await using wallet = await openWallet({ account, network, store });
      await wallet.swaps.list();
      remaining = target;
      const outcome = await wallet.swaps.offer(MOB, { value: 9_000_000n, tokenId: 1n }).then(
        () => "returned",
        (error: SdkError) => error.code,
      );
      remaining = -1;
      await using other = await openWallet({ account, network, store: inner });
      if (hasFailed) outcomes.add(`${outcome}: ${(await other.swaps.list()).length}`);
    }
    expect([...outcomes]).toEqual(expected);
  },
);
