import type { BlockSummary } from "@mobilecoin-ts/explorer-api/types";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { ExplorerContext, openExplorer } from "../source/explorer.ts";
import { ApiFailure, type ExplorerApi } from "../source/explorer-api.ts";
import { sampleBlock } from "../verify/sample-block.ts";
import { Verifier } from "../verify/verifier.ts";
import { startLocalWorker } from "./local-worker.ts";
import * as sample from "./sample-responses.ts";

/** The responses by path. Each is a value, a failure or `WAITING`. */
type SampleAnswers = Readonly<Record<string, unknown>>;

/** A response that never arrives. */
export const WAITING = new Promise<never>(() => {});

const ANSWERS: SampleAnswers = {
  "/status": sample.status,
  "/blocks": sample.blockPage,
  "/blocks/1276883": sample.block,
  "/blocks/1276883/archive": sampleBlock().bytes,
  "/tokens": sample.tokens,
  "/tokens/1": sample.token,
  "/tokens/1/series": sample.tokenSeries,
  "/tokens/1/history": sample.tokenHistory,
  "/series": sample.chainSeries,
  "/block-versions": sample.blockVersions,
  "/network": sample.network,
  "/network/signatures": sample.signedBlocks,
};

export interface SampleExplorerProps {
  /** Overrides for the default responses. */
  readonly answers?: SampleAnswers;
  /** The blocks to emit as live events. */
  readonly live?: readonly BlockSummary[];
  readonly isLive?: boolean;
  readonly wasReplaced?: boolean;
  readonly children: ComponentChildren;
}

/** Provides an explorer that serves canned responses and needs no server. */
export function SampleExplorer({
  answers = {},
  live = [],
  isLive = true,
  wasReplaced = false,
  children,
}: SampleExplorerProps) {
  const [explorer] = useState(() => {
    const api = sampleApi({ ...ANSWERS, ...answers }, live, isLive);
    const opened = openExplorer(api, new Verifier(startLocalWorker)).peek();
    opened.chain.wasReplaced.value = wasReplaced;
    return opened;
  });
  return <ExplorerContext value={explorer}>{children}</ExplorerContext>;
}

function sampleApi(answers: SampleAnswers, live: readonly BlockSummary[], isLive: boolean): ExplorerApi {
  const find = async (path: string) => {
    const found = await answers[path.replace(/\?.*/, "")];
    if (found instanceof ApiFailure) throw found;
    if (found === undefined) throw new ApiFailure("NotFound", `not found: ${path}`);
    return found;
  };
  return {
    address: "https://explorer.example/api/v1",
    get: (path) => find(path) as Promise<never>,
    bytes: async (path) => {
      const found = await find(path);
      if (found instanceof Uint8Array) return found;
      throw new ApiFailure("NoApi", `${path} is not a file`);
    },
    listen: (_after, { onBlock, onChange }) => {
      onChange(isLive);
      const timer = setTimeout(() => {
        for (const block of live) onBlock(block);
      });
      return () => clearTimeout(timer);
    },
  };
}
