import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DEFAULT_MANIFEST_CAPACITY } from "@mobilecoin-ts/fog-shards";
import pg from "pg";
import { expect, test } from "vitest";
import { DEFAULT_USER_CAPACITY } from "../../../packages/fog/ingest/src/server/ingest-server-options.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { readProcedure } from "../../testkit/cli/procedure.ts";
import { listSeparateFogSteps } from "../../testkit/cli/separate-fog.ts";
import { installCommand, type Step, Terminal } from "../../testkit/cli/terminal.ts";
import { buildManifest, hasGramine, NO_GRAMINE, WORKERS } from "./installed-gramine.ts";

const databases = process.env.MOBILECOIN_TEST_POSTGRES ?? "";

const STORE_FLAGS = `--omap-capacity ${DEFAULT_MANIFEST_CAPACITY} --partitions ${Math.max(1, WORKERS)}`;
/** The first row of the manual's table of enclave sizes. The server and its manifest need the same value. */
const OUTPUT_FLAG = "--oblivious-outputs=4000000";
const SERVERS = [
  { command: "consensus-node", program: "consensus", flags: `--enclave-workers ${WORKERS}` },
  {
    command: "fog-ingest-server",
    program: "fog-ingest",
    flags: `--user-capacity ${DEFAULT_USER_CAPACITY} --enclave-workers ${WORKERS}`,
  },
  { command: "fog-view", program: "fog-view", flags: STORE_FLAGS },
  { command: "fog-ledger", program: "fog-ledger", flags: `${STORE_FLAGS} ${OUTPUT_FLAG}` },
];

/** Spends half of the Fog wallet's 1 MOB, and waits until only the change is unspent. */
const PAY_BACK = String.raw`
TO=$(sed 's/.*"main_address":"\([^"]*\).*/\1/' treasury.json)
ask 4671 build_and_submit_transaction "{\"account_id\":\"$PHONE\",\"recipient_public_address\":\"$TO\",\"amount\":{\"value\":\"500000000000\",\"token_id\":\"0\"}}" | grep transaction_log
until ask 4671 get_account_status "{\"account_id\":\"$PHONE\"}" | grep '"unspent":"499600000000"'; do sleep 0.5; done
`;

/** Replaces the manual's ports, 4600 to 4799 and 8600 to 8799, with free ones. In loops, a port's last digit is `$N`. */
async function useFreePorts(steps: readonly Step[]): Promise<Step[]> {
  const ports = await freePorts(400);
  const replace = (port: string) => `\${PORTS[${port} - ${port.startsWith("4") ? 4600 : 8400}]}`;
  return [
    { isServer: false, commands: `PORTS=(${ports.join(" ")})` },
    ...steps.map((step) => ({
      ...step,
      commands: step.commands.replace(/\b[48][67]\d(\d|\$N)\b/g, replace),
    })),
  ];
}

test("a Fog wallet receives and sends a payment on the first hour's network", { timeout: 900_000 }, async ({
  skip,
}) => {
  skip(!hasGramine, NO_GRAMINE);
  skip(databases === "", "MOBILECOIN_TEST_POSTGRES is not set");
  await using parts = new AsyncDisposableStack();
  const { path: directory } = parts.use(mkdtempDisposableSync(join(tmpdir(), "gramine-")));

  let steps = [...readProcedure("deployment.md#bring-up-a-new-network").steps, ...listSeparateFogSteps()];
  for (const { command, program, flags } of SERVERS) {
    const line = new RegExp(`mobilecoin ${command} .*\\$ENCLAVE`, "g");
    expect(
      steps.some(({ commands }) => commands.match(line)),
      command,
    ).toBe(true);
    const outputFlags = program === "fog-ledger" ? [OUTPUT_FLAG] : [];
    await buildManifest(directory, program, ["--workers", `${WORKERS}`, ...outputFlags]);
    // The last occurrence of a flag takes precedence.
    const replacement = `$& --enclave-mode gramine-direct --gramine-manifest ${program} ${flags}`;
    steps = steps.map((step) => ({ ...step, commands: step.commands.replace(line, replacement) }));
  }

  const database = `gramine_${process.pid}`;
  const pool = parts.adopt(new pg.Pool({ connectionString: databases }), (pool) => pool.end());
  await pool.query(`CREATE DATABASE ${database}`);
  parts.defer(async () => void (await pool.query(`DROP DATABASE ${database} WITH (FORCE)`)));
  const terminal = new Terminal(directory, {
    ...process.env,
    PATH: installCommand(directory),
    DATABASE_URL: Object.assign(new URL(databases), { pathname: database }).href,
  });
  parts.defer(() => terminal.close());
  for (const step of await useFreePorts([...steps, { isServer: false, commands: PAY_BACK }]))
    await terminal.run(step);
});
