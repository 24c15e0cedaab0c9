import { startMobilecoin } from "../../test/testkit/cli/mobilecoin.ts";

/** Starts a server, and waits until it prints that it is running. */
export async function serve(resources: AsyncDisposableStack, line: string, env = process.env): Promise<void> {
  await launch(resources, line, env).says(/Ctrl-C/);
}

/** Starts a server and returns it. Disposal stops it, and throws if it has failed. */
export function launch(resources: AsyncDisposableStack, line: string, env: NodeJS.ProcessEnv) {
  const server = startMobilecoin(line.split(/\s+/), env);
  resources.defer(async () => {
    server.kill("SIGTERM");
    await server.succeeds();
  });
  return server;
}

/** Runs a command to its end, and throws if it fails. */
export function run(line: string, env = process.env): Promise<string> {
  return startMobilecoin(line.split(/\s+/), env).succeeds();
}
