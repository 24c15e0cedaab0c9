import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { healthRoutes, startServer } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { EXAMPLES, hasHelm } from "../../../deploy/chart.ts";
import { ANSWERS, type SettingKind } from "../../../deploy/reference/equivalents.ts";
import { SERVERS } from "../../../deploy/servers.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { readExample, templateOf } from "../../testkit/kubernetes/manifests.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
/** The settings in the reference's deployment files, and the files that contain them. */
const SETTINGS: Readonly<Record<SettingKind, Readonly<Record<string, readonly string[]>>>> = JSON.parse(
  readFileSync(join(root, "deploy/reference/settings.json"), "utf8"),
);

const isHelmMissing = !hasHelm();
const examples = isHelmMissing ? [] : EXAMPLES.map((example) => readExample(example));
const helps = new Map<string, string>();

/** Returns a command's help text with whitespace collapsed. Fails if the command does not exist. */
async function helpOf(command: string): Promise<string> {
  const known = helps.get(command);
  if (known !== undefined) return known;
  const { out } = await mobilecoinHere([...command.split(" "), "--help"]);
  const help = out.replaceAll(/\s+/g, " ");
  expect(help).toContain(`Usage: mobilecoin ${command} `);
  helps.set(command, help);
  return help;
}

function takes(help: string, name: string): boolean {
  return name.startsWith("--") ? help.includes(` ${name} `) : new RegExp(`(env: |\\$)${name}\\b`).test(help);
}

test("every setting in the reference's deployment files is documented once, and unchanged settings are accepted", async () => {
  const wrong: string[] = [];
  for (const kind of ["variable", "flag", "port", "path", "probe"] as const) {
    const responded = ANSWERS[kind].flatMap(({ names }) => names);
    expect(responded.toSorted()).toEqual(Object.keys(SETTINGS[kind]).toSorted());
    for (const { names, same = [] } of ANSWERS[kind]) {
      for (const command of same) {
        const help = await helpOf(command);
        wrong.push(...names.filter((name) => !takes(help, name)).map((name) => `${command}: ${name}`));
      }
    }
  }
  expect(wrong).toEqual([]);
});

test("units use only existing commands", async () => {
  for (const { command } of SERVERS) await helpOf(command);
});

test("the chart uses only existing commands, flags and variables", async ({ skip }) => {
  skip(isHelmMissing, "Helm 4 is not installed");
  const wrong = new Set<string>();
  for (const objects of examples) {
    for (const object of objects) {
      const { spec } = templateOf(object) ?? {};
      for (const { name, env = [], args, image } of [
        ...(spec?.initContainers ?? []),
        ...(spec?.containers ?? []),
      ]) {
        if (!image.includes("/mobilecoin-ts:") || args === undefined) continue;
        // The command's name ends before the first path or flag.
        const help = await helpOf(args.join(" ").replace(/ [/-].*/, ""));
        const flags = args.filter((word) => word.startsWith("--"));
        for (const setting of [...flags, ...env.map((variable) => variable.name)]) {
          if (setting !== "POD_NAME" && !takes(help, setting)) wrong.add(`${name}: ${setting}`);
        }
      }
    }
  }
  expect([...wrong]).toEqual([]);
});

test("the reference of the values lists the resources that the chart derives", ({ skip }) => {
  skip(isHelmMissing, "Helm 4 is not installed");
  const page = readFileSync(join(root, "docs/reference/helm-values.md"), "utf8");
  const [simulated = [], sgx = []] = examples.map((objects) =>
    objects.flatMap((object) => {
      const { spec } = templateOf(object) ?? {};
      const sidecars = spec?.initContainers?.filter(({ restartPolicy }) => restartPolicy === "Always") ?? [];
      return spec?.restartPolicy === "OnFailure" ? [] : [...sidecars, ...(spec?.containers ?? [])];
    }),
  );
  const values = readFileSync(join(root, "deploy/helm/values.yaml"), "utf8");
  const derived = simulated.filter(({ name }) => !new RegExp(`^  ${name}: .*memory:`, "m").test(values));
  const rows = derived.map(({ name, resources }) => {
    const onSgx = sgx.find((container) => container.name === name)?.resources?.requests?.memory;
    return `| \`${name}\` | ${resources?.requests?.cpu} | ${resources?.requests?.memory} | ${onSgx} |`;
  });
  const table = /^\| Container \|.*\n(\|.*\n)+/m.exec(page)?.[0];
  expect(new Set(table?.match(/^\| `.*/gm))).toEqual(new Set(rows));
});

test("the container's health check queries the server", async () => {
  let status: "SERVING" | "NOT_SERVING" = "SERVING";
  const server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: (router) => healthRoutes(router, { status: () => status }),
  });
  const check = async () => {
    const uri = `insecure-mc://0.0.0.0:${server.port}/`;
    const requesting = spawn(process.execPath, [join(root, "deploy/container/health.mjs")], {
      env: { ...process.env, MC_CLIENT_LISTEN_URI: uri },
    });
    const [code] = await once(requesting, "exit");
    return code;
  };
  expect(await check()).toBe(0);
  status = "NOT_SERVING";
  expect(await check()).toBe(1);
  await server.close();
  expect(await check()).toBe(1);
});
