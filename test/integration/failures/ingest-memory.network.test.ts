import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const ENCLAVE_KIB = 16 * 2 ** 20;

test.skipIf(process.platform !== "linux")(
  "egress key rotation fits in the default enclave's address space",
  async () => {
    const program = fileURLToPath(new URL("./rotate-egress-keys.ts", import.meta.url));
    const node = [process.execPath, "--disable-wasm-trap-handler", program];
    const { stdout } = await promisify(execFile)("sh", [
      "-c",
      `ulimit -v ${ENCLAVE_KIB} && exec "$@"`,
      "sh",
      ...node,
    ]);
    expect(stdout).toBe("1\n".repeat(4));
  },
);
