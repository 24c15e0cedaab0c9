import { type RunningCommand, startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

/** Starts a server, and waits until it prints that it is running. */
export async function serve(resources: AsyncDisposableStack, line: string, env = process.env): Promise<void> {
  await launch(resources, line, env).says(/Ctrl-C/);
}

/** Starts a server and returns it. Disposal stops it, and throws if it has failed. */
export function launch(
  resources: AsyncDisposableStack,
  line: string,
  env: NodeJS.ProcessEnv,
): RunningCommand {
  const server = startMobilecoin(line.split(/\s+/), env);
  resources.defer(async () => {
    server.kill("SIGTERM");
    await requireSuccess(line, server);
  });
  return server;
}

/** Runs a command to its end, and throws if it fails. */
export function run(line: string, env = process.env): Promise<void> {
  return requireSuccess(line, startMobilecoin(line.split(/\s+/), env));
}

async function requireSuccess(line: string, { ended }: RunningCommand): Promise<void> {
  const { status, out, err } = await ended;
  if (status !== 0) throw new Error(`mobilecoin ${line} exited with status ${status}:\n${out}${err}`);
}
