/** Runs the tasks that restore and back up the database. Scripts stand in for the programs, and record their calls. */
import { describe, expect, test } from "vitest";
import { hasAnsible, PlaybookTasks } from "./playbook-tasks.ts";

const HOSTS = { first: { fog_private_address: "192.0.2.12" }, second: { fog_private_address: "192.0.2.11" } };

function createTasks(programs: Readonly<Record<string, string>>): PlaybookTasks {
  const tasks = new PlaybookTasks();
  tasks.write("calls", "");
  for (const [name, body] of Object.entries(programs))
    tasks.write(`bin/${name}`, `#!/bin/sh\necho "${name} $*" >>${tasks.locate("calls")}\n${body}\n`, 0o755);
  return tasks;
}

describe.runIf(hasAnsible && process.platform === "linux")("the playbook", () => {
  test.for([
    ["the lost machine", "192.0.2.11", false],
    ["its own machine", "192.0.2.12", true],
    ["a similar address", "192.0.2.110", true],
  ] as const)("restores the database for a host that uses %s", async ([, address, isStopped]) => {
    using tasks = createTasks({
      systemctl: "printf 'LoadState=loaded\\nActiveState=active\\n'",
      // The run ends at the restore.
      "if-changed": "exit 1",
    });
    tasks.write(
      "host/fog.toml",
      `database = "postgres://fog:secret@${address}:5432/fog?sslmode=verify-ca"\n`,
    );
    const { output } = await tasks.run(["set-up-database.yaml"], {
      hosts: HOSTS,
      vars: {
        fog_procedure: "failover",
        fog_continue_on: "first",
        fog_machine: { has_host: true, has_host_files: true, has_database: false },
      },
      overrides: { fog_host_directory: tasks.locate("host"), fog_if_changed: "if-changed" },
    });
    expect(tasks.read("calls"), output).toContain("restore-database.sh");
    expect(tasks.read("calls").includes("stop mobilecoin-fog")).toBe(isStopped);
  });

  test.for([0, 1, 10])(
    "creates a backup only for a gap, if the archive's check exits with %i",
    async (status) => {
      using tasks = createTasks({
        "if-changed": "echo unchanged",
        runuser: `case $* in *check-archive.sh) exit ${status} ;; esac`,
        // The real program would remove the alert markers of this machine's postgres user.
        rm: 'case $* in *fog-backup*) ;; *) exec /bin/rm "$@" ;; esac',
      });
      const { ok, output } = await tasks.run(["start-backups.yaml"], {
        overrides: { fog_if_changed: "if-changed" },
      });
      expect(ok, output).toBe(true);
      expect(/^runuser .*back-up\.sh$/m.test(tasks.read("calls"))).toBe(status === 10);
      expect(output).toContain(`changed=${Number(status === 10)}`);
    },
  );
});
