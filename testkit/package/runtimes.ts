/** Runs a payment with the installed package on Bun, Deno and workerd, the runtime of Cloudflare Workers. */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { build } from "esbuild";
import { startShell } from "../cli/mobilecoin.ts";

const run = promisify(execFile);

/** The name of each runtime's npm package and command. */
export const RUNTIMES = ["bun", "deno", "workerd"] as const;
export type Runtime = (typeof RUNTIMES)[number];

/** The earliest date with which workerd allows the SDK to compile its WebAssembly at startup. */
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
  const flags = runtime === "bun" ? ["--no-install"] : ["--cached-only", "--allow-net=127.0.0.1,localhost"];
  return { version, output: (await run(runtime, ["run", ...flags, "main.mjs"], options)).stdout };
}

/** Installs a command from npm. Returns an environment that has it on `PATH`, with telemetry and update checks turned off. */
export async function installTool(name: string, directory: string): Promise<NodeJS.ProcessEnv> {
  const env = {
    ...process.env,
    PATH: `${join(directory, "node_modules/.bin")}${delimiter}${process.env.PATH}`,
    DO_NOT_TRACK: "1",
    YARN_DISABLE_SELF_UPDATE_CHECK: "true",
    pnpm_config_update_notifier: "false",
    BUN_RUNTIME_TRANSPILER_CACHE_PATH: "0",
    DENO_NO_UPDATE_CHECK: "1",
    DENO_DIR: join(directory, "cache"),
  };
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
