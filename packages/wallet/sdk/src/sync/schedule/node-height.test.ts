import { setImmediate } from "node:timers/promises";
import { AccountKey } from "@mobilecoin-ts/account";
import { systemClock } from "@mobilecoin-ts/runtime";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

describe.each(["spending", "view-only"])("a %s wallet over Fog", (kind) => {
  async function open() {
    const network = await MemoryFogNetwork.create();
    const key = AccountKey.random(undefined, network.reports.fogAt("insecure-fog://localhost"));
    const fund = () => network.fund(key.defaultSubaddress, [MOB]);
    fund();
    let now = 0;
    const queries = vi.spyOn(network.fog, "readNodeBlockCount");
    const wallet = await openWallet({
      account: kind === "spending" ? key : key.viewAccountKey(),
      network: network.fog,
      clock: { ...systemClock, now: () => now },
    });
    onTestFinished(() => wallet.close());
    const syncAfter = async (ms: number) => {
      now += ms;
      return (await wallet.sync()).freshness;
    };
    return { network, wallet, queries, fund, syncAfter };
  }

  test("reports a stalled Fog until it recovers, even if the node fails", async () => {
    const { network, queries, fund, syncAfter } = await open();
    expect(await syncAfter(0)).toMatchObject({ behind: 0n, isLagging: false });
    network.isHeldBack = true;
    for (let block = 0; block < 5; block++) fund();
    expect(await syncAfter(10_000)).toMatchObject({ ledger: 1n, behind: 5n, isLagging: true });
    queries.mockRejectedValue(new Error("unreachable"));
    expect(await syncAfter(10_000)).toMatchObject({ behind: 5n });
    network.feed("ledger");
    network.feed("view");
    expect(await syncAfter(0)).toMatchObject({ behind: 0n, isLagging: false });
  });

  test("does not wait for a slow node, and uses its late response", async () => {
    const { wallet, queries, syncAfter } = await open();
    const response = Promise.withResolvers<bigint>();
    queries.mockReturnValueOnce(response.promise);
    expect(await syncAfter(0)).toMatchObject({ isLagging: false });
    response.resolve(9n);
    await setImmediate();
    expect(wallet.snapshot.freshness).toMatchObject({ behind: 8n, isLagging: true });
  });

  test("forgets a false height, and ignores a lagging node and an outdated response", async () => {
    const { wallet, queries, syncAfter } = await open();
    const outdated = Promise.withResolvers<bigint>();
    queries.mockReturnValueOnce(outdated.promise).mockResolvedValueOnce(1_000n).mockResolvedValueOnce(0n);
    await syncAfter(0);
    expect(await syncAfter(10_000)).toMatchObject({
      ledger: 1n,
      known: 1_000n,
      behind: 999n,
      isLagging: true,
    });
    expect(wallet.blockCount).toBe(1n);
    const current = { ledger: 1n, known: 1n, behind: 0n, isLagging: false };
    expect(await syncAfter(10_000)).toMatchObject(current);
    outdated.resolve(1_000n);
    await setImmediate();
    expect(wallet.snapshot.freshness).toMatchObject(current);
  });

  test("queries the node every ten seconds, whether or not it is paid", async () => {
    const { queries, fund, syncAfter } = await open();
    const counts = [];
    for (let poll = 0; poll < 6; poll++) {
      if (poll % 3 === 1) fund();
      await syncAfter(5_000);
      counts.push(queries.mock.calls.length);
    }
    expect(counts).toEqual([1, 1, 2, 2, 3, 3]);
  });
});
