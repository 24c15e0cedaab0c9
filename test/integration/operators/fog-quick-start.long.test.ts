import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/devnet/src/ports.ts";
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
    directory,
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

/** Links this checkout into a directory on the same disk, and changes the ingest enclave there. */
function createNextRelease(directory: string): void {
  execFileSync(
    "cp",
    ["-al", "apps", "packages", "node_modules", "package.json", "tsconfig.json", directory],
    { cwd: ROOT },
  );
  const main = join(directory, "packages/fog/ingest/src/enclave/main.ts");
  const source = readFileSync(main, "utf8");
  rmSync(main);
  writeFileSync(main, `${source}\nReflect.set(globalThis, "release", "next");\n`);
}

test.skipIf(!hasPostgres() || process.platform !== "linux")(
  "the steps that fog run prints replace the ingest enclave",
  { timeout: TIMEOUT_MS },
  async () => {
    await using resources = new AsyncDisposableStack();
    mkdirSync(join(ROOT, ".state"), { recursive: true });
    const next = resources.use(mkdtempDisposableSync(join(ROOT, ".state/next-release-"))).path;
    createNextRelease(next);
    const { directory, terminal, run, shell, pay } = await openTerminal(resources);
    const [init, start] = [findStep("fog init"), findStep("mobilecoin fog run\n")];
    for (const step of [findStep("mobilecoin devnet"), init, start, findStep("mobilecoin send")])
      await run(step);
    await shell("kill $!; wait $!; cp bin/mobilecoin old; OLD=./old");

    installCommand(directory, { directory: next, node: process.execPath });
    const readKey = () => readFileSync(join(directory, "fog/keys/server-0"));
    const sealed = readKey();
    await run(init);
    await shell("mobilecoin fog run 2> steps || true");
    expect(terminal.output).not.toContain("Updated");
    expect(readKey()).toEqual(sealed);
    const [, variables = "", command = ""] =
      /(MC_.*) ("\$OLD" .*)/.exec(readFileSync(join(directory, "steps"), "utf8")) ?? [];
    await run({ isServer: true, commands: `env ${variables} ${command}` });
    await shell("PREVIOUS=$!");
    await run(start);
    await pay("25");

    await shell("mobilecoin fog rotate");
    await run(findStep("fog status"));
    expect(terminal.output).toContain("rotation");
    await shell("mobilecoin devnet mine 102");
    await shell(
      "until mobilecoin fog status > status && ! grep rotation status; do sleep 1; done; kill $PREVIOUS",
    );
    await pay("37.5");
  },
);
