import { encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import type { ZodMiniType } from "zod/mini";
import type { ResponseOf } from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import { archivedBlock, blockAnswer } from "../responses/block.ts";
import { blockSummary, isComplete, pageBefore } from "../responses/blocks.ts";
import { blockVersions, chainSeries } from "../responses/chain-series.ts";
import { networkAnswer, signedBlocks } from "../responses/network.ts";
import { search } from "../responses/search.ts";
import { statusAnswer } from "../responses/status.ts";
import { tokenAnswer, tokenHistory, tokenList, tokenSeries } from "../responses/tokens.ts";
import { integer, type Parameters, readParameters, text, u64, type ValuesOf } from "./parameters.ts";
import * as responses from "./response-schemas.ts";

export interface Answer {
  /** The response body: a value that matches the route's schema, or a file's contents. */
  readonly body: unknown;
  /** Whether the response will never change. */
  readonly isFinal: boolean;
}

/** The sections of the OpenAPI document, in order. */
export const TAGS = ["Chain", "Blocks", "Tokens", "Nodes"] as const;

/** An API route. The OpenAPI document is generated from the routes, so it always matches them. */
export interface Route {
  /** The path under `/api/v1`, with parameters in braces. */
  readonly path: string;
  readonly tag: (typeof TAGS)[number];
  readonly summary: string;
  readonly parameters: Parameters;
  /** Whether responses can change even if the ledger and sources do not. */
  readonly isLive: boolean;
  /** The response schema, or undefined if the response is a file. */
  readonly schema: ZodMiniType | undefined;
  /**
   * Builds the response from the request's parameters.
   *
   * @throws ExplorerError `InvalidParameter` or `NotFound`.
   */
  readonly ask: (context: ExplorerContext, rawParameters: ReadonlyMap<string, string>) => Promise<Answer>;
}

/** The response body type for a route with schema `S`: JSON, or a file's bytes if the route has no schema. */
type BodyOf<S> = S extends ZodMiniType ? ResponseOf<S> : Uint8Array;

interface RouteOptions<S, P extends Parameters> {
  readonly tag: Route["tag"];
  readonly summary: string;
  readonly parameters: P;
  readonly schema: S;
  readonly answer: (context: ExplorerContext, values: ValuesOf<P>) => BodyOf<S> | Promise<BodyOf<S>>;
  readonly isFinal?: (context: ExplorerContext, values: ValuesOf<P>) => boolean;
  readonly isLive?: boolean;
}

function route<S extends ZodMiniType | undefined, P extends Parameters>(
  path: string,
  options: RouteOptions<S, P>,
): Route {
  const { tag, summary, parameters, schema, answer, isFinal = () => false, isLive = false } = options;
  return {
    path,
    tag,
    summary,
    parameters,
    isLive,
    schema,
    async ask(context, rawParameters) {
      const values = readParameters(parameters, rawParameters);
      return { body: await answer(context, values), isFinal: isFinal(context, values) };
    },
  };
}

const page = {
  before: u64
    .optional()
    .describe("Returns only items before this position. Pass the `next` value from the previous page"),
  limit: integer({ min: 1, max: 200, default: 50 }).describe("The page size"),
};
const points = integer({ min: 2, max: 1000, default: 200 }).describe("The maximum number of points");
const blockIndex = u64.describe("The block index");
const tokenId = u64.describe("The token ID; 0 is MOB");

export const ROUTES: readonly Route[] = [
  route("/status", {
    tag: "Chain",
    summary: "The chain's size, and whether the explorer is up to date",
    parameters: {},
    schema: responses.status,
    answer: statusAnswer,
    isLive: true,
  }),
  route("/blocks", {
    tag: "Blocks",
    summary: "Blocks, newest first",
    parameters: page,
    schema: responses.blockPage,
    answer: (context, query) => {
      const { indices, next } = pageBefore(context.blockCount(), query);
      return { blocks: indices.map((index) => blockSummary(context, index)), next };
    },
  }),
  route("/blocks/{index}", {
    tag: "Blocks",
    summary: "A block with its signatures and metadata",
    parameters: { index: blockIndex },
    schema: responses.block,
    answer: (context, { index }) => blockAnswer(context, index),
    isFinal: (context, { index }) => isComplete(context, index),
  }),
  route("/blocks/{index}/archive", {
    tag: "Blocks",
    summary:
      "The block as nodes archive it (protobuf `blockchain.ArchiveBlock`), for independent verification",
    parameters: {
      index: blockIndex,
      source: text.optional().describe("The `source` whose signature and metadata to include"),
    },
    schema: undefined,
    answer: (context, { index, source }) => encodeArchiveBlock(archivedBlock(context, index, source)),
    isFinal: (context, { index }) => isComplete(context, index),
  }),
  route("/search", {
    tag: "Chain",
    summary: "Finds a block, output or key image",
    parameters: {
      q: text.describe(
        "A block's index, ID or contents hash, an output's public or target key, or a key image; bytes in hex or base64",
      ),
    },
    schema: responses.search,
    answer: (context, { q }) => search(context, q),
  }),
  route("/tokens", {
    tag: "Tokens",
    summary: "The supply and remaining mint limits of all tokens",
    parameters: {},
    schema: responses.tokenList,
    answer: tokenList,
  }),
  route("/tokens/{id}", {
    tag: "Tokens",
    summary: "The supply and remaining mint limits of a token",
    parameters: { id: tokenId },
    schema: responses.token,
    answer: (context, { id }) => tokenAnswer(context, id),
  }),
  route("/tokens/{id}/history", {
    tag: "Tokens",
    summary: "Mints, burns and mint configurations of a token, newest first",
    parameters: { id: tokenId, ...page },
    schema: responses.tokenHistory,
    answer: (context, { id, ...query }) => tokenHistory(context, id, query),
  }),
  route("/tokens/{id}/series", {
    tag: "Tokens",
    summary: "A token's supply over time, for charts",
    parameters: { id: tokenId, points },
    schema: responses.tokenSeries,
    answer: (context, { id, points: maxPoints }) => tokenSeries(context, id, maxPoints),
  }),
  route("/series", {
    tag: "Chain",
    summary: "Outputs, key images, fees and block versions over time, for charts",
    parameters: {
      from: u64.optional().describe("The first block (default: the origin block)"),
      to: u64.optional().describe("The last block (default: the latest)"),
      points,
    },
    schema: responses.chainSeries,
    answer: chainSeries,
  }),
  route("/block-versions", {
    tag: "Chain",
    summary: "The first block of each block version",
    parameters: {},
    schema: responses.blockVersions,
    answer: blockVersions,
  }),
  route("/network", {
    tag: "Nodes",
    summary: "Nodes with their quorum sets, progress and enclaves, and the keys that signed blocks",
    parameters: {},
    schema: responses.network,
    answer: networkAnswer,
    isLive: true,
  }),
  route("/network/signatures", {
    tag: "Nodes",
    summary: "The signers of each block, newest first",
    parameters: page,
    schema: responses.signedBlockPage,
    answer: signedBlocks,
  }),
];
