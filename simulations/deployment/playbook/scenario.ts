import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import type { Handover } from "./handover.ts";
import { keepSite } from "./keep.ts";
import { createSite } from "./site.ts";

export async function playbookScenario(sandbox: Sandbox, handover: Handover): Promise<Checks> {
  const site = await sandbox.supervise(() => createSite(sandbox, handover));
  if (handover.isKept) await keepSite(site, handover.pidFile);
  return [];
}
