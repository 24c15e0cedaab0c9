/** Runs a payment with the installed package on Bun, Deno and workerd, the runtime of Cloudflare Workers. */

import { equal } from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { startTestProxy } from "@mobilecoin-ts/service/testing";
import { build } from "esbuild";
import { startShell } from "../cli/mobilecoin.ts";

const run = promisify(execFile);

/** The name of each runtime's npm package and command. */
export const RUNTIMES = ["bun", "deno", "workerd"] as const;
export type Runtime = (typeof RUNTIMES)[number];

const RUN_FLAGS = { bun: ["--no-install"], deno: ["--cached-only", "--allow-net=127.0.0.1,localhost"] };

/**
 * The earliest date with which workerd allows the SDK to compile its WebAssembly at startup. The SDK does not need
 * `nodejs_compat`.
 */
const COMPATIBILITY_DATE = "2025-06-01";

/** The worker listens on loopback and can only connect to loopback. */
const WORKERD_CONFIG = `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (
  services = [
    (name = "main", worker = (
      modules = [(name = "worker.js", esModule = embed "worker.js")],
      compatibilityDate = "${COMPATIBILITY_DATE}",
    )),
    (name = "internet", network = (allow = ["local"])),
  ],
  sockets = [(name = "http", address = "127.0.0.1:0", http = (), service = "main")],
);
`;

/**
 * Installs the latest release of a runtime under `directory`, and pays with it on the devnet at `origin`.
 *
 * @param directory a temporary directory in which the package is installed
 * @returns the runtime's version, and the recipient's balance as a line of text
 */
export async function payOnRuntime(
  runtime: Runtime,
  directory: string,
  origin: string,
  packageName: string,
): Promise<{ readonly version: string; readonly output: string }> {
  const options = { cwd: directory, env: await installTool(runtime, join(directory, runtime)) };
  const { stdout } = await run(runtime, ["--version"], options);
  const version = /\d[\d.-]+/.exec(stdout)?.[0] ?? stdout;
  const source = readFileSync(new URL("pay.ts", import.meta.url), "utf8");
  writeFileSync(join(directory, "pay.ts"), source.replace('"mobilecoin-ts"', JSON.stringify(packageName)));
  const program = (code: string) => `import { pay } from "./pay.ts";\n${code}\n`;
  const payment = `await pay(${JSON.stringify(origin)})`;

  if (runtime === "workerd") {
    const handler = `export default { fetch: async () => new Response(${payment} + "\\n") };`;
    await build({
      stdin: { contents: program(handler), resolveDir: directory },
      bundle: true,
      format: "esm",
      target: "es2024",
      conditions: ["workerd", "worker", "browser"],
      outfile: join(directory, "worker.js"),
    });
    return { version, output: await requestFromWorkerd(options) };
  }
  writeFileSync(join(directory, "main.mjs"), program(`console.log(${payment});`));
  return {
    version,
    output: (await run(runtime, ["run", ...RUN_FLAGS[runtime], "main.mjs"], options)).stdout,
  };
}

/**
 * Checks on Bun or Deno, which `payOnRuntime` has installed, that `useProxy` throws, and that a connection with the `proxy`
 * option reaches the devnet over HTTP and gRPC by a name that only the proxy can resolve.
 */
export async function checkProxyOnRuntime(
  runtime: "bun" | "deno",
  directory: string,
  origin: string,
): Promise<void> {
  const options = { cwd: directory, env: toolEnvironment(join(directory, runtime)) };
  writeFileSync(
    join(directory, "proxy.mjs"),
    `import { throws } from "node:assert";
    import { connectNetwork, localNetwork } from "mobilecoin-ts/sdk";
    import { createProxy, useProxy } from "mobilecoin-ts/sdk/proxy";
    import { grpcTransport } from "mobilecoin-ts/service/client";
    const [origin, url] = process.argv.slice(2);
    throws(() => useProxy(url), /createProxy/);
    const network = await localNetwork({ url: origin });
    const consensus = [network.consensus[0].replace("localhost", "node.test")];
    for (const transport of [undefined, grpcTransport]) {
      await connectNetwork({ ...network, consensus }, { proxy: createProxy(url), transport }).lastBlockInfo();
    }
    process.exit(0);`,
  );
  const flags = runtime === "bun" ? RUN_FLAGS.bun : [...RUN_FLAGS.deno, "--allow-env"];
  for (const scheme of ["socks5", "http"] as const) {
    using proxy = await startTestProxy(scheme);
    await run(runtime, ["run", ...flags, "proxy.mjs", origin, proxy.url], options);
    equal(proxy.targets.length, 2);
  }
}

function toolEnvironment(directory: string): NodeJS.ProcessEnv {
  return {
    ...process.env,
    PATH: `${join(directory, "node_modules/.bin")}${delimiter}${process.env.PATH}`,
    DO_NOT_TRACK: "1",
    YARN_DISABLE_SELF_UPDATE_CHECK: "true",
    pnpm_config_update_notifier: "false",
    BUN_RUNTIME_TRANSPILER_CACHE_PATH: "0",
    DENO_NO_UPDATE_CHECK: "1",
    DENO_DIR: join(directory, "cache"),
  };
}

/** Installs a command from npm, once. Returns an environment that has it on `PATH`, with telemetry and update checks turned off. */
export async function installTool(name: string, directory: string): Promise<NodeJS.ProcessEnv> {
  const env = toolEnvironment(directory);
  if (existsSync(join(directory, "package-lock.json"))) return env;
  mkdirSync(directory, { recursive: true });
  writeFileSync(
    join(directory, "package.json"),
    JSON.stringify({ private: true, allowScripts: { [name]: true } }),
  );
  await run("npm", ["install", "--prefix", directory, "--no-audit", name], { cwd: directory, env });
  return env;
}

async function requestFromWorkerd(options: { cwd: string; env: NodeJS.ProcessEnv }): Promise<string> {
  writeFileSync(join(options.cwd, "workerd.capnp"), WORKERD_CONFIG);
  await using server = startShell("exec workerd serve workerd.capnp --control-fd=1", options);
  const [, port] = await server.says(/"port":\s*(\d+)/);
  const response = await fetch(`http://127.0.0.1:${port}/`);
  if (response.ok) return await response.text();
  server.kill("SIGKILL");
  throw new Error(`the worker returned HTTP status ${response.status}:\n${(await server.ended).err}`);
}
