import { execFile } from "node:child_process";
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { encodePrintable } from "@mobilecoin-ts/account";
import { consensusEnclaveBundle } from "@mobilecoin-ts/consensus/enclave";
import { devnetFogAccount } from "@mobilecoin-ts/devnet";
import { connectNetwork, localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import { build as buildWithEsbuild } from "esbuild";
import { build as buildWithVite, preview } from "vite";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../scripts/find-program.ts";
import { oldestBrowsers, readManifest } from "../scripts/package/workspace.ts";
import { Pages } from "../testkit/browser/pages.ts";
import { startShell } from "../testkit/cli/mobilecoin.ts";
import {
  buildPackages,
  type InstalledNetwork,
  installIn,
  type NodeVersions,
  nodeVersions,
  onNode,
  payOver,
  startNetwork,
} from "../testkit/package/installed-package.ts";
import { makePayment } from "./browser/payment.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const run = promisify(execFile);

let directory: string;
let node: NodeVersions;
let network: InstalledNetwork;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "installed-"));
  const [versions, { whole }] = await Promise.all([nodeVersions(), buildPackages()]);
  node = versions;
  await installIn(directory, [whole], node.oldest);
  network = await startNetwork(directory, node.oldest);
});

afterAll(async () => {
  await network?.end();
  rmSync(directory, { recursive: true, force: true });
});

const builtDirectory = () => join(directory, "node_modules/mobilecoin-ts/lib");

describe("the installed package", () => {
  test("runs a network and pays on the oldest and newest Node.js versions", async () => {
    for (const payer of [node.oldest, node.pinned]) {
      expect(await payOver(network, { folder: directory, node: payer })).toBe("12.5 MOB\n");
    }
  });

  test("serves the web wallet and the explorer", async () => {
    for (const app of ["wallet", "explorer"]) {
      const page = await fetch(new URL(`${app}/`, network.url));
      expect(await page.text()).toContain('<script type="module" src="files/main-');
    }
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
    const compilerOptions = { strict: true, noEmit: true, module: "nodenext", skipLibCheck: false };
    writeFileSync(
      join(directory, "tsconfig.json"),
      JSON.stringify({ compilerOptions, files: ["entries.ts"] }),
    );
    const compiler = join(root, "node_modules/typescript/bin/tsc");
    const { stdout } = await run(process.execPath, [compiler, "-p", directory]).catch((failure) => failure);
    expect(stdout).toBe("");
  });
});

describe("the examples", () => {
  test("the till requests a payment and pays wages exactly once", async () => {
    cpSync(join(root, "examples/till/till.ts"), join(directory, "till.ts"));
    const env = { ...onNode(node.pinned), TILL_NETWORK: network.url };
    const till = (words: string) => startShell(`node till.ts ${words}`, { cwd: directory, env });
    const local = await localNetwork({ url: network.url });
    await using customer = await openWallet({ network: local, account: devnetFogAccount(1, local.fog!) });

    await using charge = till("charge 3.5 two coffees");
    const [request] = await charge.says(/mob:\S+/);
    await customer.pay({ to: request });
    expect(await charge.ended).toMatchObject({ status: 0, out: expect.stringContaining("3.5 MOB paid") });

    const address = encodePrintable({ kind: "publicAddress", address: customer.address });
    writeFileSync(join(directory, "wages.csv"), `2026-12/ann,${address},1.5\n`);
    for (let run = 0; run < 2; run++) {
      await using wages = till("pay-wages wages.csv");
      expect(await wages.ended).toMatchObject({
        status: 0,
        out: expect.stringContaining("1.5 MOB in block"),
      });
    }
    await using takings = till("takings");
    expect((await takings.ended).out).toContain("Balance: 1.9996 MOB\n");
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
    const source = readFileSync(new URL("browser/payment.ts", import.meta.url), "utf8");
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

  test("the example's wallet receives and pays", async () => {
    const source = join(directory, "browser-wallet");
    cpSync(join(root, "examples/browser-wallet"), source, { recursive: true });
    const define = { "import.meta.env.VITE_NETWORK": JSON.stringify(network.url) };
    const options = { root: source, configFile: false, logLevel: "silent", define } as const;
    await buildWithVite(options);
    const server = await preview({ ...options, preview: { host: "127.0.0.1", port: 0 } });
    await using pages = await Pages.open(chromiumPath, {});
    const page = await pages.visit(server.resolvedUrls!.local[0]!);
    await page.click("#new");
    await page.waitForSelector("#new-words:not([hidden])");
    await page.click("#open button");
    await page.click("#faucet");
    await page.getByText("100 MOB", { exact: true }).waitFor();

    await page.fill("#to", (await page.textContent("#address"))!);
    await page.fill("#amount", "2.5");
    await page.click("#pay button");
    await page.getByText("99.9996 MOB", { exact: true }).waitFor();
    await server.close();
  });
});
