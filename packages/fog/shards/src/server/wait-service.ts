import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import type { RequestChecks } from "@mobilecoin-ts/service";
import type { ChainStatus } from "@mobilecoin-ts/service/internal";
import type { FogLedgerWaitAPI, FogViewWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { BlockWaiters } from "./block-waiters.ts";

export type WaitApi = typeof FogViewWaitAPI | typeof FogLedgerWaitAPI;

/** Registers `WaitForBlock`, which wallets call on routers and combined servers, and which routers call on stores. */
export function addWaitService(
  rpc: ConnectRouter,
  api: WaitApi,
  checks: RequestChecks,
  readStatus: () => ChainStatus | undefined,
): void {
  const waiters = new BlockWaiters(() => readStatus()?.servedBlocks ?? 0n);
  const requireCount = (): bigint => {
    const status = readStatus();
    if (status === undefined) {
      throw new ConnectError("the stores do not report their heights; poll instead", Code.Unimplemented);
    }
    if (status.notReadyReason !== undefined) {
      throw new ConnectError("the server is not ready; retry later", Code.Unavailable);
    }
    return status.servedBlocks;
  };
  rpc.rpc(api.method.waitForBlock, async ({ blockCount }, context) => {
    checks.checkChainId(context);
    checks.authenticate(context);
    if (requireCount() <= blockCount) await waiters.wait(blockCount, context.signal);
    return { blockCount: requireCount() };
  });
}
