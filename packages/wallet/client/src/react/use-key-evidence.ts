import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { useMemo } from "react";
import { MessageCheck } from "./message-check.ts";
import { useStore } from "./use-store.ts";

interface KeyReading {
  readonly evidence: Awaited<ReturnType<PageWallet[typeof INTERNALS]["readSyncedKey"]>> | undefined;
  readonly isReading: boolean;
}

/** Follows a key's state in the account's synced outputs. It sends no request. */
export function useKeyEvidence(wallet: PageWallet | undefined, key: string | undefined): KeyReading {
  const check = useMemo(() => {
    if (wallet === undefined || key === undefined) return undefined;
    return new MessageCheck(wallet, {
      check: () => wallet[INTERNALS].readSyncedKey(key),
      listTopics: (state) => (state === "paid" || state === "cancelled" ? [] : ["outputs"]),
    });
  }, [wallet, key]);
  const { result: evidence, error } = useStore(check) ?? {};
  // A wallet that has never synced may be offline, so its bubbles do not wait for evidence.
  const canRead = check !== undefined && wallet?.snapshot.blockCount !== 0n;
  return { evidence, isReading: canRead && evidence === undefined && error === undefined };
}
