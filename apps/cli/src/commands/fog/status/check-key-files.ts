import { existsSync, readdirSync } from "node:fs";
import type { Findings } from "../../doctor/findings.ts";
import type { SiteFiles } from "../site/site-files.ts";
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

/** Records a problem if simulated enclaves have sealed a key and the sealing key's file is gone. A running enclave does not notice that. */
export function checkSealingKey(
  findings: Findings,
  { keys, sealRoot }: Pick<SiteFiles, "keys" | "sealRoot">,
): void {
  const hasSealedKey = existsSync(keys) && readdirSync(keys).some((name) => /^server-\d+$/.test(name));
  if (!hasSealedKey || existsSync(sealRoot)) return;
  findings.problem(
    THIS_HOST,
    `${sealRoot} is missing, so this host cannot read its ingress keys after a restart`,
    "copy it from the host's backup before you restart; see Lost keys in docs/operators/fog-maintenance.md",
  );
}
