import type * as Api from "@mobilecoin-ts/explorer-api/types";
import { type Signal, signal, useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { defineVisitState } from "../components/visit-state.ts";
import { type Explorer, useExplorer } from "../source/explorer.ts";
import type { Verification } from "../verification/verification.tsx";
import type { BlockReport } from "../verify/report.ts";

const useResult = defineVisitState<Signal<Verification>>();

/** Verifies a block in the browser from its archive file, without trusting the server's description of it. */
export function useVerification(block: Api.Block | undefined): Verification {
  const explorer = useExplorer();
  // A result applies only to the exact data that it was compared with.
  const description = useMemo(() => JSON.stringify(block ?? null), [block]);
  const verification = useResult(description, () => signal<Verification>({ state: "checking" }));
  const attempts = useSignal(0);
  const attempt = attempts.value;
  useEffect(() => {
    if (block === undefined || verification.peek().state === "done") return;
    let isWanted = true;
    const settle = (value: Verification) => {
      if (isWanted) verification.value = value;
    };
    verification.value = { state: "checking" };
    const again = () => {
      attempts.value += 1;
    };
    verifyBlock(explorer, block).then(
      (report) => settle({ state: "done", report }),
      () => settle({ state: "failed", again }),
    );
    return () => {
      isWanted = false;
    };
  }, [explorer, block, attempt, verification]);
  return verification.value;
}

/**
 * Verifies a block against its parent and the metadata from other nodes.
 *
 * @throws ApiFailure if a request fails, or the worker's error if verification cannot run.
 */
async function verifyBlock({ api, chain, verifier }: Explorer, block: Api.Block): Promise<BlockReport> {
  const { index } = block.header;
  const archive = `/blocks/${index}/archive`;
  const sources = [...new Set(block.metadata.map(({ source }) => source))];
  const [bytes, parentFile, ...copies] = await Promise.all([
    api.bytes(archive),
    // If the parent is unavailable, the parent link is reported as unchecked.
    index === "0" ? undefined : api.bytes(`/blocks/${BigInt(index) - 1n}/archive`).catch(() => undefined),
    ...sources.map(async (source) => ({
      source,
      bytes: await api.bytes(`${archive}?source=${encodeURIComponent(source)}`),
    })),
  ]);
  // If the description and the files come from different chains, the check discards this page before it shows a mismatch.
  const [{ report }] = await Promise.all([
    verifier.block({ bytes, parentFile, copies, shown: block }),
    chain.check(),
  ]);
  return report;
}
