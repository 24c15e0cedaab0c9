import { existsSync, readFileSync, rmSync } from "node:fs";
import { Agent, type IncomingMessage, request } from "node:http";
import { join } from "node:path";
import { writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { DevnetError } from "../error.ts";

/**
 * The contents of `node.json`. Commands use this file to locate the network running in a data directory and to
 * authenticate with it.
 */
export interface NodeFile {
  /** The id of the process that runs the node. */
  readonly pid: number;
  /** The control port on the loopback interface. */
  readonly port: number;
  /** The bearer token, 64 hex digits. */
  readonly token: string;
}

function path(dataDir: string): string {
  return join(dataDir, "node.json");
}

/** How long a node may take to respond before it is considered busy, in milliseconds. */
const PROBE_TIMEOUT_MS = 10_000;

/** Locks a data directory by creating its node file. Returns false if the file already exists. */
export function takeNodeFile(dataDir: string, file: NodeFile): boolean {
  return writeFileAtomicallySync(path(dataDir), `${JSON.stringify(file)}\n`, {
    secret: true,
    exclusive: true,
  });
}

export function removeNodeFile(dataDir: string): void {
  rmSync(path(dataDir), { force: true });
}

/** Returns the node file of the network that is running in a data directory, or undefined if no network is running. */
export async function findNode(dataDir: string): Promise<NodeFile | undefined> {
  const file = readNodeFile(dataDir);
  return file !== undefined && (await isResponding(file)) ? file : undefined;
}

/**
 * Checks that no network is running in a data directory, and removes any stale node file.
 *
 * @throws DevnetError `LedgerInUse`, or `ForeignFolder` if an unrelated `node.json` is in the way.
 */
export async function requireFree(dataDir: string): Promise<void> {
  const before = readText(dataDir);
  const running = await findNode(dataDir);
  if (running !== undefined) {
    throw new DevnetError(
      "LedgerInUse",
      `the network in ${dataDir} is already running (process ${running.pid}); use it, or stop it first with: mobilecoin devnet stop`,
    );
  }
  if (existsSync(path(dataDir)) && !isNodeFile(dataDir)) {
    throw new DevnetError(
      "ForeignFolder",
      `${path(dataDir)} is an unrelated file, but the local network needs to use that path; move the file, or choose another directory with --data-dir`,
    );
  }
  const after = readText(dataDir);
  if (after === undefined) return;
  // Only the file that was checked is stale. Removing a newer one would let two networks use the directory.
  if (after !== before) throw createStartRaceError(dataDir);
  removeNodeFile(dataDir);
}

export function createStartRaceError(dataDir: string): DevnetError {
  return new DevnetError("LedgerInUse", `another network has just been started in ${dataDir}`);
}

function readText(dataDir: string): string | undefined {
  return existsSync(path(dataDir)) ? readFileSync(path(dataDir), "utf8") : undefined;
}

/**
 * Returns whether the node is listening on the recorded port. Checking the process id is not enough, because the id may
 * have been reused after the node exited. If the connection is accepted but the request times out, the node is assumed
 * to be running but busy.
 */
async function isResponding(file: NodeFile): Promise<boolean> {
  const timeout = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  try {
    const response = await requestControl(file, "/", timeout);
    response.destroy();
    return response.statusCode === 200;
  } catch {
    return timeout.aborted;
  }
}

/**
 * Sends a request directly to a control server. The default agent and `fetch` may use a proxy, which would receive the
 * token and make the network appear stopped. `fetch` also times out after five minutes, and a command can take longer.
 */
export function requestControl(
  { port, token }: NodeFile,
  path: string,
  signal: AbortSignal | undefined,
  body?: string,
): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const method = body === undefined ? "GET" : "POST";
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    request({ host: "127.0.0.1", port, path, method, headers, signal, agent: new Agent() }, resolve)
      .on("error", reject)
      .end(body);
  });
}

/** Returns whether the directory has a `node.json` written by a local network, running or not. */
export function isNodeFile(dataDir: string): boolean {
  const text = readText(dataDir);
  // A power failure can leave the file empty.
  return text === "" || parseNodeFile(text ?? "") !== undefined;
}

function readNodeFile(dataDir: string): NodeFile | undefined {
  const file = parseNodeFile(readText(dataDir) ?? "");
  return file !== undefined && isAlive(file.pid) ? file : undefined;
}

function parseNodeFile(text: string): NodeFile | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (typeof value !== "object" || value === null) return undefined;
  const { pid, port, token } = Object.fromEntries(Object.entries(value));
  const isFile = Number.isInteger(pid) && Number.isInteger(port) && typeof token === "string";
  return isFile ? { pid, port, token } : undefined;
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return error instanceof Error && "code" in error && error.code === "EPERM";
  }
}
