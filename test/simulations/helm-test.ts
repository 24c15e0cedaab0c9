/** `npm run simulate -- helm`: installs, upgrades and uninstalls the Helm chart on a temporary control plane. */
import { parseArgs } from "node:util";
import { EXAMPLES } from "../../deploy/chart.ts";
import { onStopSignal } from "../../packages/node/service/src/run/stop-signals.ts";
import { listMissing } from "../../scripts/test-run/requirements.ts";
import { check, type Outcome, resultLine } from "./deployment/results.ts";
import { ControlPlane, LOGS } from "./helm/control-plane.ts";
import { Installation } from "./helm/installation.ts";
import { adopt, apply, install, stores, upgrade } from "./helm/scenarios.ts";
import { maintenance, validators } from "./helm/validators.ts";

const USAGE = `usage: npm run -s simulate -- helm [--only TEXT]

Tests the Helm chart against a temporary Kubernetes control plane on loopback. Logs go to ${LOGS}.
Requires Helm 4, kubectl, etcd, kube-apiserver and kube-controller-manager.
  --only TEXT  run the scenarios whose name contains this text, such as validators, install, stores, upgrade, adopt, apply or adopt-sgx
`;

const { values } = parseArgs({
  options: { only: { type: "string", default: "" }, help: { type: "boolean", short: "h", default: false } },
});
const scenarios = [validators, install, stores, upgrade, adopt, apply]
  .flatMap((checks) => EXAMPLES.map((example) => ({ name: `${checks.name}-${example}`, example, checks })))
  .concat({ name: "validators-maintenance", example: "simulated", checks: maintenance })
  .filter(({ name }) => name.includes(values.only));
if (values.help || scenarios.length === 0) {
  process.stdout.write(USAGE);
  process.exit(values.help ? 0 : 2);
}

const interrupted = new AbortController();
using _ = onStopSignal(() => interrupted.abort());
const counts: Record<Outcome, number> = { passed: 0, failed: 0, skipped: 0 };
const print = (line: string) => process.stdout.write(`${line}\n`);

const missing = listMissing(["Helm 4", "Kubernetes", "Git history"]);
if (missing.length > 0) {
  counts.skipped = scenarios.length;
  print(resultLine("skipped", missing.join("\n")));
} else {
  await using plane = new ControlPlane(interrupted.signal);
  await plane.start();
  for (const { name, example, checks } of scenarios) {
    for (const [title, run] of checks(new Installation(plane, example, name))) {
      const hasPassed = await check(`${name}: ${title}`, run, print);
      counts[hasPassed ? "passed" : "failed"]++;
      if (!hasPassed) break;
    }
  }
}
print(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped`);
process.exitCode = counts.failed === 0 ? 0 : 1;
