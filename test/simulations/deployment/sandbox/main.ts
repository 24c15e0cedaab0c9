/** The first process of the sandbox. It runs one scenario, and stops at the first check that fails. */
import { basename } from "node:path";
import { kubernetesScenario } from "../kubernetes/scenario.ts";
import { HANDOVER } from "../playbook/handover.ts";
import { playbookScenario } from "../playbook/scenario.ts";
import { check } from "../results.ts";
import { systemdScenario } from "../systemd/scenario.ts";
import { Sandbox } from "./sandbox.ts";

const [name = "", deploy = "", directory = "", input = ""] = process.argv.slice(2);
const print = (line: string) => process.stdout.write(`${line}\n`);
// Do not outlive a launcher that was killed.
process.stdin.on("end", () => process.exit(1)).resume();

const handover = input === "" ? undefined : HANDOVER.parse(JSON.parse(input));
// Several copies of the playbook's scenario can run concurrently, so each has its own logs.
const sandbox = new Sandbox(basename(handover?.directory ?? name), deploy, directory);
const scenario = name === "kubernetes" ? kubernetesScenario : systemdScenario;
const checks = handover === undefined ? scenario(sandbox) : await playbookScenario(sandbox, handover);
for (const [title, run] of checks) {
  if (!(await check(`${name}: ${title}`, () => sandbox.supervise(run), print))) process.exit(1);
}
process.exit(0);
