import { once } from "node:events";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { addressOfPrintable, encodePrintable } from "@mobilecoin-ts/account";
import { createIdempotencyKey } from "@mobilecoin-ts/sdk";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { networkNamed } from "../../../apps/cli/src/network/named-network.ts";
import { runWords } from "../../../apps/cli/src/program.ts";
import { removeWalletStores } from "../../../apps/cli/src/wallet/wallet-stores.ts";
import { DEFAULT_TOPOLOGY } from "../../../packages/devnet/src/plan/choose-plan.ts";
import { makeNetworkPlan, withServices } from "../../../packages/devnet/src/plan/network-plan.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { MOB, startCliNetwork } from "./cli-network.ts";

let network: Awaited<ReturnType<typeof startCliNetwork>>;

beforeEach(async () => {
  network = await startCliNetwork();
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await network[Symbol.asyncDispose]();
});

/** Runs a command. If `answer` is set, the terminal is interactive and `answer` responds to its prompts. */
async function run(
  line: string,
  {
    answer,
    file = network.file,
    dataDir = network.dataDir,
  }: { answer?: () => string | Promise<string>; file?: string; dataDir?: string } = {},
) {
  const createStream = () =>
    Object.assign(new PassThrough({ encoding: "utf8" }), { isTTY: answer !== undefined });
  const terminal = { out: createStream(), err: createStream(), input: createStream() };
  let err = "";
  terminal.err.on("data", (text: string) => {
    err += text;
    if (/\[y\/N\]|assphrase.*: $/.test(text))
      setImmediate(async () => terminal.input.write(`${await answer?.()}\n`));
  });
  await runWords([...line.split(" "), "--network", file, "--data-dir", dataDir], { terminal });
  return { out: String(terminal.out.read() ?? ""), err };
}

const balance = async (words: string) => (await run(`account balance ${words}`)).out.trim();

test("accounts with and without Fog pay each other after a review", async () => {
  const { err } = await run("send --from ann --to bob --amount 1", { answer: () => "y" });
  expect(err).toMatch(
    new RegExp(`Network +memory.*To +${network.bob}\nAmount +1 MOB\nFee +0.0004 MOB\nTotal +1.0004 MOB`, "s"),
  );
  await run("send --from bob --to ann --amount 3 --yes");
  await expect(run("send --from ann --to bob --amount 1 --yes --no-fog")).rejects.toThrow("local ledger");
  rmSync(join(network.dataDir, "wallets"), { recursive: true });
  expect(await balance("ann --no-fog")).toBe("11.9996 MOB");
  expect([await balance("ann"), await balance("bob")]).toEqual(["11.9996 MOB", "7.9996 MOB"]);
  expect((await run("activity bob")).out).toMatch(/received +1 MOB +from ann/);
});

test("a key that is created or imported in devnet-data is reported with its path", async () => {
  vi.stubEnv("MC_PASSWORD", "correct horse");
  const dataDir = join(network.dataDir, "devnet-data");
  const findPath = (name: string) => join(dataDir, "accounts", `${name}.encrypted.json`);
  expect((await run("account new cat", { dataDir })).err).toContain(findPath("cat"));
  expect((await run(`account import dan --file ${findPath("cat")}`, { dataDir })).err).toContain(
    findPath("dan"),
  );
});

test("a repeated request is named before the review's only question", async () => {
  const request = {
    address: network.bob,
    value: MOB,
    tokenId: 0n,
    memo: "",
    paymentId: 7n,
  };
  const send = `send --from ann --to ${encodePrintable({ kind: "paymentRequest", request })}`;
  await run(`${send} --yes`);
  await expect(run(send, { answer: () => "n" })).rejects.toThrow("not confirmed");
  const { err } = await run(send, { answer: () => "y" });
  expect(err).toMatch(/already paid 1 MOB for this request[^?]*Send this payment\?[^?]*$/);
});

/** Returns an answer that confirms a prompt after another command has run. */
const confirmAfter = (line: string) => async () => {
  await run(line);
  return "y";
};

test("an answer approves the repeats that send has shown, and no later one", async () => {
  const send = "send --from ann --to bob --amount 1";
  await run(`${send} --yes`);
  await expect(run(send, { answer: confirmAfter(`${send} --yes --idempotency-key other`) })).rejects.toThrow(
    "may repeat another one",
  );
  expect(await balance("bob")).toBe("12 MOB");
  const { err } = await run(send, { answer: () => "y" });
  expect(err).toMatch(/^(warning: this account already paid 1 MOB.*\n){2}Network/);
  expect(await balance("bob")).toBe("13 MOB");
});

