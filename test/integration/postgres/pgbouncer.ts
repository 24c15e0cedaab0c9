import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";

export function hasPgBouncer(): boolean {
  return spawnSync("pgbouncer", ["--version"]).status === 0;
}

/** Starts PgBouncer in transaction mode in front of a server on loopback. `settings` are lines of `pgbouncer.ini`. */
export async function startPgBouncer(
  serverPort: number,
  ...settings: readonly string[]
): Promise<AsyncDisposable & { readonly port: number }> {
  await using resources = new AsyncDisposableStack();
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "pgbouncer-"))).path;
  const [port = 0] = await freePorts(1);
  const config = join(directory, "pgbouncer.ini");
  const lines = [
    "[databases]",
    `* = host=127.0.0.1 port=${serverPort} user=postgres`,
    "[pgbouncer]",
    "listen_addr = 127.0.0.1",
    `listen_port = ${port}`,
    "unix_socket_dir =",
    "auth_type = any",
    "pool_mode = transaction",
    ...settings,
  ];
  writeFileSync(config, `${lines.join("\n")}\n`);
  chmodSync(directory, 0o755);
  // PgBouncer does not run as root.
  const user = process.getuid?.() === 0 ? ["-u", "postgres"] : [];
  const child = spawn("pgbouncer", [...user, config], { stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(child, "close");
  resources.defer(async () => {
    child.kill("SIGKILL");
    await exited;
  });
  await new Promise<void>((resolve, reject) => {
    let log = "";
    child.stderr.on("data", (chunk) => {
      log += chunk;
      if (log.includes("process up")) resolve();
    });
    exited.then(() => reject(new Error(`PgBouncer exited:\n${log}`)), reject);
  });
  const running = resources.move();
  return { port, [Symbol.asyncDispose]: () => running.disposeAsync() };
}
