import { PassThrough } from "node:stream";
import { Command } from "commander";
import { afterEach, expect, test, vi } from "vitest";
import { formatWalletFlags } from "../wallet/suggested-flags.ts";
import { applyProxyOption } from "./proxy-option.ts";

afterEach(() => vi.unstubAllEnvs());

test("a command without --proxy does not ignore MC_PROXY", async () => {
  vi.stubEnv("MC_PROXY", "invalid");
  const run = (name: string) => {
    const program = new Command();
    program.command(name).action(() => {});
    applyProxyOption(program, { terminal: { out: new PassThrough(), err: new PassThrough() } });
    return program.parseAsync([name], { from: "user" });
  };
  await expect(run("light-client")).rejects.toThrow("invalid proxy URL");
  await expect(run("gateway")).rejects.toThrow("cannot use a proxy");
  await expect(run("devnet")).resolves.toBeDefined();
});

test("a suggested command keeps the proxy, but not its credentials", () => {
  expect(formatWalletFlags({ network: "a b", proxy: "socks5://127.0.0.1:1" })).toBe(
    " --network 'a b' --proxy socks5://127.0.0.1:1",
  );
  const proxy = "http://user:secret@127.0.0.1:1";
  expect(formatWalletFlags({ proxy })).toBe(" --proxy <url>");
  vi.stubEnv("MC_PROXY", proxy);
  expect(formatWalletFlags({ proxy })).toBe(' --proxy "$MC_PROXY"');
});
