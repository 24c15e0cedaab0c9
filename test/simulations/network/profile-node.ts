/**
 * A module that is preloaded into a node's process and its enclave's process, for use by `profiled-nodes.ts`. The first
 * SIGUSR2 signal starts profiling all threads. The next signal writes the profiles to the directory specified by
 * `NODE_PROFILES`.
 */
import childProcess, { type SpawnOptions } from "node:child_process";
import { renameSync, writeFileSync } from "node:fs";
import { Session } from "node:inspector/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { isMainThread } from "node:worker_threads";

const SAMPLE_MICROSECONDS = 500;

/** Sends a command to one thread's profiler. */
type Post = (method: string, parameters?: object) => Promise<{ readonly profile?: object }>;

/**
 * Returns one function per thread that sends commands to that thread's profiler. Commands for workers are relayed
 * through the main thread's inspector session.
 */
async function threads(session: Session): Promise<Post[]> {
  const workers: Post[] = [];
  session.on("NodeWorker.attachedToWorker", ({ params }) => workers.push(postTo(session, params.sessionId)));
  await session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  const main: Post = async (method, parameters) => (await session.post(method, parameters)) ?? {};
  return [main, ...workers];
}

let lastId = 0;

function postTo(session: Session, sessionId: string): Post {
  return (method, params = {}) => {
    lastId += 1;
    const id = lastId;
    return new Promise((resolve) => {
      session.on("NodeWorker.receivedMessageFromWorker", function receive({ params: received }) {
        const response = JSON.parse(received.message);
        if (received.sessionId !== sessionId || response.id !== id) return;
        session.off("NodeWorker.receivedMessageFromWorker", receive);
        resolve(response.result);
      });
      const message = JSON.stringify({ id, method, params });
      void session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
    });
  };
}

async function startProfiling(): Promise<() => Promise<unknown[]>> {
  const session = new Session();
  session.connect();
  const posts = await threads(session);
  for (const post of posts) {
    await post("Profiler.enable");
    await post("Profiler.setSamplingInterval", { interval: SAMPLE_MICROSECONDS });
    await post("Profiler.start");
  }
  return async () => {
    const stopped = await Promise.all(posts.map((post) => post("Profiler.stop")));
    session.disconnect();
    return stopped.map(({ profile }) => profile);
  };
}

/** Preloads this module into child processes too. The enclave's process does not inherit `NODE_OPTIONS`. */
function preloadInChildren(directory: string): void {
  const { spawn } = childProcess;
  const env = { NODE_PROFILES: directory, NODE_OPTIONS: `--import ${import.meta.url}` };
  Object.assign(childProcess, {
    spawn: (command: string, args: readonly string[], options: SpawnOptions = {}) =>
      spawn(command, args, { ...options, env: { ...options.env, ...env } }),
  });
  syncBuiltinESMExports();
}

const directory = process.env.NODE_PROFILES;
if (isMainThread && directory !== undefined) {
  let running: Promise<() => Promise<unknown[]>> | undefined;
  const write = (kind: string, content: string): void => {
    const path = join(directory, `${process.pid}.${kind}`);
    writeFileSync(`${path}.part`, content);
    renameSync(`${path}.part`, path);
  };
  process.on("SIGUSR2", async () => {
    if (running === undefined) {
      running = startProfiling();
      await running;
      write("running", "");
    } else {
      const end = await running;
      running = undefined;
      write("profiles", JSON.stringify(await end()));
    }
  });
  preloadInChildren(directory);
  write("pid", "");
}
