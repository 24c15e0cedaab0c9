import { CapacityPlanner } from "../../../packages/operations/src/fog-host/planning/capacities.ts";
import { formatBytes } from "../../../packages/operations/src/fog-host/planning/format-size.ts";
import { calculateMapCosts } from "../../../packages/operations/src/fog-host/planning/map-costs.ts";

const COSTS = await calculateMapCosts();
const OUTPUTS = [1e3, 1e6, 4e6, 10e6, 20e6];

/** Returns the table of the memory that `fog run` needs. */
export function buildHostMemory(): [string[], ...string[][]] {
  const plan = (ledger: number, view: number) => {
    const planner = new CapacityPlanner(COSTS, { ledger, view, recentOutputs: 0 }, { ordinary: Infinity });
    return formatBytes(
      planner.listNeeds(planner.allocateMinimum()).reduce((sum, { needed }) => sum + needed, 0),
    );
  };
  return [
    [
      "Calculated memory with simulated enclaves",
      ...OUTPUTS.map((count) => (count < 1e6 ? "A devnet" : `${count / 1e6} million outputs`)),
    ],
    ["A new Fog", ...OUTPUTS.map((count) => plan(count, 0))],
    ["A Fog that has scanned the whole chain", ...OUTPUTS.map((count) => plan(count, count))],
  ];
}
