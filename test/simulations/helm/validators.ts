/** Checks which validators the StatefulSet controller restarts after each kind of upgrade, and what their new pods run. */
import { deepEqual, equal, match, notEqual, ok, rejects } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { RELEASES } from "../../../scripts/release/releases.ts";
import { ROOT } from "../deployment/paths.ts";
import type { Checks } from "../deployment/sandbox/sandbox.ts";
import type { Installation } from "./installation.ts";
import { BROKEN_IMAGE, listValidatorPods, startMachines } from "./machines.ts";
import { extractChart } from "./released-chart.ts";

const NODES = ["node1", "node2", "node3"];
const OLD = "registry.example.com/mobilecoin-ts:stable";
const NEW = `registry.example.com/mobilecoin-ts@sha256:${"a".repeat(64)}`;

const statefulSets = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ generation: z.number() }),
      status: z.object({ observedGeneration: z.number() }),
    }),
  ),
});

export function* validators(site: Installation): Checks {
  using _ = startMachines(site);
  // One example covers the last release with rolling updates. The other covers the latest one, and client-side apply.
  const isSgx = site.example === "sgx";
  const version = isSgx ? RELEASES.at(-1)!.version : "0.7";
  const upgrade = (values: object) => site.helm("upgrade", values);
  const readImage = (node: string) => site.get(`pod/${node}-0`, ".spec.containers[0].image");

  yield [
    `the new chart alone restarts no validator of release ${version}`,
    async () => {
      await runReleasedChart(
        site,
        version,
        `install --create-namespace --server-side=${!isSgx}`,
        createValues([]),
      );
      if (!isSgx) await expectRestarts(site, [], () => site.applyRequestedPatch(createValues([])));
      await expectRestarts(site, [], () => upgrade(createValues([])));
    },
  ];
  yield [
    "a node's new image restarts only that node",
    async () => {
      for (const [index, node] of NODES.entries()) {
        await expectRestarts(site, [node], async () =>
          match(
            await upgrade(createValues(NODES.slice(0, index + 1))),
            new RegExp(`validator ${node} restarts`),
          ),
        );
        equal(await readImage(node), NEW);
      }
    },
  ];
  yield [
    "a setting, two nodes' images and the global image restart no validator",
    async () => {
      await expectRestarts(site, [], () =>
        upgrade({ ...createValues(NODES), podLabels: { team: "ledger" } }),
      );
      await expectRestarts(site, [], () => upgrade(createValues(["node1"])));
      await expectRestarts(site, [], () => upgrade({ ...createValues([]), image: `${OLD}-2` }));
    },
  ];
  yield [
    "deleting a pod applies its pending change",
    async () => {
      // The pod is replaced immediately under the same name, so kubectl may miss the deletion that it would wait for.
      await expectRestarts(site, ["node1"], () => site.kubectl("delete pod node1-0 --wait=false"));
      equal(await readImage("node1"), `${OLD}-2`);
    },
  ];
  yield [
    "a rollback that changes every node restarts at most one",
    async () => {
      await expectRestarts(site, [], () => site.rollBack(2));
      await expectRestarts(site, ["node1"], () => site.rollBack(3));
    },
  ];
}

