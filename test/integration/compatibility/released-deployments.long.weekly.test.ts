/** Checks the chart, the shop's directory and the alert rules against installations of the previous release. */
import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { describe, expect, type TestContext, test } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { CHART, EXAMPLES, renderChart } from "../../../deploy/chart.ts";
import { VERSION } from "../../../packages/base/runtime/src/version.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { RELEASES } from "../../../scripts/release/releases.ts";
import { listMissing, type Requirement } from "../../../scripts/test-run/requirements.ts";
import { stepsOf } from "../../testkit/cli/terminal.ts";
import { type OtherCommit, otherCommit } from "../../testkit/commits/other-commit.ts";
import { type ContainerSpec, containersOf, named, podTemplate } from "../../testkit/kubernetes/pod-schema.ts";
import { findRuleTestFailures } from "../../testkit/monitoring/rule-tests.ts";
import { createMachine } from "../shop/machine.ts";

const root = join(import.meta.dirname, "../../..");
const manifest = z.object({
  kind: z.string(),
  metadata: named.loose(),
  spec: z.looseObject({ template: podTemplate.optional() }),
});
const ruleTests = z.looseObject({ tests: z.array(z.looseObject({ input_series: z.array(z.unknown()) })) });

/** Returns the specification of each object, by `Kind/name`. */
function renderSpecs(chart: string, values: object) {
  const objects = z.array(manifest).parse([...renderChart(undefined, values, chart).values()].flat());
  return new Map(objects.map(({ kind, metadata, spec }) => [`${kind}/${metadata.name}`, spec]));
}

/** Adds the output capacity to values that lack it, because the chart has no default. */
function stateOutputCapacity(values: object): object {
  const ledger = z
    .looseObject({ obliviousOutputs: z.union([z.number(), z.string()]).default(0) })
    .prefault({});
  const { fog } = z.object({ fog: z.looseObject({ ledger }).prefault({}) }).parse(values);
  const obliviousOutputs = fog.ledger.obliviousOutputs || "off";
  return { ...values, fog: { ...fog, ledger: { ...fog.ledger, obliviousOutputs } } };
}

/** An ingress may gain paths, but must keep each one that it had. */
function allowNewPaths(spec: object): object {
  const rule = z.looseObject({ http: z.object({ paths: z.array(z.looseObject({})) }) });
  const { rules } = z.object({ rules: z.array(rule) }).parse(spec);
  return {
    ...spec,
    rules: rules.map((old) => ({ ...old, http: { paths: expect.arrayContaining(old.http.paths) } })),
  };
}

/** Separates the requests of a container's probes from its other settings. */
function splitContainer({ startupProbe, livenessProbe, readinessProbe, ...settings }: ContainerSpec) {
  const probes = [startupProbe, livenessProbe, readinessProbe].map(
    (probe) => probe?.httpGet ?? probe?.grpc ?? probe?.tcpSocket ?? probe?.exec,
  );
  return { probes, settings };
}

/** A container may gain variables and ports, which an older image ignores. It would fail a probe that it does not know. */
function expectCompatible(name: string, old: ContainerSpec, current: ContainerSpec): void {
  const before = splitContainer(old);
  const after = splitContainer(current);
  for (const probe of after.probes) expect(before.probes, name).toContainEqual(probe);
  expect(after.settings, name).toEqual({
    ...before.settings,
    env: expect.arrayContaining(old.env),
    ports: expect.arrayContaining(old.ports),
  });
}

/** Returns the first block of commands with `keyword` in a checkout's shop guide. */
function findShopStep(checkout: string, keyword: string): string {
  const step = stepsOf(join(checkout, "docs/wallet-service/shop.md")).find(({ commands }) =>
    commands.includes(keyword),
  );
  if (step === undefined) throw new Error(`the shop guide has no step with ${keyword}`);
  return step.commands;
}

