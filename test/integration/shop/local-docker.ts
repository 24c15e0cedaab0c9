/**
 * Replaces `docker` in the shop guide's test. It runs the Compose file's commands as local processes, on loopback ports
 * and with their volumes in `$HOME`. The servers stay in the caller's process group, and stop with it.
 */
import { spawn, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import { readComposeConfig } from "./compose-config.ts";

const { HOME, PATH, CHECKOUT_PORT } = z
  .object({ HOME: z.string(), PATH: z.string(), CHECKOUT_PORT: z.string() })
  .parse(process.env);
const { services, secrets } = readComposeConfig(process.cwd());
const { wallet, proxy } = services;
const volume = join(HOME, "volume");
mkdirSync(volume, { recursive: true });

/** Replaces the wallet container's paths, addresses and ports with local ones. */
function localize(text: string): string {
  return text
    .replace(/(?<=[=:])9090\b/, wallet.ports[0]!.published)
    .replace(/(?<=[=:])9091\b/, CHECKOUT_PORT)
    .replace(/0\.0\.0\.0|\bwallet(?=:\d)/, "127.0.0.1")
    .replace(wallet.volumes[0]!.target, volume)
    .replace(wallet.secrets[0].target, secrets.passphrase.file);
}

function createOptions({ environment, image }: typeof proxy) {
  const variables = Object.entries(environment).map(([name, value]) => [name, localize(value)] as const);
  return {
    cwd: volume,
    env: {
      PATH: `${join(HOME, "images", encodeURIComponent(image), "bin")}:${PATH}`,
      HOME: volume,
      NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
      ...Object.fromEntries(variables),
    },
  };
}

function runInWallet([program = "", ...args]: readonly string[], stdio: "inherit" | "ignore"): number {
  return spawnSync(program, args.map(localize), { ...createOptions(wallet), stdio }).status ?? 1;
}

/**
 * Starts a server, and waits until it is ready. As in Compose, a running one is replaced only if its settings have
 * changed, or with `--force-recreate`. Throws with its log if it exits.
 */
async function startServer(
  service: typeof proxy,
  [program = "", ...args]: readonly string[],
  isReady: (log: string) => boolean,
): Promise<void> {
  const settingsFile = join(HOME, `${program}.json`);
  const settings = JSON.stringify(service);
  if (existsSync(settingsFile)) {
    if (readFileSync(settingsFile, "utf8") === settings && !process.argv.includes("--force-recreate")) return;
    await stopServer(program);
  }
  writeFileSync(settingsFile, settings);

  const path = join(HOME, `${program}.log`);
  const file = openSync(path, "w");
  const child = spawn(program, args.map(localize), {
    ...createOptions(service),
    stdio: ["ignore", file, file],
  });
  child.unref();
  writeFileSync(join(HOME, `${program}.pid`), `${child.pid}`);
  const check = () => {
    const log = readFileSync(path, "utf8");
    if (child.exitCode !== null) throw new Error(`${program} exited: ${log}`);
    return isReady(log);
  };
  await waitUntil(program, check, { intervalMs: 500 });
}

/** Stops a server that `startServer` started, and waits until it has exited. */
async function stopServer(program: string): Promise<void> {
  const pid = readFileSync(join(HOME, `${program}.pid`), "utf8");
  process.kill(Number(pid), "SIGTERM");
  const readState = () => spawnSync("ps", ["-o", "stat=", "-p", pid], { encoding: "utf8" }).stdout.trim();
  // An orphan remains a zombie if the machine's init process does not reap it.
  await waitUntil(`${program} to exit`, () => /^(Z|$)/.test(readState()), { intervalMs: 200 });
}

/** Writes a copy of the Caddyfile that listens on loopback and requests no certificate, and returns its path. */
function writeLocalCaddyfile(): string {
  const mount = proxy.volumes.find(({ target }) => target === "/etc/caddy/Caddyfile");
  const original = readFileSync(mount!.source, "utf8");
  if (!original.includes("\tadmin off\n")) throw new Error("the Caddyfile must turn off the admin port");
  const path = join(HOME, "Caddyfile");
  writeFileSync(
    path,
    localize(original)
      .replace("\tadmin off\n", "$&auto_https off\nskip_install_trust\ndefault_bind 127.0.0.1\n")
      .replace("\treverse_proxy", `tls "${HOME}/server.pem" "${HOME}/server.key"\n$&`),
  );
  return path;
}

/** The commands that run a program in the wallet's container, and the entry point of each. */
const ENTRY_POINTS = {
  "compose exec -T wallet": [],
  "compose run --rm -T wallet": ["mobilecoin"],
  "compose run --rm -T --entrypoint sh wallet": ["sh"],
};

const args = process.argv.slice(2);
const line = args.join(" ");
if (/^compose up --detach --wait( --force-recreate)?$/.test(line)) {
  const isHealthy = () => runInWallet(wallet.healthcheck.test.slice(1), "ignore") === 0;
  await Promise.all([
    startServer(wallet, ["mobilecoin", ...wallet.command], isHealthy),
    startServer(proxy, ["caddy", "run", "--config", writeLocalCaddyfile()], (log) =>
      log.includes("serving initial configuration"),
    ),
  ]);
} else {
  const match = Object.entries(ENTRY_POINTS).find(([prefix]) => line.startsWith(`${prefix} `));
  if (match === undefined) throw new Error(`cannot run this command without an engine: docker ${line}`);
  const [prefix, entryPoint] = match;
  process.exitCode = runInWallet([...entryPoint, ...args.slice(prefix.split(" ").length)], "inherit");
}