/** Follows the manual's procedures on an installation whose updates the chart of release 0.8 has paused. */
export function* maintenance(site: Installation): Checks {
  using _ = startMachines(site);
  const upgrade = (values: object) => site.helm("upgrade", values);
  const readServer = (node: string, field: string) =>
    site.get(`pod/${node}-0`, `.spec.containers[0].${field}`);
  const restore = () => site.shell(findCommands("restarts.md", "kubectl delete pvc"));
  const expectNoRestore = () => site.preserving("pod/node1-0 pvc/data-node1-0", () => rejects(restore()));
  const lostVotes = createValues(["node1"], { lostVotes: true });
  const broken = createValues(["node1"], { image: BROKEN_IMAGE });

  yield [
    "the restore keeps the volume of a paused node",
    async () => {
      await runReleasedChart(site, "0.7", "install --create-namespace", createValues([]));
      await expectRestarts(site, [], () => runReleasedChart(site, "0.8", "upgrade", lostVotes));
      equal(await site.get("statefulset/node1", ".spec.updateStrategy.rollingUpdate.partition"), "1");
      await expectNoRestore();
    },
  ];
  yield [
    "after one upgrade, a drained node gets the current settings, and blocks other evictions until it is ready",
    async () => {
      // The manual of release 0.8 had this patch, which makes kubectl the strategy's owner.
      await site.kubectl(
        'patch statefulset node1 --patch {"spec":{"updateStrategy":{"type":"OnDelete","rollingUpdate":null}}}',
      );
      await expectRestarts(site, [], () =>
        site.helm("upgrade --set consensus.haltAtBlock=7", createValues([])),
      );

      const machine = await site.get("pod/node2-0", ".spec.nodeName");
      await expectRestarts(site, ["node2"], async () => {
        await site.shell(`MACHINE=${machine}\n${findCommands("kubernetes-maintenance.md", "kubectl drain")}`);
        const path = `/api/v1/namespaces/${site.namespace}/pods/node3-0/eviction`;
        const eviction = { apiVersion: "policy/v1", kind: "Eviction", metadata: { name: "node3-0" } };
        match(JSON.stringify(await site.plane.call("POST", path, eviction)), /disruption budget/);
        await site.kubectl(`uncordon ${machine}`);
      });
      equal(await readServer("node2", 'env[?(@.name=="MC_HALT_AT_BLOCK")].value'), "7");
    },
  ];
  yield [
    "a node that was patched for release 0.8 can get a new image",
    async () => {
      await site.applyRequestedPatch(broken);
      await expectRestarts(site, ["node1"], () => upgrade(broken));
      equal(await readServer("node1", "image"), BROKEN_IMAGE);
    },
  ];
  yield [
    "an image that does not start is undone, even after a rollback",
    async () => {
      const commands = findCommands("kubernetes-upgrade.md", "BAD_IMAGE");
      const undo = () => site.shell(`BAD_IMAGE=${BROKEN_IMAGE}\n${commands}`);
      await site.rollBack(3);
      await upgrade(createValues([]));
      await expectRestarts(site, ["node1"], undo);
      equal(await readServer("node1", "image"), OLD);
      await expectRestarts(site, [], undo);
    },
  ];
  yield [
    "the restore replaces a volume only if the new pod will wait for its lost votes",
    async () => {
      await expectNoRestore();

      await upgrade(lostVotes);
      const volume = await site.get("pvc/data-node1-0", ".metadata.uid");
      await expectRestarts(site, ["node1"], restore);
      notEqual(await site.get("pvc/data-node1-0", ".metadata.uid"), volume);
      match(await readServer("node1", "args"), /--lost-votes/);
    },
  ];
}

async function runReleasedChart(
  site: Installation,
  version: string,
  command: string,
  values: object,
): Promise<void> {
  using chart = extractChart(RELEASES.find((release) => release.version === version)!.commit);
  await site.helm(command, values, chart.path);
}

/** Returns the first `console` block with `keyword` on a page of the manual. */
function findCommands(page: string, keyword: string): string {
  const text = readFileSync(join(ROOT, "docs/operators", page), "utf8");
  const commands = text.match(/(?<=```console\n)[^`]*/g)?.find((block) => block.includes(keyword));
  ok(commands, `${page} has no commands with ${keyword}`);
  return commands;
}

/** Returns values in which the `changed` nodes have additional `settings`. */
function createValues(changed: readonly string[], settings: object = { image: NEW }): object {
  const nodes = NODES.map((name) => ({
    name,
    clientHost: `${name}.example.com`,
    peerHost: `${name}-peer.example.com`,
    ...(changed.includes(name) ? settings : {}),
  }));
  const off = { enabled: false };
  return {
    image: OLD,
    consensus: { nodes },
    fog: off,
    postgres: off,
    walletService: off,
    gateway: off,
    explorer: off,
  };
}

/** Runs `change`, and throws unless it replaces the pods of exactly the `expected` nodes. */
async function expectRestarts(
  site: Installation,
  expected: readonly string[],
  change: () => Promise<unknown>,
): Promise<void> {
  const readPods = async () => {
    const path = `/apis/apps/v1/namespaces/${site.namespace}/statefulsets`;
    for (const { metadata, status } of statefulSets.parse(await site.plane.call("GET", path)).items)
      equal(status.observedGeneration, metadata.generation);
    const pods = await listValidatorPods(site);
    const running = pods.filter(
      ({ metadata, status }) => status.phase === "Running" && metadata.deletionTimestamp === undefined,
    );
    equal(running.length, NODES.length);
    return running.map(({ metadata }) => metadata.uid);
  };
  const before = await site.plane.eventually(readPods);
  await change();
  await site.plane.eventually(async () => {
    const after = await readPods();
    deepEqual(
      NODES.filter((_, index) => after[index] !== before[index]),
      expected,
    );
  });
}
