import { execFileSync, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposable, readFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";
import { validatorCommand } from "../../testkit/cli/validator-command.ts";
import { hasPromtool } from "../../testkit/monitoring/observer.ts";
import { alertsOf, diagnosisOf, healthOf, planSingleNode } from "./validator.ts";

const hasPrlimit = spawnSync("prlimit", ["--version"]).status === 0;

/** Opens connections that send nothing, and reopens any that the server closes, until disposal. */
async function holdConnections(port: number, count: number): Promise<Disposable> {
  const ended = new AbortController();
  const sockets = new Set<ReturnType<typeof connect>>();
  const open = async (): Promise<void> => {
    if (ended.signal.aborted) return;
    const socket = connect(port, "127.0.0.1").on("error", () => undefined);
    sockets.add(socket.resume());
    socket.once("close", () => {
      sockets.delete(socket);
      setTimeout(open, 500).unref();
    });
    await once(socket, "connect").catch(() => undefined);
  };
  for (let i = 0; i < count; i++) await open();
  return {
    [Symbol.dispose]() {
      ended.abort();
      for (const socket of sockets) socket.destroy();
    },
  };
}

test.skipIf(!hasPromtool() || !hasPrlimit)(
  "a node that runs out of file descriptors reports it and recovers",
  async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), "open-files-"));
    const { plan, node } = await planSingleNode(directory.path);
    await using running = startMobilecoin(validatorCommand(plan, node));
    const [, pid = ""] = await running.says(/"pid":(\d+).*consensus node started/);
    const setLimit = (limit: number) => execFileSync("prlimit", ["--pid", pid, `--nofile=${limit}:`]);
    const alerts = alertsOf(node);
    // The node has restarted itself with its memory settings, and its enclave has inherited nothing else.
    expect(await readFile(`/proc/${pid}/cmdline`, "utf8")).toContain("--max-semi-space-size");
    expect(await readFile(`/proc/${pid}/environ`, "utf8")).toContain("MALLOC_ARENA_MAX");
    const enclave = Number.parseInt(await readFile(`/proc/${pid}/task/${pid}/children`, "utf8"), 10);
    expect(await readFile(`/proc/${enclave}/environ`, "utf8")).toMatch(/^(MALLOC_\w+=\d+\0){3}$/);

    // No descriptor is left, and there are no connections to close.
    setLimit(8);
    await running.says(/"limit":8,.*the open-file limit has been reached/);
    expect(await healthOf(node.clientPort)).toBe("unreachable");
    setLimit(256);
    await expect.poll(() => healthOf(node.clientPort)).toBe("SERVING");

    {
      using _connections = await holdConnections(node.clientPort, 300);
      await running.says(/"limit":256,.*close to the open-file limit/);
      expect(await healthOf(node.clientPort)).toBe("SERVING");
      expect(await alerts.firingAfter(10)).toEqual(["OpenFilesNearLimit"]);
      expect(await diagnosisOf(node)).toMatch(/\b256\b.*(file|descriptor)|(file|descriptor).*\b256\b/);
    }
    await expect.poll(() => alerts.firingAfter(2), { interval: 500, timeout: 60_000 }).toEqual([]);

    running.kill("SIGINT");
    const { status, err } = await running.ended;
    expect(status).toBe(0);
    // Hundreds of connections were closed, but the warning is logged only once a minute.
    expect(err.match(/"limit":256,.*close to the open-file limit/g)?.length).toBeLessThan(10);
  },
);
