import { startMobilecoin } from "../../test/testkit/cli/mobilecoin.ts";
import { startCommand } from "../../test/testkit/cli/running-command.ts";

/** The variable in which `main.ts` passes the installed package's command. Without it, the servers run from source. */
export const COMMAND_VARIABLE = "BENCH_INSTALLED_COMMAND";

function start(line: string, env: NodeJS.ProcessEnv) {
  const command = process.env[COMMAND_VARIABLE];
  const words = line.split(/\s+/);
  return command === undefined
    ? startMobilecoin(words, env)
    : startCommand(process.execPath, [command, ...words], { env });
}

/** Starts a server, and waits until it prints that it is running. */
export async function serve(resources: AsyncDisposableStack, line: string, env = process.env): Promise<void> {
  await launch(resources, line, env).says(/Ctrl-C/);
}

/** Starts a server and returns it. Disposal stops it, and throws if it has failed. */
export function launch(resources: AsyncDisposableStack, line: string, env: NodeJS.ProcessEnv) {
  const server = start(line, env);
  resources.defer(async () => {
    server.kill("SIGTERM");
    await server.succeeds();
  });
  return server;
}

/** Runs a command to its end, and throws if it fails. */
export function run(line: string, env = process.env): Promise<string> {
  return start(line, env).succeeds();
}
