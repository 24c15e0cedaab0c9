/** Upgrades a running site to a copy of its release with other enclaves, while payments flow. */
import assert from "node:assert/strict";
import type { Network } from "@mobilecoin-ts/sdk";
import { packWithOtherEnclaves } from "../../../testkit/package/other-enclaves.ts";
import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import type { Ansible } from "./ansible.ts";
import type { FogUser } from "./fog-user.ts";
import { repeatRun, withoutChanges } from "./inspection.ts";
import { HOST_DIRECTORY, type Machine, STORAGE_MOUNT } from "./machine.ts";
import type { Site } from "./site.ts";

/** A retired key is finished after this many blocks. */
const RETIREMENT_BLOCKS = 102;
const COUNT_PREVIOUS_SERVERS = "ps -eo args= | grep -c '[f]og-ingest-server --state-file' || true";

interface UpgradeOptions {
  readonly site: Site;
  readonly machines: readonly Machine[];
  readonly ansible: Ansible;
  readonly user: FogUser;
  /** Runs an event while payments flow. Throws if one is lost, or is delayed for too long. */
  readonly whilePaying: (event: string, run: () => Promise<void>) => Promise<void>;
}

/** Returns the checks of an upgrade, which must follow those that take Fog live. */
export function listUpgradeChecks(sandbox: Sandbox, options: UpgradeOptions): Checks {
  const { site, machines, ansible, user, whilePaying } = options;
  const runOnEach = (command: string) => Promise.all(machines.map((machine) => machine.run(command)));
  const describeServices = () =>
    runOnEach(
      "systemctl show --property InvocationID mobilecoin-fog && readlink -f $(command -v mobilecoin)",
    );
  const waitForPreviousServers = (count: number) =>
    sandbox.eventually(async () =>
      assert.deepEqual(
        await runOnEach(COUNT_PREVIOUS_SERVERS),
        machines.map(() => `${count}`),
      ),
    );

  return Object.entries({
    "new enclaves are rejected until a first run has prepared them": async () => {
      site.changeSettings({ fog_package: packWithOtherEnclaves(site.tarball, site.directory) });
      await withoutChanges(machines, () =>
        ansible.expectRejection("without fog_switch_enclaves first", "fog_switch_enclaves"),
      );
    },

    "the first run trusts both releases, and restarts nothing": async () => {
      const before = await describeServices();
      await ansible.complete();
      await repeatRun(ansible, machines);
      assert.deepEqual(await describeServices(), before);
      assert.deepEqual(countTrusted(user.updateNetwork()), [2, 2, 2]);
    },

    "the second run switches both hosts during payments, rotates the key, and backs it up": async () => {
      await whilePaying("the hosts switch to new enclaves", async () => {
        await ansible.complete("fog_switch_enclaves");
      });
      await waitForPreviousServers(1);
      for (const machine of machines) {
        const sealed = await machine.run(`cat ${HOST_DIRECTORY}/keys/*.enclave | sort -u`);
        const backup = `${STORAGE_MOUNT}/host-${machine.address}.tar`;
        assert.equal(await machine.run(`tar -xOf ${backup} --wildcards '*.enclave' | sort -u`), sealed);
        assert.equal(sealed.split("\n").length, 2);
      }
    },

    "the previous ingest servers return after a power cut": async () => {
      await Promise.all(machines.map((machine) => machine.powerOff()));
      await Promise.all(machines.map((machine) => machine.boot()));
      await waitForPreviousServers(1);
      await user.receive(1);
    },

    "once the old key is finished, its servers stop, and wallets trust only the new enclaves": async () => {
      await user.addBlocks(RETIREMENT_BLOCKS);
      await waitForPreviousServers(0);
      await ansible.complete("fog_switch_enclaves");
      assert.deepEqual(countTrusted(user.updateNetwork()), [1, 1, 1]);
      await waitForPreviousServers(0);
      await user.receive(1);
    },
  });
}

function countTrusted({ trust }: Network): number[] {
  return [trust.fogIngest, trust.fogView, trust.fogLedger].map(({ length }) => length);
}
