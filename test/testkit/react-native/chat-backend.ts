import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { PROJECT } from "./project.ts";

export interface ChatBackend extends AsyncDisposable {
  readonly url: string;
  /** Calls a route as `user`, and returns the parsed response. Throws the backend's message if it rejects the call. */
  call<Result>(user: string, path: string, body?: unknown): Promise<Result>;
}

/** Runs the installed example's backend on a free port. */
export async function startChatBackend(gateway: string, fogTokenSecret: string): Promise<ChatBackend> {
  const env = {
    ...process.env,
    HOST: "127.0.0.1",
    PORT: "0",
    DEVNET_URL: gateway,
    FOG_TOKEN_SECRET: fogTokenSecret,
  };
  const child = spawn(process.execPath, [join(PROJECT, "backend.mjs")], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  const [line] = await Promise.race([once(createInterface({ input: child.stdout }), "line"), exited]);
  const url = /http\S+/.exec(String(line))?.[0];
  if (url === undefined) {
    child.kill();
    throw new Error(`the chat backend did not start: ${line}`);
  }
  return {
    url,
    async call(user, path, body) {
      const post = body === undefined ? {} : { method: "POST", body: JSON.stringify(body) };
      const response = await fetch(url + path, { ...post, headers: { "x-user": encodeURIComponent(user) } });
      const result = JSON.parse(await response.text());
      if (!response.ok) throw new Error(result);
      return result;
    },
    async [Symbol.asyncDispose]() {
      child.kill();
      await exited;
    },
  };
}
