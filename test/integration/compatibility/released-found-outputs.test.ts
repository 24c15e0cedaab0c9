import { openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { RecordCipher } from "../../../packages/wallet/sdk/src/store/record-cipher.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { storeSecretOf } from "../../../packages/wallet/sdk/src/wallet/open-wallet.ts";
import { FOG_USER, FOUND_OUTPUTS_FILE, LOGGED_VALUE, SAVED_VALUE } from "../record-release/found-outputs.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import { loadStore, storeOnChainSchema } from "../record-release/store-records.ts";
import { describeReleases, readCompressedJson } from "./released.ts";

describeReleases(
  "found outputs",
  (released) => {
    const { blocks, records } = storeOnChainSchema.parse(readCompressedJson(released, FOUND_OUTPUTS_FILE));

    async function syncWallet(stored: typeof records) {
      const network = await MemoryFogNetwork.create();
      for await (const { outputs, keyImages } of createLedger(blocks).blocks(0n, BigInt(blocks.length)))
        network.append(outputs, keyImages);
      const store = await loadStore(stored);
      await using wallet = await openWallet({ account: FOG_USER, network: network.fog, store });
      const { total } = (await wallet.sync()).balance();
      return { total, rebuilt: wallet.rebuilt };
    }

    test("a wallet has both outputs without a recovery", async () => {
      expect(await syncWallet(records)).toEqual({ total: SAVED_VALUE + LOGGED_VALUE, rebuilt: [] });
    });

    test("the second output is only in the log", async () => {
      const log = new RecordCipher(storeSecretOf(FOG_USER)).name("found-outputs", "");
      const others = Object.fromEntries(Object.entries(records).filter(([name]) => name !== log));
      expect(await syncWallet(others)).toEqual({ total: SAVED_VALUE, rebuilt: [] });
    });
  },
  FOUND_OUTPUTS_FILE,
);
