import { execFile } from "node:child_process";
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { consensusEnclaveBundle } from "@mobilecoin-ts/consensus/enclave";
import { connectNetwork, localNetwork } from "@mobilecoin-ts/sdk";
import { build as buildWithEsbuild } from "esbuild";
import { build as buildWithVite } from "vite";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { oldestBrowsers, readManifest } from "../../../scripts/package/workspace.ts";
import { Pages } from "../../testkit/browser/pages.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { checkGrowth, measureBundles, measureImport } from "../../testkit/package/bundle-sizes.ts";
import { installClient } from "../../testkit/package/client-checks.ts";
import {
  buildPackages,
  type InstalledNetwork,
  installIn,
  type NodeVersions,
  nodeVersions,
  onNode,
  payOver,
  startNetwork,
  type Tarballs,
} from "../../testkit/package/installed-package.ts";
import { makePayment } from "../browser/payment.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));
const run = promisify(execFile);

const CLIENT = "@mobilecoin-ts/client";

let directory: string;
let tarballs: Tarballs;
let node: NodeVersions;
let network: InstalledNetwork;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "installed-"));
  [node, tarballs] = await Promise.all([nodeVersions(), buildPackages()]);
  await installIn(directory, [tarballs.whole, tarballs.client], node.oldest);
  network = await startNetwork(directory, node.oldest);
});

afterAll(async () => {
  await network?.end();
  rmSync(directory, { recursive: true, force: true });
});

const builtDirectory = () => join(directory, "node_modules/mobilecoin-ts/lib");

/** Returns a strict compiler's errors for a file in a project. */
async function typeCheck(project: string, file: string): Promise<string> {
  const compilerOptions = { strict: true, noEmit: true, module: "nodenext", skipLibCheck: false };
  writeFileSync(join(project, "tsconfig.json"), JSON.stringify({ compilerOptions, files: [file] }));
  const compiler = join(root, "node_modules/typescript/bin/tsc");
  const { stdout } = await run(process.execPath, [compiler, "-p", project]).catch((failure) => failure);
  return stdout;
}

/** Returns the number of files that an import loads, and their total length. These stand in for CPU time, which varies. */
async function measureLoad(project: string, specifier: string): Promise<{ modules: number; length: number }> {
  const script = `const lengths = [];
    require("node:module").registerHooks({ load(url, context, next) {
      const loaded = next(url, context);
      if (loaded.source) lengths.push(loaded.source.length);
      return loaded;
    } });
    import("${specifier}").then(() => process.stdout.write(lengths.join()));`;
  const { stdout } = await run(process.execPath, ["-e", script], { cwd: project });
  const lengths = stdout.split(",").map(Number);
  return { modules: lengths.length, length: lengths.reduce((sum, length) => sum + length) };
}

