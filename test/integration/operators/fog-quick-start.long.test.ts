import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { installCommand, type Step, stepsOf, Terminal } from "../../testkit/cli/terminal.ts";
import { findFreeBasePort } from "../../testkit/network/base-port.ts";
import { hasPostgres, temporaryPostgres } from "../../testkit/postgres/temporary-postgres.ts";

const ROOT = join(import.meta.dirname, "../../..");
const TIMEOUT_MS = 900_000;
const steps = stepsOf(join(ROOT, "docs/operators/fog-quick-start.md"));

function findStep(part: string): Step {
  const step = steps.find(({ commands }) => commands.includes(part));
  if (step === undefined) throw new Error(`the page has no step with ${part}`);
  return step;
}

/** Opens a terminal in an empty directory, with an empty database. */
async function openTerminal(resources: AsyncDisposableStack) {
  const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "fog-quick-start-"))).path;
  const { url } = resources.use(temporaryPostgres(undefined, { settings: ["fsync = off"] }));
  const env = { ...process.env, PATH: installCommand(directory), DATABASE_URL: url };
  const terminal = new Terminal(directory, env);
  resources.defer(() => terminal.close());
  const [publicPort, adminPort, peerPort] = await freePorts(3);
  const addresses = `localhost:${publicPort} --admin 127.0.0.1:${adminPort} --peer-address 127.0.0.1:${peerPort}`;
  const devnetFlags = `--nodes 1 --base-port ${await findFreeBasePort()}`;
  const adapt = (commands: string) =>
    commands.replace("localhost:8600", addresses).replace("mobilecoin devnet", `$& ${devnetFlags}`);
  const shell = (commands: string) => terminal.run({ isServer: false, commands });
  return {
    terminal,
    shell,
    /** Runs a step on free ports and with one validator. With `exec`, `$!` is a server's process id. */
    run: ({ isServer, commands }: Step) =>
      terminal.run({ isServer, commands: adapt(isServer ? `exec ${commands}` : commands) }),
    /** Repeats the page's payment, and waits for the new balance. */
    pay(balance: string) {
      const { commands } = findStep("mobilecoin send");
      const repeated = commands.slice(commands.indexOf("mobilecoin send"));
      return shell(repeated.replace("--yes", `$& --idempotency-key ${balance}`).replace("12\\.5", balance));
    },
  };
}

test.skipIf(!hasPostgres() || process.platform !== "linux")(
  "the page's host finds a payment, and another one after a key rotation",
  { timeout: TIMEOUT_MS },
  async () => {
    await using resources = new AsyncDisposableStack();
    const { terminal, run, shell, pay } = await openTerminal(resources);
    for (const part of ["mobilecoin devnet", "fog init", "mobilecoin fog run\n", "mobilecoin send"])
      await run(findStep(part));

    await shell("mobilecoin fog rotate");
    await run(findStep("fog status"));
    expect(terminal.output).toContain("rotation");
    await pay("25");
  },
);
