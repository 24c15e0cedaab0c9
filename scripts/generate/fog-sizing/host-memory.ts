import { CapacityPlanner } from "../../../packages/operations/src/fog-host/planning/capacities.ts";
import { calculateMapCosts } from "../../../packages/operations/src/fog-host/planning/map-costs.ts";

const COSTS = await calculateMapCosts();

/** Returns the least memory that `fog run` needs with simulated enclaves, once it has scanned a whole chain. */
export function calculateHostBytes(outputs: number): number {
  const contents = { ledger: outputs, view: outputs, recentOutputs: 0 };
  const planner = new CapacityPlanner(COSTS, contents, { ordinary: Infinity });
  return planner.listNeeds(planner.allocateMinimum()).reduce((sum, { needed }) => sum + needed, 0);
}
