/** Fills the table of the Fog sizing page. The prose around it is written by hand. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { replaceGeneratedPart } from "../../../deploy/generated-part.ts";
import { formatTable } from "../../reference/markdown.ts";
import { calculateHostBytes } from "./host-memory.ts";
import { type Deployment, type Sync, sizeDeployment } from "./model.ts";
import { averageWithCold, countWalletMinute, DEPLOYMENTS, LATER_IDLE_SYNC } from "./scenarios.ts";
import { UNIT_COSTS } from "./unit-costs.ts";

export const SIZING_PAGE: string = join(import.meta.dirname, "../../../docs/operators/fog-sizing.md");

const HEADER = [
  "Deployment",
  "Outputs",
  "Cores",
  "Memory, simulated",
  "Enclave memory on SGX",
  "Peak bandwidth",
];
const HOST_OUTPUTS = [1e6, 4e6, 10e6, 20e6];

/** Returns the page with a current table. @throws Error if the page lacks its markers. */
export function buildSizingPage(): string {
  const phoneSync = averageWithCold(LATER_IDLE_SYNC);
  const rows = [
    ...HOST_OUTPUTS.map(buildHostRow),
    ...DEPLOYMENTS.map((deployment) => buildServersRow(deployment, phoneSync, "phone users")),
    ...DEPLOYMENTS.slice(-1).map((deployment) =>
      buildServersRow(deployment, countWalletMinute(), "users of this SDK"),
    ),
  ];
  return replaceGeneratedPart(
    SIZING_PAGE,
    readFileSync(SIZING_PAGE, "utf8"),
    "table",
    formatTable(HEADER, rows),
  );
}

/** A host's enclave memory depends on how its manifests were signed, so the page states it in its prose. */
function buildHostRow(outputs: number): string[] {
  return [
    "Each host",
    formatCount(outputs),
    "2",
    formatBytes(calculateHostBytes(outputs)),
    "See below",
    "Not calculated",
  ];
}

/** Returns the totals of all view and ledger servers, with oblivious outputs. */
function buildServersRow(deployment: Deployment, sync: Sync, audience: string): string[] {
  const { view, ledger, outputs, bitsPerSecond } = sizeDeployment(UNIT_COSTS, deployment, sync);
  if (outputs === undefined) throw new Error(`the output map cannot hold ${deployment.capacity} outputs`);
  return [
    `${view.servers} view and ${ledger.servers} ledger, for ${formatCount(deployment.users)} ${audience}`,
    formatCount(deployment.outputs),
    `${view.cores + ledger.cores}`,
    formatBytes(
      view.servers * view.memoryBytes + ledger.servers * (ledger.memoryBytes + outputs.memoryBytes),
    ),
    formatBytes(view.servers * view.enclaveBytes + ledger.servers * outputs.enclaveBytes),
    `${Math.ceil(bitsPerSecond / 1e6)} Mbit/s`,
  ];
}

function formatCount(count: number): string {
  return count < 1e6 ? count.toLocaleString("en-US") : `${count / 1e6} million`;
}

function formatBytes(bytes: number): string {
  return `${Math.ceil(bytes / 1e9)} GB`;
}
