/** Checks which validators the StatefulSet controller restarts after each kind of upgrade. */
import { deepEqual, equal, match } from "node:assert/strict";
import { RELEASES } from "../../scripts/release/releases.ts";
import type { Checks } from "../deployment/sandbox/sandbox.ts";
import type { Installation } from "./installation.ts";
import { extractChart } from "./released-chart.ts";

const NODES = ["node1", "node2", "node3"];
const OLD = "registry.example.com/mobilecoin-ts:stable";
const NEW = `registry.example.com/mobilecoin-ts@sha256:${"a".repeat(64)}`;

export function* validators(site: Installation): Checks {
  // One example covers each of the two previous releases, and each of Helm's ways to apply objects.
  const isSgx = site.example === "sgx";
  const release = RELEASES.at(isSgx ? -1 : -2)!;
  const upgrade = (values: object) => site.helm("upgrade", values);
  const readImage = (node: string) => site.get(`pod/${node}-0`, ".spec.containers[0].image");

  yield [
    `the new chart alone restarts no validator of release ${release.version}`,
    async () => {
      using chart = extractChart(release.commit);
      await site.helm(`install --create-namespace --server-side=${!isSgx}`, createValues([]), chart.path);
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
      await expectRestarts(site, ["node1"], () => site.kubectl("delete pod node1-0"));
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

function createValues(upgraded: readonly string[]): object {
  const nodes = NODES.map((name) => ({
    name,
    clientHost: `${name}.example.com`,
    peerHost: `${name}-peer.example.com`,
    image: upgraded.includes(name) ? NEW : undefined,
  }));
  return { image: OLD, consensus: { nodes }, fog: { enabled: false } };
}

/** Runs `change`, and throws unless it replaces the pods of exactly the `expected` nodes. */
async function expectRestarts(
  site: Installation,
  expected: readonly string[],
  change: () => Promise<unknown>,
): Promise<void> {
  const readPods = async () => {
    const read = (path: string) =>
      site.get("statefulsets --selector app=consensus-node", `.items[*].${path}`);
    deepEqual(await read("status.observedGeneration"), await read("metadata.generation"));
    return site.identify(`pods ${NODES.map((node) => `${node}-0`).join(" ")}`);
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
