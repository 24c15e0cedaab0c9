import { createClient, type Transport } from "@connectrpc/connect";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { z } from "zod";
import { checkMetrics } from "./check-metrics.ts";
import { MAX_BEHIND } from "./compare-heights.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

/** The part of a consensus node's configuration that describes its state. Other servers have none. */
const NodeStatus = z.object({
  status: z.object({
    blocks_behind: z.coerce.number().default(0),
    peers_with_unknown_keys: z.array(z.object({ responder_id: z.string(), key: z.string() })).default([]),
  }),
});

/** Checks the status and the metrics that a server reports on its admin port. */
export async function checkAdminApi(check: ServerCheck, transport: Transport): Promise<ServerState> {
  const { findings, about } = check;
  const admin = createClient(AdminAPI, transport);
  const [{ configJson }, { metrics }] = await Promise.all([
    admin.getInfo({}),
    admin.getPrometheusMetrics({}),
  ]);
  const status = NodeStatus.safeParse(JSON.parse(configJson === "" ? "{}" : configJson)).data?.status;
  for (const { responder_id: peer, key } of status?.peers_with_unknown_keys ?? []) {
    findings.problem(
      about,
      `${peer} signs with the key ${key}, which does not match the network file`,
      "confirm the key with its operator, and correct consensus-msg-key in network.toml",
    );
  }
  const state = checkMetrics(check, metrics);
  const behind = status?.blocks_behind ?? 0;
  if (behind <= MAX_BEHIND) return state;
  findings.problem(
    about,
    `the node is ${behind} blocks behind the network`,
    "if the node has just started, wait for it to catch up; otherwise check that it can reach the archives in tx_source_urls",
  );
  return { isUnready: true };
}
