/** Runs the tasks that wait for Fog and restart a host. A script stands in for `fog status`. */
import { existsSync } from "node:fs";
import { describeProgress } from "@mobilecoin-ts/runtime/internal";
import { describe, expect, test } from "vitest";
import { describeLoading } from "../../../packages/operations/src/fog-host/run/loading-progress.ts";
import { hasAnsible, PlaybookTasks } from "./playbook-tasks.ts";

function describeStatus(
  what: string,
  { working = false, canFailOver = false, canSync = false } = {},
): string {
  const answer = { ok: canFailOver, detail: "a detail" };
  const findings = [{ kind: "problem", about: "this host", what, advice: "some advice" }];
  const sync = { ...answer, ok: canSync };
  return JSON.stringify({ working, payments: answer, sync, failover: answer, findings });
}

function describeSync(blockCount: number, targetBlockCount = 4e6): string {
  const progress = { blockCount, targetBlockCount, blocksPerSecond: 5, remainingSeconds: targetBlockCount };
  return describeStatus(`fog run is still starting: syncing the ledger: ${describeProgress(progress)}`);
}

const describeMap = (view: number) => describeStatus(describeLoading({ view }, 1e7));
const describeLag = (lag: number) =>
  describeStatus(`Fog ingest is ${lag} blocks behind the network`, { working: true });
const IDLE = describeStatus("the other host is still starting", { working: true });
const READY = describeStatus("the certificate expires soon", { working: true, canFailOver: true });

/** Runs a task file. Each host prints its statuses in turn and repeats the last, and one poll without progress is a stall. */
function runWith(tasks: PlaybookTasks, file: string, first: string[], second = [READY], variables = {}) {
  tasks.write("first", `${first.join("\n")}\n`);
  tasks.write("second", `${second.join("\n")}\n`);
  tasks.write(
    "bin/status",
    '#!/bin/sh\nhead -n 1 "$1"\n[ "$(wc -l <"$1")" = 1 ] || sed -i 1d "$1"\nexit 3\n',
    0o755,
  );
  tasks.write("bin/journalctl", "#!/bin/sh\necho the archive returned 404\n", 0o755);
  tasks.write("bin/systemctl", "#!/bin/sh\n", 0o755);
  const overrides = {
    // Ansible sets ansible_host to the host to which a task is delegated.
    fog_command: `status ${tasks.root}/{{ ansible_host }}`,
    fog_if_changed: `sh -c 'touch ${tasks.locate("restarted")}'`,
    fog_poll_seconds: 0,
    fog_stall_seconds: 0,
    fog_recovery_seconds: 0,
    ...variables,
  };
  return tasks.run([file], { overrides });
}

describe.runIf(hasAnsible && process.platform === "linux")("the playbook", () => {
  test("prints the status, and waits for as long as a host progresses", async () => {
    using tasks = new PlaybookTasks();
    const { ok, output } = await runWith(tasks, "wait-for-fog.yaml", [
      ...[999, 1000, 2000].map((count) => describeSync(count)),
      ...[50, 60].map((share) => describeStatus(`building the ledger's indexes: ${share}%`)),
      ...[5e6, 6e6, 1e7].map(describeMap),
      ...[900, 800].map(describeLag),
      READY,
    ]);
    expect(ok, output).toBe(true);
    expect(output).toContain(
      "problem: this host: fog run is still starting: syncing the ledger: 999 of 4,000,000",
    );
  });

  test("follows the other host's first sync", async () => {
    using tasks = new PlaybookTasks();
    const second = [describeSync(1), describeSync(2), READY];
    const { ok, output } = await runWith(tasks, "wait-for-fog.yaml", [IDLE, READY], second);
    expect(ok, output).toBe(true);
    expect(output).toMatch(/waiting: \[second\].* 1 of 4,000,000/);
  });

  test.for([true, false])("on one machine, waits only for users' sync, which works: %s", async (canSync) => {
    using tasks = new PlaybookTasks();
    const alone = describeStatus("this is the only host", { working: true, canSync });
    const variables = { fog_continue_on: "first" };
    const { ok, output } = await runWith(tasks, "wait-for-fog.yaml", [alone], ["no status"], variables);
    expect(ok, output).toBe(canSync);
    expect(output.includes("has made no progress")).toBe(!canSync);
  });

  test.for<[string, string[]]>([
    ["only the chain grows", [describeSync(1, 10), describeSync(1, 11), READY]],
    ["the host starts over", [describeMap(5e6), describeMap(1e6), READY]],
    ["the lag grows", [describeLag(20), IDLE, describeLag(20), describeLag(21), READY]],
  ])("fails with the host's log if %s", async ([, statuses]) => {
    using tasks = new PlaybookTasks();
    const { ok, output } = await runWith(tasks, "wait-for-fog.yaml", statuses);
    expect(ok).toBe(false);
    expect(output).toMatch(/the archive returned 404.*has made no progress/);
  });

  test.for<[string, string, boolean]>([
    ["applies the changes of a broken host immediately", describeSync(0), true],
    ["leaves a working host running, even if the other is broken", IDLE, false],
  ])("%s", async ([, status, isRestarted]) => {
    using tasks = new PlaybookTasks();
    const { ok, output } = await runWith(tasks, "restart-broken-host.yaml", [status]);
    expect(ok, output).toBe(true);
    expect(existsSync(tasks.locate("restarted"))).toBe(isRestarted);
  });

  test("applies a host's changes after a restore, without waiting for its status", async () => {
    using tasks = new PlaybookTasks();
    const variables = { fog_procedure: "failover" };
    const { ok, output } = await runWith(tasks, "restart-broken-host.yaml", ["no status"], [], variables);
    expect(ok, output).toBe(true);
    expect(existsSync(tasks.locate("restarted"))).toBe(true);
  });
});
