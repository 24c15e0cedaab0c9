import { DevnetError } from "../error.ts";
import { settleNetworkPlan } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import type { RunningNodes } from "./running-nodes.ts";

/** The number of attempts to find free ports. */
const PORT_ATTEMPTS = 3;

/**
 * Starts all nodes and returns the final plan. If another process takes a port after it is probed but before a node
 * listens on it, the whole network moves to other ports.
 */
export async function startNodes(nodes: RunningNodes, settled: NetworkPlan): Promise<NetworkPlan> {
  let plan = settled;
  for (let attempt = 1; ; attempt++) {
    try {
      await nodes.startAll(plan);
      return plan;
    } catch (error) {
      const mayMove = error instanceof DevnetError && error.code === "PortTaken" && attempt < PORT_ATTEMPTS;
      if (!mayMove) throw error;
      plan = await settleNetworkPlan(plan, true);
    }
  }
}
