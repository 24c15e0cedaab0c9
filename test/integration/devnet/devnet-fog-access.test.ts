import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { sessionLedger } from "../../../apps/cli/src/wallet/session-ledger.ts";
import { fogAccessOf } from "../../../packages/devnet/src/fog/fog-access.ts";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

test("the CLI's Fog connection to a devnet takes the root for its rings from the ledger's headers", async () => {
  const network = await MemoryFogNetwork.create();
  for (let block = 0; block < 3; block++) network.fund(AccountKey.random().defaultSubaddress, [1n]);
  const access = fogAccessOf(
    { queryView: (...call) => network.view.query(...call), fogLedger: network.ledgerService.client },
    sessionLedger(network, { canSubmit: false, isApproved: () => false }),
  );
  const { trustedRoot } = await access.networkState({ minTxOutCount: 3n, minBlockCount: 3n });
  expect(trustedRoot).toEqual({ ...network.readHeaders(2n, 1)[0]!.rootElement, txOutCount: 2n });
});
