import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { json } from "node:stream/consumers";
import { Command } from "commander";
import { expect, test } from "vitest";
import { z } from "zod";
import { addWebhookCommands } from "./webhooks.ts";

test("new-webhook reads headers from a file, and quotes none of it in an error", async () => {
  const requests: unknown[] = [];
  await using service = createServer(async (request, response) => {
    requests.push(await json(request));
    response.end('{"secret":"whsec_a"}');
  });
  await new Promise<void>((resolve) => service.listen(0, "127.0.0.1", resolve));
  const url = `http://127.0.0.1:${z.object({ port: z.number() }).parse(service.address()).port}`;
  using directory = mkdtempDisposableSync(join(tmpdir(), "headers-"));
  const file = join(directory.path, "headers");
  const run = (text: string, path = file) => {
    writeFileSync(file, text);
    const command = new Command();
    const output = new PassThrough();
    addWebhookCommands(command, { out: output, err: output });
    const args = ["new-webhook", "https://shop.test/", "--url", url, "--headers-file", path];
    return command.parseAsync(args, { from: "user" });
  };

  await run("Authorization: Basic a:b \r\n\r\nX-Shop:7\r\n");
  for (const [text, problem, path] of [
    ["a: b\nhunter2", "line 2 does not"],
    ["hunter2: a\nhunter2: b", "line 2 repeats"],
    ["\n", "the file is empty"],
    ["", "--headers-file", "Authorization: hunter2"],
  ] as const) {
    const error = String(await run(text, path).catch((error: unknown) => error));
    expect(error).toContain(problem);
    expect(error).not.toContain("hunter2");
  }
  expect(requests).toMatchObject([{ headers: { Authorization: "Basic a:b", "X-Shop": "7" } }]);
});
