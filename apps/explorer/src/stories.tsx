import { encodeArchiveBlocks } from "@mobilecoin-ts/ledger";
import type { ComponentChildren } from "preact";
import { AboutPage } from "./about/about-page.tsx";
import { BlockPage } from "./blocks/block-page.tsx";
import { HomePage } from "./blocks/home-page.tsx";
import { SearchPage } from "./blocks/search-page.tsx";
import { FilePage } from "./file/file-page.tsx";
import { OpenedArchive } from "./file/opened-archive.ts";
import { NetworkPage } from "./network/network-page.tsx";
import { Places } from "./shell/places.tsx";
import { ApiFailure } from "./source/explorer-api.ts";
import { startLocalWorker } from "./testing/local-worker.ts";
import { sampleChain } from "./testing/sample-chain.ts";
import { SampleExplorer, type SampleExplorerProps, WAITING } from "./testing/sample-explorer.tsx";
import * as sample from "./testing/sample-responses.ts";
import { TokenPage } from "./tokens/token-page.tsx";
import { TokensPage } from "./tokens/tokens-page.tsx";
import { sampleBlock } from "./verify/sample-block.ts";
import { Verifier } from "./verify/verifier.ts";

const unreachable = new ApiFailure("Unreachable", "no answer");
const noApi = new ApiFailure("NoApi", "a web page");
const nothing = () => undefined;

/** Wraps a page in the explorer's navigation and sample data. */
function story(page: ComponentChildren, props: Omit<SampleExplorerProps, "children"> = {}) {
  return () => (
    <SampleExplorer {...props}>
      <Places />
      {page}
    </SampleExplorer>
  );
}

function fileStory(file: Uint8Array | "sample" | undefined, position?: number) {
  return () => {
    let archive: OpenedArchive | undefined;
    if (file !== undefined) {
      archive = new OpenedArchive(new Verifier(startLocalWorker), "0000000000137bd3.pb");
      const opening = file === "sample" ? archive.openSample() : archive.open(new Blob([file.slice()]));
      if (position !== undefined) void opening.then(() => archive?.show(position));
    }
    return story(<FilePage archive={archive} onFile={nothing} onSample={nothing} />)();
  };
}

/** Returns the sample block with one bit flipped in the last output's memo. */
function changedBlock(): Uint8Array {
  const { bytes } = sampleBlock();
  bytes[910] = bytes[910]! ^ 4;
  return bytes;
}

const BLOCK = "/blocks/1276883";
const UNKNOWN_HASH = "9f3c1ab7".repeat(8);
const block = <BlockPage index="1276883" field={[]} />;
const status = sample.status;

export const stories = {
  "explorer/home": story(<HomePage />),
  "explorer/home-new-blocks": story(<HomePage />, { live: [sample.nextBlock] }),
  "explorer/home-reverted": story(<HomePage />, { wasReplaced: true }),
  "explorer/home-waiting": story(<HomePage />, { answers: { "/status": WAITING, "/blocks": WAITING } }),
  "explorer/home-behind": story(<HomePage />, {
    isLive: false,
    answers: {
      "/status": {
        ...status,
        freshness: { ...status.freshness, state: "behind", networkBlockCount: "1277002" },
      },
    },
  }),
  "explorer/home-empty": story(<HomePage />, {
    answers: {
      "/status": { ...status, blockCount: "0", lastBlock: null },
      "/blocks": { blocks: [], next: null },
    },
  }),
  "explorer/home-offline": story(<HomePage />, {
    answers: { "/status": unreachable, "/blocks": unreachable },
  }),
  "explorer/home-no-api": story(<HomePage />, { answers: { "/status": noApi, "/blocks": noApi } }),
  "explorer/block": story(block),
  "explorer/block-output": story(<BlockPage index="1276883" field={["outputs", "1"]} />),
  "explorer/block-field": story(<BlockPage index="1276883" field={["outputs", "1", "memo"]} />),
  "explorer/block-one-time-key": story(<BlockPage index="1276883" field={["outputs", "1", "targetKey"]} />),
  "explorer/block-invalid": story(block, { answers: { [`${BLOCK}/archive`]: changedBlock() } }),
  "explorer/block-checking": story(block, { answers: { [`${BLOCK}/archive`]: WAITING } }),
  "explorer/block-unchecked": story(block, { answers: { [`${BLOCK}/archive`]: unreachable } }),
  "explorer/block-minting": story(<BlockPage index="1276883" field={["mintConfigs", "0", "governors"]} />, {
    answers: { [BLOCK]: sample.mintingBlock, [`${BLOCK}/archive`]: unreachable },
  }),
  "explorer/block-missing": story(<BlockPage index="9999999" field={[]} />),
  "explorer/search-several": story(<SearchPage text="1276883" />, { answers: { "/search": sample.search } }),
  "explorer/search-nothing": story(<SearchPage text="" />),
  "explorer/search-transaction-hash": story(<SearchPage text={UNKNOWN_HASH} />, {
    answers: { "/search": { understood: UNKNOWN_HASH, results: [] } },
  }),
  "explorer/verify": fileStory(undefined),
  "explorer/verify-block": fileStory("sample"),
  "explorer/verify-changed": fileStory(changedBlock()),
  "explorer/verify-chain": fileStory(encodeArchiveBlocks(sampleChain()), 3),
  "explorer/verify-no-archive": fileStory(
    new TextEncoder().encode("<!doctype html><title>Not found</title>"),
  ),
  "explorer/tokens": story(<TokensPage />),
  "explorer/tokens-without-fees": story(<TokensPage />, {
    answers: {
      "/series": { spans: sample.chainSeries.spans.map((span) => ({ ...span, fees: null })) },
      "/tokens": { tokens: sample.tokens.tokens.slice(0, 1) },
    },
  }),
  "explorer/token": story(<TokenPage tokenId="1" />),
  "explorer/network": story(<NetworkPage />),
  "explorer/network-small-quorums": story(<NetworkPage />, {
    answers: {
      "/network": {
        ...sample.network,
        nodes: sample.network.nodes.map((node) => ({
          ...node,
          quorumSet: { threshold: 2, members: node.quorumSet?.members.slice(0, 3) ?? [] },
        })),
      },
    },
  }),
  "explorer/network-unknown": story(<NetworkPage />, {
    answers: { "/network": { nodes: [], signers: [] }, "/network/signatures": { blocks: [], next: null } },
  }),
  "explorer/about": story(<AboutPage servedAddress="https://other.example/api/v1" onAddress={nothing} />),
};