describe.each(RELEASES.slice(-1))("release $version", { timeout: 900_000 }, ({ version }) => {
  function checkOut(skip: TestContext["skip"], needs: readonly Requirement[]): OtherCommit {
    const missing = listMissing(["Git history", ...needs]);
    skip(missing.length > 0, missing.join("; "));
    return otherCommit(version);
  }

  test("the chart suits its values and images, and restarts no validator", ({ skip }) => {
    const chart = join(checkOut(skip, ["Helm 4"]).directory, "deploy/helm");
    const read = (file: string) => z.looseObject({}).parse(parse(readFileSync(join(chart, file), "utf8")));
    const defaults = read("values.yaml");
    const objectStore = z.object({ image: z.string() }).parse(defaults.objectStore);
    const fog = { shards: ["0-10", "10-20", "20-30"], view: { routers: 3 }, ingest: { replicas: 3 } };

    for (const own of [{}, defaults, { fog }, ...EXAMPLES.map((name) => read(`examples/${name}.yaml`))]) {
      const values = stateOutputCapacity({
        image: defaults.image,
        objectStore: { image: objectStore.image },
        ...own,
      });
      const current = renderSpecs(CHART, values);
      for (const [name, { template, ...spec }] of renderSpecs(chart, values)) {
        // This policy gains a port for each new metrics endpoint.
        if (name === "NetworkPolicy/metrics") continue;
        expect(current.get(name), name).toMatchObject(
          name.startsWith("Ingress/") ? allowNewPaths(spec) : spec,
        );
        if (template === undefined) continue;

        if (template.metadata.labels.app === "consensus-node")
          expect(current.get(name), name).toHaveProperty("updateStrategy.type", "OnDelete");
        const pod = podTemplate.parse(current.get(name)?.template);
        const { containers, initContainers, ...settings } = template.spec;
        expect(pod, name).toMatchObject({ metadata: template.metadata, spec: settings });
        expect(containersOf(pod), name).toHaveLength(containers.length + initContainers.length);
        for (const [index, old] of containersOf(template).entries())
          expectCompatible(name, old, containersOf(pod)[index]!);
      }
    }
  });

  test("the alert rules judge its sample metrics as its own rules did", ({ skip }) => {
    const { directory, node } = checkOut(skip, ["Prometheus"]);
    const script = `import { alertTests } from "./deploy/monitoring/alerts.ts";
      console.log(JSON.stringify(alertTests(process.argv[1])));`;
    const args = ["--input-type=module", "--eval", script, join(root, "deploy/monitoring/alerts.yaml")];
    const output = execFileSync(node, args, { cwd: directory, encoding: "utf8" });
    const samples = ruleTests.parse(JSON.parse(output));
    expect(findRuleTestFailures(samples)).toBeUndefined();
  });

  test("its shop runs the new version after the guide's upgrade, and keeps its data", async ({ skip }) => {
    const release = checkOut(skip, ["Compose", "Caddy", "OpenSSL", "curl", "jq"]);
    await using parts = new AsyncDisposableStack();
    const { path } = parts.use(mkdtempDisposableSync(join(tmpdir(), "released-shop-")));
    const devnet = await Devnet.start(join(path, "net"), {
      topology: "single",
      fog: true,
      walletService: false,
      anyPorts: true,
    });
    parts.defer(() => devnet.close());
    const [tlsPort] = await freePorts(1);
    const shop = parts.use(await createMachine());
    const runOldStep = (keyword: string) =>
      shop.run(
        findShopStep(release.directory, keyword)
          .replace("mainnet", z.string().parse(devnet.plan.services?.app))
          .replace("pay.shop.example", `localhost:${tlsPort}`),
      );

    await shop.run(`cd '${release.directory}'`);
    for (const keyword of ["mkdir", "save NETWORK"]) await runOldStep(keyword);
    shop.addImage(await shop.run("docker-compose config --images wallet"), release);
    for (const keyword of ["compose up", "create_account"]) await runOldStep(keyword);
    await shop.run('save SHOP_KEY "$(wallet new-key shop --scopes invoices)"');
    await runOldStep("checkout_url");
    const state = await runOldStep("invoice.state");
    expect(await shop.run("docker compose exec -T wallet mobilecoin --version")).toContain(version);

    await shop.run(`cd '${root}'\n${findShopStep(root, "shop-before")}`);
    expect(await shop.run(findShopStep(root, "--force-recreate"))).toContain(VERSION);
    expect(await runOldStep("invoice.state")).toBe(state);
    expect(await shop.run("ls ~/shop-before-*/backups")).toMatch(/\.backup$/);
  });
});
