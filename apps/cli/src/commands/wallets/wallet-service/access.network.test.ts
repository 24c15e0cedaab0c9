import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { Command } from "commander";
import { afterEach, expect, test, vi } from "vitest";
import { addWalletServiceKeyCommands } from "./api-keys.ts";
import { addApprovalCommands } from "./approvals.ts";
import { addWebhookCommands } from "./webhooks.ts";

afterEach(() => vi.unstubAllEnvs());

async function run(...args: string[]): Promise<string> {
  let written = "";
  const out = new Writable({
    write(chunk, _, done) {
      written += `${chunk}`;
      done();
    },
  });
  const service = new Command("wallet-service").exitOverride();
  for (const add of [addWalletServiceKeyCommands, addApprovalCommands, addWebhookCommands]) {
    add(service, { out, err: out });
  }
  await service.parseAsync(args, { from: "user" });
  return written;
}

test("creates, lists and revokes the API keys and webhooks of a running service", async () => {
  vi.stubEnv("MC_API_KEY", "the first key");
  const network = new MemoryLedger();
  using folder = mkdtempDisposableSync(join(tmpdir(), "access-"));
  await using server = await startWalletService({
    folder: folder.path,
    passphrase: "p",
    network,
    scryptCostLog2: 4,
    apiKey: "the first key",
    port: 0,
  });
  const to = ["--url", server.url];

  const secret = (
    await run("new-key", "payouts", "--scopes", "read,submit", "--daily-limit", "0:5", ...to)
  ).trim();
  const keys = await run("keys", ...to);
  expect(keys).toMatch(/^[0-9a-f]{12} +payouts +read,submit$/m);
  expect(keys).not.toContain(secret);
  await run("revoke-key", /^[0-9a-f]{12}/m.exec(keys)![0], ...to);
  expect(await run("keys", ...to)).toContain("revoked");

  const hook = `${server.url}/hook`;
  await expect(run("new-webhook", hook, ...to)).rejects.toThrow("set allow_private");
  expect(await run("new-webhook", hook, "--allow-private", ...to)).toMatch(/^whsec_/);
  const id = /^[0-9a-f]{12}/m.exec(await run("webhooks", ...to))![0];
  expect(await run("rotate-webhook", id, "--overlap", "60", ...to)).toMatch(/^whsec_\S+\n$/);
  await expect(run("rotate-webhook", id, "--overlap", "86400000", ...to)).rejects.toThrow("overlap_seconds");
  await expect(run("new-webhook", hook, "--allow-private", "--after", "?", ...to)).rejects.toThrow("cursor");
  expect(await run("remove-webhook", id, ...to)).toContain("Undelivered events: 0.");
  expect(await run("webhooks", ...to)).not.toContain(id);

  expect(await run("approvals", ...to)).toMatch(/^id +key/);
  await expect(run("approve", "7", ...to)).rejects.toThrow("no recent approval has this id");
  const actions = (await run("audit-log", ...to))
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line).action);
  expect(actions).toEqual(["key_created", "key_revoked", "webhook_added", "called", "webhook_removed"]);
});
