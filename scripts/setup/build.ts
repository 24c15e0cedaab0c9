import { globSync, rmSync } from "node:fs";
import { join } from "node:path";
import { runCommand } from "./run-command.ts";

/** Each step's script, which does nothing if its output is up to date. */
const STEPS = {
  "curve kernel": "packages/base/curve/scripts/build-kernel.ts",
  "oblivious map's kernel": "packages/fog/oblivious/scripts/build-kernel.ts",
  "protobuf code": "packages/base/wire/scripts/generate.ts",
  "recovery database": "packages/fog/recovery/scripts/build-database.ts",
  "web apps": "scripts/apps/make-pages.ts",
};

/** The directories in which a step writes its output under a name that ends in its process id, before it renames it. */
const TEMPORARY_DIRECTORIES = "{.state,apps/cli/src/generated/pages,packages/*/*/src/generated}";

/**
 * Builds the generated files that are not committed, each in a separate process. Returns only after all have exited.
 *
 * @throws Error if a step fails or `signal` aborts.
 */
export async function buildGeneratedFiles(root: string, signal: AbortSignal): Promise<void> {
  const failed = new AbortController();
  const stopped = AbortSignal.any([signal, failed.signal]);
  const build = async (name: keyof typeof STEPS): Promise<void> => {
    if (stopped.aborted) return;
    const { pid, isOk } = await runCommand(
      [process.execPath, ["--disable-sigusr1", STEPS[name]], { cwd: root, stdio: ["ignore", 2, 2] }],
      stopped,
    );
    if (isOk) return;
    failed.abort(new Error(`failed to build the ${name}; see the error above`));
    for (const path of globSync(`${TEMPORARY_DIRECTORIES}/*[.-]${pid}`, { cwd: root })) {
      rmSync(join(root, path), { recursive: true, force: true });
    }
  };

  // The curve kernel takes as long as the three other independent steps together, and the web apps wait for it. Those
  // steps therefore run in sequence, which leaves the kernel a whole core on a machine with two.
  const protobuf = build("protobuf code");
  await Promise.all([
    Promise.all([build("curve kernel"), protobuf]).then(() => build("web apps")),
    protobuf.then(() => build("oblivious map's kernel")).then(() => build("recovery database")),
  ]);
  stopped.throwIfAborted();
}
