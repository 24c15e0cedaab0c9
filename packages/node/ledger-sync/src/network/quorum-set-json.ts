import { DocumentError, parseJson } from "@mobilecoin-ts/documents";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { isValidQuorumSet, type QuorumSet, type QuorumSetMember, usualThreshold } from "@mobilecoin-ts/scp";
import { parseResponderId } from "@mobilecoin-ts/wire";
import { LedgerSyncError } from "../error.ts";
import { NetworkStateTracker } from "./network-state.ts";

const NO_KEY = new Uint8Array(0);
const MAX_DEPTH = 100;

/** The placeholder identity that clients, which are not nodes, use to count votes (03 section 2.11). */
const CLIENT = { responderId: "fake:7777", publicKey: NO_KEY };

function invalidQuorumSet(text: string, cause?: unknown): LedgerSyncError<"sync"> {
  return new LedgerSyncError("sync", "InvalidQuorumSet", text, { cause });
}

/**
 * Parses a quorum set in the JSON format that clients use (03 section 2.16.1):
 * `{"threshold":1,"members":[{"type":"Node","args":"host:port"},{"type":"InnerSet","args":{…}}]}`. The nodes have no
 * keys.
 *
 * @throws LedgerSyncError area `sync`: `InvalidQuorumSet`, with the path of the invalid value or the position of
 * the syntax error.
 */
export function parseQuorumSet(json: string): QuorumSet {
  let value: unknown;
  try {
    value = JSON.parse(json);
  } catch (cause) {
    throw invalidQuorumSet(`the quorum set is not valid JSON: ${describeSyntaxError(json, cause)}`);
  }
  const set = quorumSetAt(value, "quorum set", 1);
  if (!isValidQuorumSet(set)) throw invalidQuorumSet("a quorum set threshold exceeds the number of members");
  return set;
}

/**
 * Returns how many of `nodes` equally trusted nodes must agree on a block by default. This is the size of the quorum
 * that these nodes usually need among themselves (a node plus its threshold), which is always a strict majority.
 */
export function defaultQuorumSize(nodes: number): number {
  return usualThreshold(nodes - 1) + 1;
}

/**
 * Creates a network state tracker for polled nodes.
 *
 * @param names the responder ids of the nodes.
 * @param quorum a quorum set, or the number of nodes that must agree. Defaults to `defaultQuorumSize`.
 * @throws LedgerSyncError area `sync`: `InvalidQuorumSet` if a node is listed twice, a member is not one of the nodes,
 * or the threshold is 0.
 */
export function networkOfPeers(
  names: readonly string[],
  quorum: QuorumSet | number = defaultQuorumSize(names.length),
): NetworkStateTracker {
  if (names.length === 0) throw invalidQuorumSet("at least one peer is required");
  requireDistinct(names, "the list of peers");
  const trusted =
    typeof quorum === "number" ? { threshold: quorum, members: names.map(memberNamed) } : quorum;
  if (trusted.threshold === 0)
    throw invalidQuorumSet("the quorum set threshold must be at least 1, because 0 is always satisfied");
  // The consensus package's `nodesOf` deduplicates by key, and these nodes have no keys.
  const members = namesIn(trusted);
  requireDistinct(members, "the quorum set");
  const unknownMember = members.find((name) => !names.includes(name));
  if (unknownMember !== undefined)
    throw invalidQuorumSet(`quorum set member ${unknownMember} is not one of the peers`);
  return new NetworkStateTracker({ localNode: CLIENT, quorumSet: trusted });
}

/** Returns a syntax error with its line and column, which the errors of `JSON.parse` often omit. */
function describeSyntaxError(json: string, nativeError: unknown): string {
  try {
    parseJson(json);
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    return error.message;
  }
  return reasonOf(nativeError);
}

function requireDistinct(names: readonly string[], list: string): void {
  const repeated = names.find((name, i) => names.indexOf(name) !== i);
  if (repeated !== undefined)
    throw invalidQuorumSet(`${repeated} appears twice in ${list} and would count twice; list it only once`);
}

function memberNamed(responderId: string): QuorumSetMember {
  return { kind: "node", node: { responderId, publicKey: NO_KEY } };
}

function namesIn({ members }: QuorumSet): string[] {
  return members.flatMap((member) => {
    if (member.kind === "node") return [member.node.responderId];
    return member.kind === "innerSet" ? namesIn(member.set) : [];
  });
}

function quorumSetAt(value: unknown, path: string, depth: number): QuorumSet {
  if (depth > MAX_DEPTH) throw invalidQuorumSet(`${path} is nested too deeply`);
  const { threshold, members } = fieldsAt(value, path);
  if (typeof threshold !== "number" || !Number.isInteger(threshold) || threshold < 0) {
    throw invalidQuorumSet(`${path}.threshold must be a non-negative integer`);
  }
  if (!Array.isArray(members)) throw invalidQuorumSet(`${path}.members must be an array`);
  return {
    threshold,
    members: members.map((member, i) => memberAt(member, `${path}.members[${i}]`, depth)),
  };
}

function memberAt(value: unknown, path: string, depth: number): QuorumSetMember {
  const { type, args } = fieldsAt(value, path);
  if (type === "InnerSet") return { kind: "innerSet", set: quorumSetAt(args, `${path}.args`, depth + 1) };
  if (type !== "Node" || typeof args !== "string") {
    throw invalidQuorumSet(`${path} must be {"type":"Node","args":"host:port"} or an "InnerSet"`);
  }
  try {
    return memberNamed(parseResponderId(args));
  } catch (cause) {
    throw invalidQuorumSet(`${path}.args: ${reasonOf(cause)}`, cause);
  }
}

function fieldsAt(value: unknown, path: string): Readonly<Record<string, unknown>> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw invalidQuorumSet(`${path} must be an object`);
  }
  return Object.fromEntries(Object.entries(value));
}
