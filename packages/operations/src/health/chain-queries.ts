/** The queries that compare servers with the chain. The reference's servers have no `chain_` metrics. */
import { CHAIN_METRICS, type ChainRole } from "@mobilecoin-ts/service/internal";
import { Query } from "./query.ts";

/** The labels that identify a network, a scrape target, and a server. Only the target of `fog run` has several parts. */
export const NETWORK = ["network"] as const;
export const INSTANCE = [...NETWORK, "job", "instance"] as const;
export const SERVER = [...INSTANCE, "part"] as const;

/** Selects a fact that servers report about their position on the chain. */
export function selectFact(fact: keyof typeof CHAIN_METRICS, ...roles: ChainRole[]): Query {
  return Query.select(CHAIN_METRICS[fact].name, roles.length === 0 ? {} : { role: { oneOf: roles } });
}

/** Selects an operation of one of the reference's gauges. */
export function selectGauge(group: string, op: string): Query {
  return Query.select(`${group}_gauge`, { op });
}

/** Returns the higher value of two queries, or the only one that exists. */
function takeHigher(a: Query, b: Query): Query {
  return a.apply(">", b).or(b).or(a);
}

export const LEDGER_BLOCKS = selectGauge("ledger_db", "num_blocks");

/**
 * The network's height: the most that any server has, or that a follower knows to exist. Validators and explorers repeat the
 * claim of a single peer, so their view of the network does not count against other servers.
 */
export const NETWORK_BLOCKS = LEDGER_BLOCKS.or(
  takeHigher(selectFact("sourceBlocks"), selectFact("networkBlocks", "ledger-sync", "wallet-service")),
).maxBy(...NETWORK);

/** Returns the number of blocks by which each height is below the network's. */
export function measureDistance(heights: Query): Query {
  return NETWORK_BLOCKS.applyToEach("-", heights, NETWORK);
}

/** The time after which a server whose height has not changed may no longer lag at all. */
const STALL_WINDOW = "5m";

/** Returns each height's lag if it exceeds `limit`, or if the height is behind and not advancing. */
export function findBehind(heights: Query, limit: number, lag = measureDistance(heights)): Query {
  // A new Fog view reports no blocks until ingest has scanned its first one, which is not a stall.
  const stalledLimits = heights.keepUnchanged(STALL_WINDOW).apply(">", 0).apply("*", 0);
  return lag.apply(">", stalledLimits.or(heights.apply("*", 0).apply("+", limit)));
}

/** Applies `findBehind` to heights and the targets that the same servers report. */
export function findBehindTarget(heights: Query, limit: number, targets: Query): Query {
  return findBehind(heights, limit, targets.maxBy(...SERVER).applyToEach("-", heights, SERVER));
}

/** Returns the servers that are behind their source or the network. */
export function findLagging(limit: number, ...roles: ChainRole[]): Query {
  return findBehind(selectFact("servedBlocks", ...roles), limit);
}

/** Returns the stores and routers that are behind the lower of the network and their range's end. */
export function findLaggingInRange(limit: number, ...roles: ChainRole[]): Query {
  const served = selectFact("servedBlocks", ...roles);
  const lag = measureDistance(served);
  const remaining = selectFact("rangeEnd", ...roles).apply("-", served);
  return findBehind(served, limit, remaining.apply("<", lag).or(lag));
}

/** Drops the servers that report `chain_` metrics from a query over the reference's metrics. */
export function keepReferenceServers(query: Query): Query {
  return query.unless(selectFact("servedBlocks"), SERVER);
}

/** Labels a result for a whole network with its active ingest servers, if it has any. */
export function attributeToIngest(query: Query): Query {
  const active = selectGauge("fog_ingest", "mode_is_active").apply("==", 1).maxWithout("op");
  return query.applyToEach("*", active, NETWORK).or(query, NETWORK);
}
