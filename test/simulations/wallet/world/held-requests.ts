import type { FogAccess } from "@mobilecoin-ts/sdk";
import type { Step } from "../../../testkit/network/fog-connection.ts";
import { forwardResponse } from "../adversaries/proxy.ts";
import type { Fog } from "./fog.ts";
import { CHAIN_ID } from "./report-signers.ts";
import type { World } from "./world.ts";

/** Returns a wallet's held requests. Fog ledger's responses pass through a proxy that may alter them. */
export function connectHeldRequests(world: World, fog: Fog, call: Step): FogAccess["heldRequests"] {
  return {
    chainId: CHAIN_ID,
    view: (request, signal) => call(() => fog.holdViewRequest(request, signal)),
    ledger: (request, signal) =>
      call(async () =>
        forwardResponse(world, request.blockCount, await fog.holdLedgerRequest(request, signal)),
      ),
  };
}
