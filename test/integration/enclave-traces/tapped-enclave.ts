import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { AttestationRoot } from "@mobilecoin-ts/attestation";
import {
  type AnyCalls,
  bundleEnclave,
  type EnclaveDeclaration,
  type EnclaveProgram,
  startEnclave,
} from "@mobilecoin-ts/enclave";

export const WORKERS = 2;

/** Starts an enclave's real bundle with its worker pool, and with thread-tap.ts in every thread. */
export async function startTappedEnclave<const Calls extends AnyCalls>(
  declaration: EnclaveDeclaration<Calls>,
  program: EnclaveProgram<Calls>,
  root: AttestationRoot,
  cleanup: AsyncDisposableStack,
) {
  const directory = mkdtempSync(join(tmpdir(), "tapped-enclave-"));
  cleanup.defer(() => rmSync(directory, { recursive: true }));
  const logs = join(directory, "logs");
  mkdirSync(logs);
  // The tap is compiled once, because stripping its types would slow down the start of every thread.
  const tap = await bundleEnclave(fileURLToPath(new URL("./thread-tap.ts", import.meta.url)));
  copyFileSync(tap.file, join(directory, "tap.mjs"));
  // The pool's workers run the same file as the enclave's main thread, so they import the tap too.
  const bundle = await program.bundle();
  const file = join(directory, "enclave.mjs");
  writeFileSync(file, `import "./tap.mjs";\n${readFileSync(bundle.file, "utf8")}`);

  const frames: string[] = [];
  const enclave = await startEnclave(
    declaration,
    { ...bundle, file },
    {
      mode: { kind: "process" },
      workers: WORKERS,
      root,
      sealFolder: directory,
      observe: (direction, name, payload) =>
        frames.push(`host: ${direction} ${name}, ${payload.length} bytes`),
    },
  );
  return {
    ...cleanup.use(enclave),
    /**
     * Returns the events since the previous call: the host's frames, and then each thread's log, starting with the main
     * thread. Threads run concurrently, so only the order within a thread is defined.
     */
    takeEvents(): string[] {
      const threadIds = readdirSync(logs).toSorted((a, b) => Number(a) - Number(b));
      const events = threadIds.flatMap((threadId, i) => {
        const lines = readFileSync(join(logs, threadId), "utf8").split("\n").slice(0, -1);
        writeFileSync(join(logs, threadId), "");
        return lines.map((line) => `thread ${i}: ${line}`);
      });
      return [...frames.splice(0), ...events];
    },
  };
}