test("an answer approves the repeats that send --all has shown, and no later one", async () => {
  const sweep = "send --from ann --to bob --all --reserve 5";
  await run(`${sweep} --yes`);
  network.memory.fund(network.ann, [5n * MOB]);
  expect((await run(sweep, { answer: () => "y" })).err).toMatch(/^warning: .* already paid 4.9996 MOB/);
  network.memory.fund(network.ann, [2n * MOB]);
  const answer = confirmAfter("send --from ann --to bob --amount 1.9996 --yes");
  await expect(run(sweep, { answer })).rejects.toThrow("may repeat another one");
  expect(await balance("ann")).toBe("5 MOB");
});

test("an answer approves the repeats that payout has shown, and a later one stops the run", async () => {
  const list = join(network.dataDir, "list.csv");
  writeFileSync(list, `id,address,amount (MOB)\na,${network.bob},1\nb,${network.bob},2`);
  await run("send --from ann --to bob --amount 1 --yes");
  const answer = confirmAfter("send --from ann --to bob --amount 2 --yes");
  const payout = `payout ${list} --from ann --run march`;
  await expect(run(payout, { answer })).rejects.toThrow("row 3 may repeat a new payment");
  expect(readFileSync(join(network.dataDir, "list.march.result.csv"), "utf8")).toMatch(
    /,paid,.*\r\n.*,unpaid,/,
  );
  expect(await balance("bob")).toBe("14 MOB");
  expect((await run(payout, { answer: () => "y" })).out).toMatch(/^Paid 2 of 2 rows \(1 already/);
});

test.each(["--amount 1", "--all"])("a cancel during the review of %s stops that command", async (amount) => {
  const payment = "--from ann --idempotency-key rent";
  const answer = async () => {
    await Promise.allSettled([run(`cancel ${payment} --yes`)]);
    return "y";
  };
  await expect(run(`send ${payment} --to bob ${amount}`, { answer })).rejects.toThrow(
    'stopped by "mobilecoin cancel"',
  );
  expect(network.memory.proposed).toEqual([]);
});

test("a link is not paid if it has expired before or during the review", async () => {
  const request = { address: network.bob, value: MOB, tokenId: 0n, memo: "", paymentId: 7n };
  const expiresAt = Math.floor(Date.now() / 1000) + 600;
  const code = encodePrintable({ kind: "paymentRequest", request });
  const send = `send --from ann --to mob:///b58/${code}?expires=${expiresAt}`;
  using now = vi.spyOn(Date, "now");
  const answer = vi.fn(() => {
    now.mockReturnValue(expiresAt * 1000);
    return "y";
  });
  await expect(run(send, { answer })).rejects.toThrow("link expired");
  await expect(run(send, { answer })).rejects.toThrow("link expired");
  expect(answer).toHaveBeenCalledOnce();
  now.mockRestore();
  expect(await balance("ann")).toBe("10 MOB");
});

test("nothing is sent without confirmation, above the confirmed fee, or to a devnet account", async () => {
  const send = "send --from ann --to bob --amount 1";
  await expect(run(send)).rejects.toThrow("needs confirmation");
  await expect(run(send, { answer: () => "" })).rejects.toThrow("not confirmed");
  await expect(run(`${send} --yes --max-fee 0.0003`)).rejects.toMatchObject({
    cause: { message: "the fee is 0.0004 MOB, but --max-fee is 0.0003 MOB" },
  });
  await expect(run("send --from ann --to devnet-0 --amount 1 --yes")).rejects.toThrow(
    "neither a local account",
  );
  await expect(run(`${send}0`, { answer: () => "n" })).rejects.toMatchObject({
    cause: { code: "InsufficientFunds" },
  });
  const answer = () => {
    network.memory.minimumFees = new Map([[0n, MOB]]);
    return "y";
  };
  await expect(run(send, { answer })).rejects.toMatchObject({
    cause: { code: "FeeTooHigh", message: "the fee is 1 MOB, but at most 0.0004 MOB was approved" },
  });
  expect(network.memory.proposed).toEqual([]);
  expect(await run("account balance ann")).toEqual({ out: "10 MOB\n", err: "" });
});

test.each(["sweep", createIdempotencyKey()])(
  "send --all pays once under its key, even if funds arrive (%#)",
  async (key) => {
    const sweep = `send --from ann --to bob --all --yes --idempotency-key ${key}`;
    expect((await run(sweep)).out).toMatch(/^Paid 9.9996 MOB/);
    expect((await run(sweep)).out).toMatch(/^Already paid 9.9996 MOB/);
    network.memory.fund(network.ann, [2n * MOB]);
    expect((await run(sweep)).out).toMatch(/^Already paid 9.9996 MOB/);
    rmSync(join(network.dataDir, "wallets"), { recursive: true });
    await expect(run(sweep)).rejects.toThrow("already used");
    expect([await balance("ann"), await balance("bob")]).toEqual(["2 MOB", "19.9996 MOB"]);
  },
);

test("send --all merges outputs for the fees that it showed", async () => {
  network.memory.fund(network.bob, Array<bigint>(140).fill(0n));
  network.memory.fund(network.ann, Array<bigint>(16).fill(MOB / 4n));
  const { err } = await run("send --from ann --to bob --all --yes");
  expect(err).toMatch(/Fee +0.0008 MOB \(2 transactions.*\nTotal +14 MOB/);
  expect([await balance("ann"), await balance("bob")]).toEqual(["0 MOB", "23.9992 MOB"]);
});

test("cancel stores the stop after its first prompt, and pays a fee only after its second", async () => {
  const { memory } = network;
  const send = "send --from ann --to bob --amount 1 --idempotency-key rent --no-wait";
  const cancel = (...answers: string[]) =>
    run("cancel --from ann --idempotency-key rent", { answer: () => answers.shift() ?? "" });
  memory.fate = "forgotten";
  await run(`${send} --yes`);
  memory.fate = "appended";
  const proposals = memory.proposed.length;
  await expect(run("cancel --from ann --idempotency-key rent")).rejects.toMatchObject({ exitCode: 2 });
  await expect(cancel("n")).rejects.toMatchObject({ exitCode: 4, message: "the payment is not cancelled" });
  expect((await run("account balance ann")).err).toContain("is pending");
  await expect(cancel("y", "n")).rejects.toMatchObject({
    exitCode: 4,
    message: "the payment is stopped, but not cancelled",
  });
  const answer = vi.fn(() => "y");
  await expect(run(send, { answer })).rejects.toThrow('stopped by "mobilecoin cancel"');
  expect([answer.mock.calls, memory.proposed.length]).toEqual([[], proposals]);
  expect((await cancel("y")).out).toMatch(/^Cancelled/);
  expect(await balance("ann")).toBe("9.9996 MOB");
});

test.each(["ann", "bob"])(
  "cancel stops %s's payment while the network and its description are down",
  async (from) => {
    await using server = createServer((_, response) =>
      response.writeHead(isDown ? 503 : 200).end(readFileSync(network.file)),
    );
    let isDown = false;
    const [port] = await freePorts(1);
    await once(server.listen(port, "127.0.0.1"), "listening");
    const file = `http://127.0.0.1:${port}/network.json`;
    const payment = `--from ${from} --idempotency-key rent --yes`;
    network.memory.fate = "forgotten";
    await run(`send ${payment} --to ann --amount 1 --no-wait`, { file });
    isDown = true;
    await network.stopServer();
    await expect(run(`cancel ${payment} --since all`, { file })).rejects.toMatchObject({
      exitCode: 4,
      message: "the payment is stopped, but not cancelled",
    });
  },
);

test("new keys are encrypted and bound to their network", async () => {
  await expect(run("account new cat")).rejects.toThrow("needs a passphrase");
  const { out } = await run("account new cat", { answer: () => "correct horse" });
  const path = join(network.dataDir, "accounts/cat.encrypted.json");
  const stored = readFileSync(path, "utf8");
  expect(stored).not.toContain(/^ {2}(\w+ \w+)/m.exec(out)?.[1]);
  const address = (await run("account address cat")).out.trim();
  expect(addressOfPrintable(address)?.fogReportUrl).toBe(network.ann.fogReportUrl);
  const pay = "send --from ann --to cat --amount 1 --yes";
  await expect(run(pay)).rejects.toThrow("cannot verify the address");
  vi.stubEnv("MC_PASSWORD", "wrong horse");
  await expect(balance("cat")).rejects.toThrow("wrong passphrase");
  vi.stubEnv("MC_PASSWORD", "correct horse");
  await run(pay);
  expect(await balance("cat")).toBe("1 MOB");
  expect((await run(`account import copy --file ${path}`)).out).toContain(address);
  writeFileSync(path, stored.replace(address, String(network.bob)));
  await expect(balance("cat")).rejects.toThrow("modified");
  await expect(run("account address cat")).rejects.toThrow("modified");
  await expect(run(pay)).rejects.toThrow("cannot verify the address");
  writeFileSync(network.file, readFileSync(network.file, "utf8").replaceAll('"memory"', '"other"'));
  await expect(balance("cat")).rejects.toThrow('chain id "memory"');
  await expect(run("send --from ann --to cat --amount 1 --yes")).rejects.toThrow('chain id "memory"');
});

test("a store survives a devnet reset, and another ledger or Fog operator is rejected", async () => {
  await balance("bob");
  removeWalletStores(network.dataDir);
  expect(readdirSync(join(network.dataDir, "wallets"))).toHaveLength(1);
  await using other = await startCliNetwork();
  await expect(run("account balance bob", { file: other.file })).rejects.toThrow(/ledger|network/);
  await expect(run("account balance ann", { file: other.file })).rejects.toThrow("Fog operator");
});

test("a scan starts at the requested block, after an estimate of its size", async () => {
  vi.stubEnv("MC_PASSWORD", "correct horse");
  network.memory.fund(network.bob, [MOB]);
  await run(`account import late --file ${join(network.dataDir, "accounts/bob.json")} --since 3`);
  expect(await run("account balance late")).toEqual({
    out: "1 MOB\n",
    err: expect.stringMatching(
      /starts at block 3 of 4, and reads about 1 MB.*before block 3 are not included/s,
    ),
  });
  expect(await balance("late --since all")).toBe("11 MOB");
  rmSync(join(network.dataDir, "wallets"), { recursive: true });
  expect(await balance("late")).toBe("11 MOB");
});

test("a late scan start is reported, and does not outlast its command", async () => {
  network.memory.fund(network.bob, [MOB]);
  const { out, err } = await run("account balance bob --since 3 --json");
  expect(JSON.parse(out)).toMatchObject({ firstBlock: "3" });
  expect(err).toContain("before block 3 are not included");
  expect(await balance("bob")).toBe("11 MOB");
  expect(await run("account balance bob --since 3")).toEqual({ out: "11 MOB\n", err: "" });
});

test("a new account's statement notes skipped blocks only if the account existed in them", async () => {
  vi.stubEnv("MC_PASSWORD", "correct horse");
  // A new account scans the latest 100 blocks, so this one starts at block 3.
  for (let i = 0; i < 100; i++) network.memory.append([]);
  await run("account new cat --no-fog");
  expect((await run("activity cat --statement --since 4")).err).toContain("before block 4 are not included");
  const { out, err } = await run("activity cat --statement");
  expect(out).toContain("closing_balance");
  expect(err).not.toContain("not included");
});

test("send --all gives advice that works if the fee rises at submission", async () => {
  const { memory } = network;
  const propose = memory.propose.bind(memory);
  memory.propose = (tx) => {
    memory.minimumFees = new Map([[0n, MOB]]);
    return propose(tx);
  };
  const sweep = "send --from ann --to bob --all --yes";
  for (let i = 0; i < 2; i++) {
    await expect(run(`${sweep} --idempotency-key a`)).rejects.toMatchObject({
      advice: expect.stringMatching(/with a new key.*mobilecoin cancel --from ann --network/),
    });
  }
  expect((await run("cancel --from ann --idempotency-key a --yes --max-fee 1")).out).toMatch(/^Cancelled/);
  expect((await run(`${sweep} --max-fee 1`)).out).toMatch(/^Paid 8 MOB/);
});

test("send --all leaves nothing behind if the fee drops during the prompt", async () => {
  network.memory.minimumFees = new Map([[0n, MOB]]);
  const answer = () => {
    network.memory.minimumFees = new Map([[0n, MOB / 2n]]);
    return "y";
  };
  const { out, err } = await run("send --from ann --to bob --all --max-fee 1", { answer });
  expect(err).toMatch(/Amount +9 MOB.*Amount +9.5 MOB/s);
  expect(err).not.toContain("remains");
  expect(out).toMatch(/^Paid 9.5 MOB, fee 0.5 MOB/);
});

test("the network `local` is the devnet of MOBILECOIN_DATA_DIR, on any port", async () => {
  await using server = createServer((_, response) => response.end(readFileSync(network.file)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  const app = `http://127.0.0.1:${typeof address === "object" && address?.port}`;
  withServices(makeNetworkPlan(network.dataDir, DEFAULT_TOPOLOGY, blockVersion(4)), {
    app,
    fogReport: app,
    fogView: app,
    fogLedger: app,
    fogCombined: app,
    fogIngest: app,
    walletService: app,
    faucet: undefined,
    wallet: undefined,
    explorer: undefined,
  });
  vi.stubEnv("MOBILECOIN_DATA_DIR", network.dataDir);
  expect((await networkNamed("local")).name).toBe("memory");
});
