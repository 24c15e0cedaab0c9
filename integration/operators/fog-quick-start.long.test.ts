import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { expect, test } from "vitest";
import { installCommand, type Step, stepsOf, Terminal } from "../../testkit/cli/terminal.ts";

const PAGE = join(import.meta.dirname, "../../docs/operators/fog-quick-start.md");
const databases = process.env.MOBILECOIN_TEST_POSTGRES;
const steps = stepsOf(PAGE);

async function query(statement: string): Promise<void> {
  const client = new pg.Client({ connectionString: databases });
  await client.connect();
  await client.query(statement).finally(() => client.end());
}

function findStep(part: string): Step {
  const step = steps.find(({ commands }) => commands.includes(part));
  if (step === undefined) throw new Error(`the page has no step with ${part}`);
  return step;
}

test("the Fog quick start has as many commands as it claims, and chains none", () => {
  const script = steps.map(({ commands }) => commands).join("");
  const commands = script.replaceAll("\\\n", "").trim().split("\n");
  expect(readFileSync(PAGE, "utf8")).toContain(`In ${commands.length} commands`);
  expect(commands.length).toBeLessThanOrEqual(30);
  expect(commands.filter((command) => /;|&&/.test(command) && !command.startsWith("until "))).toEqual([]);
});

test.skipIf(databases === undefined)(
  "the Fog quick start leads to a payment, and to another one after the active ingest server is killed",
  async () => {
    await using resources = new AsyncDisposableStack();
    const directory = resources.use(mkdtempDisposableSync(join(tmpdir(), "fog-quick-start-"))).path;
    const database = `quick_start_${process.pid}`;
    await query(`CREATE DATABASE ${database}`);
    resources.defer(() => query(`DROP DATABASE ${database} WITH (FORCE)`));
    const terminal = new Terminal(directory, {
      ...process.env,
      PATH: installCommand(directory),
      DATABASE_URL: Object.assign(new URL(`${databases}`), { pathname: database }).href,
    });
    resources.defer(() => terminal.close());

    await terminal.run({ isServer: true, commands: "mobilecoin devnet --no-fog --no-prompt" });
    // The devnet chooses other ports if another test has the default ones.
    const nodes = terminal.output.match(/insecure-mc:\/\/localhost:\d+/g) ?? [];
    expect(nodes).toHaveLength(3);
    const run = ({ isServer, commands }: Step) =>
      terminal.run({
        isServer,
        commands: commands.replaceAll(/insecure-mc:\/\/localhost:320(\d)/g, (_, i) => `${nodes[Number(i)]}`),
      });
    const shell = (commands: string) => run({ isServer: false, commands });

    const active = findStep("ingest1.state");
    for (const step of steps) {
      // `ledger-sync` prints no line when it has started. Doctor checks it at the end.
      if (step === findStep("ledger-sync --admin")) {
        await shell(`${step.commands.trim()} &`);
        continue;
      }
      // With `exec`, the job's process id is that of the server.
      await run(step === active ? { ...step, commands: `exec ${step.commands}` } : step);
      if (step === active) await shell("ACTIVE=$!");
    }

    await shell("kill -9 $ACTIVE");
    const payment = findStep("mobilecoin send").commands;
    await shell(payment.slice(payment.indexOf("mobilecoin send")).replace("12\\.5 MOB", "25 MOB"));
    await run(active);
    await shell(`until ${findStep("mobilecoin doctor").commands.trim()}; do sleep 1; done`);
    await shell("mobilecoin fog-ingest-client --uri insecure-fog-ingest://localhost:4804/ get-status");
    expect(terminal.output).toMatch(/"mode":\s*"Active"/);
  },
);
