import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { startShell } from "../../../testkit/cli/mobilecoin.ts";
import type { Site } from "../failover/site.ts";
import { CERTIFICATE_FILE, type FogHost } from "./fog-host.ts";

const CONFIGURATION = new URL("../../../../deploy/fog/haproxy.cfg", import.meta.url);

/** Starts HAProxy with the documented configuration. None of the hosts may be running yet. */
export async function startLoadBalancer(
  site: Site,
  port: number,
  [first, second]: readonly [FogHost, FogHost],
): Promise<void> {
  const [documented] = /^listen fog\n.*?(?=^defaults$)/ms.exec(readFileSync(CONFIGURATION, "utf8")) ?? [];
  if (documented === undefined) throw new Error(`${CONFIGURATION} has no section for Fog`);
  const section = documented
    .replace(/bind .*/, `bind 127.0.0.1:${port}`)
    .replace(" peers machines", "")
    .replace(/ca-file \S+ verifyhost \S+/g, `ca-file ${CERTIFICATE_FILE} verifyhost localhost`)
    .replace(/\$\{FIRST\}:\d+/g, `127.0.0.1:${first.ports.listen}`)
    .replace(/\$\{SECOND\}:\d+/g, `127.0.0.1:${second.ports.listen}`);
  const config = `global\n  maxconn 400\n  set-var proc.checked_at date(5)\n${section}`;
  writeFileSync(join(site.shell.cwd, "haproxy.cfg"), config);
  await site.adopt(startShell("exec haproxy -db -f haproxy.cfg", site.shell)).says(/no server available/);
}
