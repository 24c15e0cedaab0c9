import { existsSync } from "node:fs";
import type { Findings } from "../../doctor/findings.ts";
import { THIS_HOST } from "./check-host.ts";

/** Records a warning if the host has the root key. For a practice Fog, which has no users, it returns a note instead. */
export function checkRootKey(findings: Findings, rootKey: string, isPractice: boolean): string[] {
  if (!existsSync(rootKey)) return [];
  const what = "the root key is on this host, and no backup has it";
  const advice = `move ${rootKey} to offline storage, because mobilecoin fog renew needs it every year`;
  if (isPractice) return [`${what}; ${advice}`];
  findings.warning(THIS_HOST, what, advice);
  return [];
}
