/** `npm run simulate -- deployment`: checks the deployment files, and then runs them as the operator manual describes. */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { onStopSignal } from "../packages/node/service/src/run/stop-signals.ts";
import { staticChecks } from "./deployment/kubernetes/static-checks.ts";
import { LOGS, ROOT } from "./deployment/paths.ts";
import { check, type Outcome, outcomeOf, resultLine } from "./deployment/results.ts";
import { missingPrerequisite, runInSandbox } from "./deployment/sandbox/launch.ts";

const SCENARIOS = ["kubernetes", "systemd"];
const USAGE = `usage: npm run -s simulate -- deployment [--only NAME] [--deploy DIRECTORY]

Runs the containers of the Kubernetes manifests and the commands of the systemd units as local processes, in Linux
namespaces that have no outside network, and sends a Fog payment through each deployment. Logs go to ${LOGS}.
  --only NAME         run one part: static, ${SCENARIOS.join(" or ")}
  --deploy DIRECTORY  test this copy of the deploy directory
`;

const { values } = parseArgs({
  options: {
    only: { type: "string" },
    deploy: { type: "string", default: resolve(ROOT, "deploy") },
    help: { type: "boolean", short: "h", default: false },
  },
});
const parts = ["static", ...SCENARIOS].filter((part) => part === (values.only ?? part));
if (values.help || parts.length === 0) {
  process.stdout.write(USAGE);
  process.exit(values.help ? 0 : 2);
}
const deploy = resolve(values.deploy);

const interrupted = new AbortController();
using _ = onStopSignal(() => interrupted.abort());

const counts: Record<Outcome, number> = { passed: 0, failed: 0, skipped: 0 };
function print(line: string): void {
  const outcome = outcomeOf(line);
  if (outcome !== undefined) counts[outcome]++;
  process.stdout.write(`${line}\n`);
}

if (parts.includes("static")) for (const [name, run] of staticChecks(deploy)) await check(name, run, print);
// The scenarios run concurrently, because each one often waits for its servers.
await Promise.all(
  SCENARIOS.filter((scenario) => parts.includes(scenario)).map(async (scenario) => {
    const missing = missingPrerequisite();
    if (missing === undefined) await runInSandbox(scenario, deploy, print, interrupted.signal);
    else print(resultLine("skipped", `${scenario}: ${missing}`));
  }),
);
if (interrupted.signal.aborted) process.exit(130);
print(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exitCode = counts.failed === 0 ? 0 : 1;
