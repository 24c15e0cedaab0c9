import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type Block, blocksEqual, isBlockIdValid } from "@mobilecoin-ts/ledger";
import { defaultQuorumSize, grpcBlockSource } from "@mobilecoin-ts/ledger-sync";
import { agreedHeaders, findHeaderError } from "@mobilecoin-ts/ledger-sync/internal";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { peersOf, trackQuorum } from "../chain/block-sources.ts";
import { FORK_ADVICE } from "./compare-chains.ts";
import type { Findings } from "./findings.ts";
import { type CheckedServer, type NetworkCheck, runStep, skipStep } from "./network-step.ts";
import { openTransport } from "./open-transport.ts";
import { reportFailure } from "./report-failure.ts";

/** The number of blocks before the latest one that are compared too, because nodes respond at different times. */
const EARLIER_BLOCKS = 2n;

const ABOUT = "quorum";
const NAME = "the quorum's latest block";
const CHECK_NODES = "check that the description lists the right nodes, and notify their operators";

/** Returns the latest headers on which a quorum agrees under the rules of ledger sync, or none after recording why. */
export async function checkQuorum(
  findings: Findings,
  check: NetworkCheck,
  servers: readonly CheckedServer[],
): Promise<readonly Block[]> {
  const { peers, threshold = defaultQuorumSize(peers.length) } = peersOf(check.network);
  const uris = peers.map((peer) => new ServiceUri("consensusClient", peer));
  const tracker = findings.trying(
    ABOUT,
    () => trackQuorum(uris, threshold),
    "correct the network description",
  );
  if (tracker === undefined) {
    findings.skip(`${NAME}, because the quorum is invalid`);
    return [];
  }
  const fail = (what: string) => {
    if (!check.signal.aborted)
      findings.problem(ABOUT, `${what}, so a ledger cannot sync`, "see the findings for each node");
    skipStep(findings, check, NAME, what);
    return [];
  };
  const nodes = uris.flatMap((uri) => {
    const checked = servers.find(({ about }) => about.toLowerCase() === `${uri}`.toLowerCase());
    const index = checked?.state.lastBlock?.index;
    return checked === undefined || index === undefined ? [] : [{ ...checked, server: uri, index }];
  });
  for (const { server, index } of nodes)
    tracker.observe({ responderId: server.responderId, publicKey: new Uint8Array(0) }, index, true);
  const last = tracker.highestBlockIndex();
  if (last === undefined)
    return fail(
      `${nodes.length} of ${uris.length} nodes reported a height, and the threshold is ${threshold}`,
    );

  const first = last > EARLIER_BLOCKS ? last - EARLIER_BLOCKS : 0n;
  const responses = new Map<string, readonly Block[]>();
  await Promise.all(
    nodes.map(async (node) => {
      const isBehind = node.index < last;
      const headers = await fetchHeaders(findings, check, node, first, isBehind ? node.index : last);
      if (headers !== undefined) responses.set(node.server.responderId, headers);
    }),
  );
  const agreed = agreedHeaders(tracker, responses) ?? [];
  const latest = agreed.at(-1);
  if (latest?.index !== last)
    return fail(`fewer than ${threshold} of ${uris.length} nodes returned the same block ${last}`);
  const agreeing: string[] = [];
  for (const { server, about } of nodes) {
    const headers = responses.get(server.responderId) ?? [];
    const different = headers.find((header, i) => !blocksEqual(header, agreed[i]!));
    if (different !== undefined)
      findings.problem(about, `its block ${different.index} differs from the quorum's`, FORK_ADVICE);
    else if (headers.length === agreed.length) agreeing.push(about);
  }
  findings.checked(NAME);
  const blockId = bytesToHex(latest.id);
  findings.observed.quorum = { blockIndex: last, blockId, threshold, nodeCount: uris.length, agreeing };
  return agreed;
}

/** Returns a node's valid headers from `first` to `last`, or undefined after recording why there are none. */
async function fetchHeaders(
  findings: Findings,
  check: NetworkCheck,
  { server, about, syncProtocol = "gRPC" }: CheckedServer,
  first: bigint,
  last: bigint,
): Promise<readonly Block[] | undefined> {
  const name = `the block headers of ${about}`;
  if (last < first) {
    findings.skip(`${name}, because the node is behind`);
    return undefined;
  }
  return runStep(findings, check, { about, name }, async (step) => {
    using transport = openTransport(step, server, syncProtocol);
    try {
      const count = Number(last - first) + 1;
      const headers = await grpcBlockSource(about, transport).fetchBlocks(first, count, step.signal);
      const error = findRangeError(headers, first, count);
      if (error === undefined) return headers;
      step.findings.problem(about, `the node returned invalid headers: ${error}`, CHECK_NODES);
    } catch (error) {
      step.findings.skip(`${name}, because ${reportFailure(step, server, error, true)}`);
    }
    return undefined;
  });
}

function findRangeError(headers: readonly Block[], first: bigint, count: number): string | undefined {
  const [oldest, ...rest] = headers;
  if (oldest === undefined || headers.length !== count) return `expected ${count}, got ${headers.length}`;
  if (oldest.index !== first) return `expected block ${first}, got block ${oldest.index}`;
  if (!isBlockIdValid(oldest)) return `the id of block ${first} is not the hash of its header`;
  return findHeaderError(oldest, rest);
}