describe("the installed package", () => {
  test.each([
    ["mobilecoin-ts", 125, 850_000],
    ["mobilecoin-ts/sdk", 275, 2_300_000],
  ])("loads few modules when Node.js imports %s", async (specifier, maxModules, maxLength) => {
    const { modules, length } = await measureLoad(directory, specifier);
    expect(length).toBeGreaterThan(0);
    expect(length).toBeLessThan(maxLength);
    expect(modules).toBeLessThan(maxModules);
  });

  test("has entry points that share their classes and state, and start their threads", async () => {
    cpSync(join(root, "test/testkit/package/entry-points.ts"), join(directory, "entry-points.ts"));
    await run(process.execPath, ["entry-points.ts"], { cwd: directory });
    expect(await typeCheck(directory, "entry-points.ts")).toBe("");
  });

  test("runs a network and pays on the oldest and newest Node.js versions", async () => {
    for (const payer of [node.oldest, node.current]) {
      expect(await payOver(network, { folder: directory, node: payer })).toBe("12.5 MOB\n");
    }
  });

  test("serves the tour, the web wallet and the explorer", async () => {
    for (const path of ["/", "/wallet/", "/explorer/"]) {
      const page = await fetch(new URL(path, network.url));
      expect(await page.text()).toContain('<script type="module" src="files/main-');
    }
  });

  test.each(["tutorial", "run-fog"])("serves the tour's guide %s", async (name) => {
    const page = await fetch(new URL(`/guides/${name}.html`, network.url));
    expect(await page.text()).toContain("Back to the tour");
  });

  test("serves the web wallet through a gateway", async () => {
    const command = `exec node_modules/.bin/mobilecoin gateway --listen-port 0 --network ${network.url}`;
    await using gateway = startShell(command, { cwd: directory, env: onNode(node.oldest) });
    const [, url = ""] = await gateway.says(/ at (http\S+)\/wallet\//);
    const page = await fetch(`${url}/wallet/`);
    expect(page.headers.get("content-security-policy")).toContain("frame-ancestors 'none'");
    await using connection = connectNetwork(await localNetwork({ url }));
    expect((await connection.networkState()).blockCount).toBeGreaterThan(0n);
  });

  test("contains the same enclave as the checkout", async () => {
    const { file } = await consensusEnclaveBundle();
    expect(readFileSync(join(builtDirectory(), "consensus/enclave/main.js"))).toEqual(readFileSync(file));
  });

  test("has declarations that a strict compiler accepts", async () => {
    const entries = globSync("**/*.d.ts", { cwd: join(builtDirectory(), "entries") });
    const imports = entries.map((path) => `import "mobilecoin-ts/${path.replace(/\.d\.ts$/, "")}";\n`);
    writeFileSync(join(directory, "entries.ts"), imports.join(""));
    expect(await typeCheck(directory, "entries.ts")).toBe("");
  });
});

describe("the client package", () => {
  /** A directory outside `directory`, so that the app cannot resolve the combined package's dependencies. */
  let parent: string;
  let app: string;

  beforeAll(async () => {
    parent = mkdtempSync(join(tmpdir(), "client-"));
    app = await installClient("npm", tarballs.client, parent);
  });

  afterAll(() => rmSync(parent, { recursive: true, force: true }));

  test("installs within its limits, and pays on the oldest Node.js version", async () => {
    expect(await payOver(network, { folder: app, node: node.oldest, packageName: CLIENT })).toBe(
      "12.5 MOB\n",
    );
  });

  test("has source maps that lead a stack trace to the right line", async () => {
    const script = `import { memoryStore, parseAmount } from "${CLIENT}";
      try { parseAmount("five"); } catch (error) { console.log(error.stack); }
      await memoryStore().get("?").catch((error) => console.log(error.stack));`;
    const args = ["--enable-source-maps", "--input-type=module", "-e", script];
    const { stdout } = await run(process.execPath, args, { cwd: app });
    for (const [file, code] of [
      ["parse-amount.ts", "throw new SdkError("],
      ["store/memory-store.ts", "requireStoreName(name);"],
    ]) {
      const line = Number(new RegExp(`sdk/${file}:(\\d+)`).exec(stdout.replaceAll("\\", "/"))?.[1]);
      const source = readFileSync(join(root, `packages/wallet/sdk/src/${file}`), "utf8");
      expect(source.split("\n")[line - 1]).toContain(code);
    }
  });

  test("has declarations that need no other package", async () => {
    const entries = ["", "/files", "/react-native", "/service", "/worker"];
    writeFileSync(join(app, "entries.ts"), entries.map((entry) => `import "${CLIENT}${entry}";\n`).join(""));
    expect(await typeCheck(app, "entries.ts")).toBe("");
  });

  test("exchanges values, errors and stores with the combined package", async () => {
    cpSync(join(root, "test/testkit/package/both-packages.ts"), join(directory, "both.ts"));
    await run(process.execPath, ["both.ts", network.url], { cwd: directory });
    expect(await typeCheck(directory, "both.ts")).toBe("");
  });

  test.each([
    ["", 655_000],
    ["/service", 58_000],
    ["/react-native", 260_000],
  ])("loads little code when Node.js imports client%s", async (entry, limit) => {
    const { length } = await measureLoad(app, CLIENT + entry);
    expect(length).toBeGreaterThan(0);
    expect(length).toBeLessThan(limit);
  });

  test("lets a bundler omit the wallet from a page that only parses amounts", async () => {
    expect(await measureImport(tarballs.client, "parseAmount", CLIENT)).toBeLessThan(3_000);
  });

  test("lets a bundler omit the wallet from a page that only previews messages", async () => {
    expect(await measureImport(tarballs.client, "readUnverifiedMessage", CLIENT)).toBeLessThan(6_000);
  });

  test("has browser bundles that have grown by less than a tenth since the last release", async () => {
    for (const [name, bytes] of Object.entries(await measureBundles(tarballs)))
      console.info(checkGrowth(name, bytes));
  });
});

describe("the installed package in a browser", () => {
  const chromiumPath = findChromium();
  if (chromiumPath === undefined) {
    test.skip("no Chromium found (set CHROMIUM_PATH)", () => {});
    return;
  }

  test("pays when bundled by esbuild and by Vite", async () => {
    const entry = join(directory, "payment.ts");
    const source = readFileSync(new URL("../browser/payment.ts", import.meta.url), "utf8");
    writeFileSync(entry, source.replaceAll('"@mobilecoin-ts/', '"mobilecoin-ts/'));
    await buildWithEsbuild({
      entryPoints: [entry],
      bundle: true,
      format: "esm",
      target: oldestBrowsers(readManifest(root)),
      outfile: join(directory, "esbuild.js"),
      logLevel: "silent",
    });
    await buildWithVite({
      root: directory,
      configFile: false,
      logLevel: "silent",
      build: {
        lib: { entry, formats: ["es"], fileName: () => "vite.js" },
        outDir: directory,
        emptyOutDir: false,
      },
    });
    const scripts = ["esbuild.js", "vite.js"].map((name) => [
      `/${name}`,
      readFileSync(join(directory, name)),
    ]);
    await using pages = await Pages.open(chromiumPath, Object.fromEntries(scripts));
    for (const [script] of scripts) {
      expect(
        await pages.evaluate(
          `import("${script}").then(({ makePayment }) => makePayment(new Uint8Array(32).fill(7)))`,
        ),
      ).toEqual(makePayment(new Uint8Array(32).fill(7)));
    }
  });
});
