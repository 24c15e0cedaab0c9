/** Runs the first stage of an upgrade on SGX with Ansible. Scripts stand in for the release, and directories for the machines. */
import { execFileSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { hasAnsible, PlaybookTasks } from "./playbook-tasks.ts";

const MACHINES = ["first", "second"];

test.skipIf(!hasAnsible)(
  "the first run stops for the signature, and then prepares both hosts with the same files",
  async () => {
    using tasks = new PlaybookTasks();
    const release = tasks.locate("release");
    tasks.write(
      "package/deploy/install.sh",
      `[ "$1" = --no-switch ] && echo Installed ${release}/bin/mobilecoin.mjs`,
    );
    execFileSync("tar", ["-czf", "package.tgz", "package"], { cwd: tasks.root });
    tasks.write("release/lib/cli/commands/enclave/enclaves.lock.json", "the lock");
    tasks.write("release/bin/mobilecoin.mjs", '#!/bin/sh\necho "$@" >wallets.json\n', 0o755);
    tasks.write("bin/runuser", '#!/bin/sh\nshift 3\nexec "$@"\n', 0o755);
    for (const name of MACHINES) {
      tasks.write(`${name}/state/.keep`, "");
      tasks.write(`${name}/host/fog.toml`, `ledger_manifest = "${tasks.locate(name)}/enclaves/fog-ledger"\n`);
      tasks.write(`${name}/enclaves/fog-ledger.manifest.sgx`, 'MC_SIGNED_OUTPUT_CAPACITY = "25165824"\n');
      tasks.write(`${name}/enclaves/files/old/node`, `in use on ${name}`);
    }
    const machine = `${tasks.root}/{{ inventory_hostname }}`;
    const overrides = {
      fog_package: tasks.locate("package.tgz"),
      fog_network: "mainnet",
      fog_database_machine: "first",
      fog_is_prepared: false,
      fog_next_set: "next",
      fog_state_directory: `${machine}/state`,
      fog_host_directory: `${machine}/host`,
      fog_enclaves_directory: `${machine}/enclaves`,
      fog_signing_key: `${machine}/enclave-key.pem`,
    };
    const prepare = () => tasks.run(["prepare-upgrade.yaml"], { pattern: "all", overrides });

    const unsigned = await prepare();
    expect(unsigned.ok).toBe(false);
    expect(unsigned.output).toContain(
      `sh ${release}/deploy/fog/sign-enclaves.sh 25165824 next ${release}/bin/mobilecoin.mjs`,
    );
    for (const name of MACHINES)
      expect(existsSync(tasks.locate(`${name}/state/prepared-enclaves.json`))).toBe(false);
    expect(existsSync(tasks.locate("wallets.json"))).toBe(false);

    tasks.write("second/enclaves/next/fog-view.sig", "signed");
    tasks.write("second/enclaves/files/new/node", "newer");
    tasks.write("first/enclaves/.copy/next/fog-view.sig", "interrupted");
    expect(await prepare()).toMatchObject({
      ok: true,
      output: expect.stringContaining("fog_switch_enclaves=true"),
    });
    expect(readdirSync(tasks.locate("first/enclaves")).sort()).toEqual([
      "files",
      "fog-ledger.manifest.sgx",
      "next",
    ]);
    expect(
      ["next/fog-view.sig", "files/new/node", "files/old/node"].map((path) =>
        tasks.read(`first/enclaves/${path}`),
      ),
    ).toEqual(["signed", "newer", "in use on first"]);
    expect(tasks.read("wallets.json")).toContain(
      `--view-manifest ${tasks.locate("first/enclaves/next/fog-view")}`,
    );
    for (const name of MACHINES) expect(tasks.read(`${name}/state/prepared-enclaves.json`)).toBe("the lock");
  },
);
