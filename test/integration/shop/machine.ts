import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { installCommand, type Release, Terminal } from "../../testkit/cli/terminal.ts";
import { createPrivateCa } from "../operators/certificate-steps.ts";

const root = join(import.meta.dirname, "../../..");

/** Creates an empty home directory, and a shell in the clone. Disposal kills the shell's servers and deletes their data. */
export async function createMachine() {
  const parts = new DisposableStack();
  const home = mkdtempSync(join(tmpdir(), "shop-"));
  parts.defer(() => rmSync(home, { recursive: true, maxRetries: 5 }));
  createPrivateCa(home);
  const [API_PORT, CHECKOUT_PORT] = (await freePorts(2)).map(String);
  const PATH = installCommand(home);
  const docker = `#!/bin/sh\nexec '${process.execPath}' '${join(import.meta.dirname, "local-docker.ts")}' "$@"\n`;
  writeFileSync(join(home, "bin/docker"), docker, { mode: 0o755 });
  const CURL_CA_BUNDLE = join(home, "ca.pem");
  const terminal = new Terminal(root, { HOME: home, PATH, API_PORT, CHECKOUT_PORT, CURL_CA_BUNDLE });
  parts.defer(() => terminal.close());
  return {
    shop: join(home, "shop"),
    /** Makes the wallet's container run another checkout whenever the Compose file names `image`. */
    addImage: (image: string, release: Release) =>
      installCommand(join(home, "images", encodeURIComponent(image)), release),
    async run(commands: string): Promise<string> {
      await terminal.run({ isServer: false, commands: `{ ${commands}\n} </dev/null` });
      return terminal.output.trim();
    },
    [Symbol.dispose]: () => parts.dispose(),
  };
}
