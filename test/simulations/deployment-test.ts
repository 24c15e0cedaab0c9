/** `npm run simulate -- deployment`: checks the deployment files, and then runs them as the operator manual describes. */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { onStopSignal } from "../../packages/node/service/src/run/stop-signals.ts";
import { listMissing } from "../../scripts/test-run/requirements.ts";
import { staticChecks } from "./deployment/kubernetes/static-checks.ts";
import { LOGS, ROOT } from "./deployment/paths.ts";
import { PLAYBOOK_SCENARIOS } from "./deployment/playbook/handover.ts";
import { findPlaybookObstacle, runPlaybookScenario } from "./deployment/playbook/launch.ts";
import { check, type Outcome, outcomeOf, resultLine } from "./deployment/results.ts";
import { missingPrerequisite, runInSandbox } from "./deployment/sandbox/launch.ts";

const SCENARIOS = ["kubernetes", "systemd"];
const USAGE = `usage: npm run -s simulate -- deployment [--only NAME] [--deploy DIRECTORY] [--package FILE] [--keep]

Runs the containers of the rendered Helm chart and the commands of the systemd units as local processes, in Linux
namespaces that have no outside network, and sends a Fog payment through each deployment. Logs go to ${LOGS}.
The static and kubernetes parts require Helm 4.
  --only NAME         run one part: static, ${[...SCENARIOS, ...PLAYBOOK_SCENARIOS].join(", ")}
  --deploy DIRECTORY  test this copy of the deploy directory

The last three parts run only if they are named, and need root. They boot Debian machines, which can reach only the package
registries, and take Fog live with the release's Ansible playbook: on its built-in database (playbook), on a Patroni
cluster (patroni), or on one and then the other (move).
  --package FILE      use this packed release (default: pack the checkout)
  --keep              boot the machines, print how to use them by hand, and wait for Ctrl-C
`;

const { values } = parseArgs({
  options: {
    only: { type: "string" },
    deploy: { type: "string", default: resolve(ROOT, "deploy") },
    package: { type: "string" },
    keep: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
const parts = ["static", ...SCENARIOS].filter((part) => part === (values.only ?? part));
const playbookScenario = PLAYBOOK_SCENARIOS.find((name) => name === values.only);
const hasPlaybookOptions = values.keep || values.package !== undefined;
if (values.help || (playbookScenario === undefined && (parts.length === 0 || hasPlaybookOptions))) {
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

const launch = { deploy, print, signal: interrupted.signal };
const [missingHelm] = listMissing(["Helm 4"]);
if (parts.includes("static")) {
  if (missingHelm !== undefined) print(resultLine("skipped", `static: ${missingHelm}`));
  else for (const [name, run] of staticChecks(deploy)) await check(name, run, print);
}
// The scenarios run concurrently, because each one often waits for its servers.
await Promise.all(
  SCENARIOS.filter((scenario) => parts.includes(scenario)).map(async (scenario) => {
    const missing = missingPrerequisite() ?? (scenario === "kubernetes" ? missingHelm : undefined);
    if (missing === undefined) await runInSandbox(scenario, launch);
    else print(resultLine("skipped", `${scenario}: ${missing}`));
  }),
);
if (playbookScenario !== undefined) {
  const obstacle = findPlaybookObstacle();
  if (obstacle === undefined)
    await runPlaybookScenario({
      ...launch,
      scenario: playbookScenario,
      tarball: values.package,
      isKept: values.keep,
    });
  else print(resultLine("skipped", `${playbookScenario}: ${obstacle}`));
}
if (interrupted.signal.aborted) process.exit(130);
print(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exitCode = counts.failed === 0 ? 0 : 1;
