import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { AccountKey, formatKeyFile } from "@mobilecoin-ts/account";
import { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { runWords } from "../../../apps/cli/src/program.ts";
import { networkStoreDirectory } from "../../../apps/cli/src/wallet/wallet-stores.ts";
import { fakeFogHint } from "../../../packages/protocol/transaction/src/tx-out/fog-hint.ts";
import { NetworkConnection } from "../../../packages/wallet/sdk/src/connect/connect-network.ts";
import { SdkError } from "../../../packages/wallet/sdk/src/error.ts";
import { FogSource } from "../../../packages/wallet/sdk/src/sync/fog/fog-source.ts";
import { MOB, startCliNetwork } from "./cli-network.ts";

const PHRASE = `${"abandon ".repeat(23)}art`;
const PLAIN = AccountKey.fromMnemonic(PHRASE);

let network: Awaited<ReturnType<typeof startCliNetwork>>;
/** The phrase's keys with the network's Fog. */
let fogged: AccountKey;
/** The standard error of the latest command, even if it failed. */
let err: string;

const readNetwork = () => parseNetwork(readFileSync(network.file, "utf8"));

beforeEach(async () => {
  vi.stubEnv("MC_PASSWORD", "correct horse");
  network = await startCliNetwork();
  const hintFor = network.memory.hintFor.bind(network.memory);
  network.memory.hintFor = (address) => (address.fogReportUrl === "" ? fakeFogHint() : hintFor(address));
  fogged = AccountKey.fromMnemonic(PHRASE, 0, readNetwork().fog);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  await network[Symbol.asyncDispose]();
});

/** Runs a command, and returns its standard output. If `answer` is set, a user types it at each prompt. */
async function run(line: string, { answer, file = network.file }: { answer?: string; file?: string } = {}) {
  const createStream = () =>
    Object.assign(new PassThrough({ encoding: "utf8" }), { isTTY: answer !== undefined });
  const terminal = { out: createStream(), err: createStream(), input: createStream() };
  err = "";
  terminal.err.on("data", (text: string) => {
    err += text;
    if (text.endsWith(": ")) setImmediate(() => terminal.input.write(`${answer}\n`));
  });
  await runWords([...line.split(" "), "--network", file, "--data-dir", network.dataDir], { terminal });
  return String(terminal.out.read() ?? "").trim();
}

function save(name: string, text: string): string {
  const path = join(network.dataDir, name);
  writeFileSync(path, text);
  return path;
}

const restore = (flags = "") => run(`account import shop --file ${save("phrase", PHRASE)}${flags}`);
const balance = (flags = "") => run(`account balance shop${flags}`);
const createSubaddress = async (flags = "") =>
  JSON.parse(await run(`account new-subaddress shop --json${flags}`)).subaddressIndex;

/** Makes the ledger look like a download of 2,900 MB to `planScan`, whose request asks for no minimum of outputs. */
function enlargeLedger(): void {
  const { networkState } = NetworkConnection.prototype;
  vi.spyOn(NetworkConnection.prototype, "networkState").mockImplementation(async function (
    this: NetworkConnection,
    options,
  ) {
    const state = await networkState.call(this, options);
    return options?.minTxOutCount === 0n ? { ...state, txOutCount: 9_999_000n } : state;
  });
}

describe("an imported account that was paid without Fog", () => {
  beforeEach(() => void network.memory.fund(PLAIN.defaultSubaddress, [25n * MOB]));

  test("finds the funds in its first sync, and scans again only if its store is lost", async () => {
    const scans = vi.spyOn(FogSource.prototype, "recover");
    await restore();
    expect([await balance(), err]).toEqual(["25 MOB", ""]);
    expect(JSON.parse(await balance(" --json"))).not.toHaveProperty("mayBeIncomplete");
    expect(scans).toHaveBeenCalledOnce();
    rmSync(join(network.dataDir, "wallets"), { recursive: true });
    await expect(run("account remove shop --yes")).rejects.toThrow("because of the warnings");
    expect(err).toContain("still holds 25 MOB");
  });

  test("finds them if a key file has Fog", async () => {
    const { fog } = fogged;
    const text = formatKeyFile({ kind: "mnemonic", mnemonic: PHRASE, accountIndex: 0, ...(fog && { fog }) });
    await run(`account import shop --file ${save("key", text)}`);
    expect(await balance()).toBe("25 MOB");
  });

  test("finds them if release 0.13 imported and synced it", async () => {
    await restore(" --fog-only");
    expect(await balance()).toBe("0 MOB");
    save("accounts/shop.network.json", '{"chainId":"memory"}');
    expect(await balance()).toBe("25 MOB");
  });

  test("finds later ones before a sweep or a removal, with --since, and after another import", async () => {
    const payLater = () => network.memory.fund(PLAIN.defaultSubaddress, [MOB]);
    await restore();
    await balance();
    payLater();
    expect(await run("send --from shop --to bob --all --yes")).toMatch(/^Paid 25.9996 MOB/);
    payLater();
    await expect(run("account remove shop --yes")).rejects.toThrow("because of the warnings");
    payLater();
    expect(await balance(" --since all")).toBe("2 MOB");
    await run("account remove shop --force");
    payLater();
    await restore();
    expect(await balance()).toBe("3 MOB");
  });

  test("can be removed without --force once it has sent everything", async () => {
    await restore();
    await run("send --from shop --to bob --all --yes");
    expect(await run("account remove shop --yes")).toBe('Removed the account "shop".');
  });

  test("is reported as incomplete until a failed scan has been continued", async () => {
    await restore();
    vi.spyOn(FogSource.prototype, "recover").mockRejectedValueOnce(new SdkError("FogUnavailable", "down"));
    expect(JSON.parse(await balance(" --json"))).toMatchObject({ balances: [], mayBeIncomplete: true });
    expect(err).toMatch(/may be incomplete.*the scan failed/);
    expect([await balance(), err]).toEqual(["25 MOB", ""]);
  });

  describe("on a large ledger", () => {
    beforeEach(enlargeLedger);

    test("is never called empty or complete before its scan", async () => {
      await restore();
      expect([await balance(), err]).toEqual([
        "0 MOB",
        expect.stringMatching(/may be incomplete.*2900 MB.*--since.*--fog-only/),
      ]);
      for (const command of ["balance", "subaddresses"])
        expect(JSON.parse(await run(`account ${command} shop --json`))).toMatchObject({
          mayBeIncomplete: true,
        });
      await expect(run("account remove shop --yes")).rejects.toThrow("because of the warnings");
      await expect(createSubaddress()).rejects.toThrow("recovery scan has not finished");
      const sweep = "send --from shop --to bob --all --yes --json";
      await expect(run(sweep)).rejects.toThrow("may be incomplete");
      network.memory.fund(fogged.defaultSubaddress, [MOB]);
      expect(JSON.parse(await run(sweep))).toMatchObject({ outcome: "paid", mayBeIncomplete: true });
      expect(err).toContain("may not be empty");
      expect(await balance(" --since all")).toBe("25 MOB");
      expect([await balance(), err]).toEqual(["25 MOB", ""]);
    });

    test("keeps its start, and reports the blocks that it skips", async () => {
      network.memory.fund(PLAIN.defaultSubaddress, [MOB]);
      await restore(" --since 4");
      for (let i = 0; i < 2; i++) {
        expect(JSON.parse(await balance(" --json"))).toMatchObject({
          balances: [{ value: `${MOB}` }],
          firstBlock: "4",
          mayBeIncomplete: true,
        });
        expect(err).toContain("without Fog from before block 4 are not included");
      }
      expect(await balance(" --since all")).toBe("26 MOB");
      rmSync(join(network.dataDir, "wallets"), { recursive: true });
      expect(await balance()).toBe("26 MOB");
    });

    test("needs no scan after the statement that it has only used Fog, until --since withdraws it", async () => {
      await restore();
      expect([await balance(" --fog-only"), err]).toEqual(["0 MOB", ""]);
      expect([await balance(), err]).toEqual(["0 MOB", ""]);
      expect(await balance(" --since 3")).toBe("25 MOB");
    });

    test.each([
      ["all", "25 MOB"],
      ["2020-01", "25 MOB"],
      ["fog-only", "0 MOB"],
    ])("asks on a terminal, and saves the answer %s", async (answer, expected) => {
      await restore();
      await run("account balance shop", { answer: "" });
      expect(err).toMatch(/When was it first paid.*may be incomplete/s);
      await expect(run("account balance shop", { answer: "y" })).rejects.toThrow("expected a month");
      expect(await run("account balance shop", { answer })).toBe(expected);
      expect([await balance(), err]).toEqual([expected, ""]);
    });
  });
});

test("--fog-only is rejected for an account without Fog", async () => {
  const file = save("key", formatKeyFile({ kind: "mnemonic", mnemonic: PHRASE, accountIndex: 0 }));
  await expect(run(`account import shop --file ${file} --fog-only`)).rejects.toThrow(
    "only to an account with Fog",
  );
});

test("a created Fog account runs no recovery scan", async () => {
  const scans = vi.spyOn(FogSource.prototype, "recover");
  await run("account new shop");
  await balance(" --since 3");
  expect(err).toMatch(/^note: --since has no effect.*\n$/);
  await run("account remove shop --yes");
  expect(scans).not.toHaveBeenCalled();
});

describe("a new subaddress", () => {
  test.each([
    ["", 7n, true],
    ["", 7n, false],
    [" --no-fog", 7n, false],
    [" --no-fog", 250n, false],
  ])("follows the highest one that was ever paid (%s, %s, %s)", async (flags, index, hasFog) => {
    network.memory.fund((hasFog ? fogged : PLAIN).subaddress(index), [MOB]);
    await restore(flags);
    expect(await createSubaddress()).toBe(`${index + 1n}`);
    await run("send --from shop --to bob --all --yes");
    await run("account remove shop --force");
    rmSync(join(network.dataDir, "wallets"), { recursive: true });
    await restore(flags);
    expect([await createSubaddress(), await createSubaddress()]).toEqual([`${index + 1n}`, `${index + 2n}`]);
  });

  test("is not one that was paid beyond the searched subaddresses", async () => {
    for (const index of [50_000n, 50_101n]) network.memory.fund(PLAIN.subaddress(index), [MOB]);
    await restore(" --no-fog");
    await run("account address shop --subaddress 50000");
    for (let index = 50_001; index <= 50_100; index++) save(`accounts/shop.subaddresses/${index}.json`, "{}");
    expect(await createSubaddress()).toBe("50102");
  });

  test("is not created while Fog is behind", async () => {
    await restore(" --fog-only");
    network.memory.isHeldBack = true;
    network.memory.fund(fogged.subaddress(1n), [MOB]);
    await expect(createSubaddress()).rejects.toThrow("of the network's 4 blocks were synced");
  });

  test("of a Fog account is below 100, but a higher one that was handed out keeps working", async () => {
    network.memory.fund(fogged.subaddress(98n), [MOB]);
    network.memory.fund(fogged.subaddress(500n), [2n * MOB]);
    await restore(" --fog-only");
    expect(await createSubaddress()).toBe("99");
    expect(await run("account address shop --subaddress 5")).toBe(String(fogged.subaddress(5n)));
    const pointsToService = { advice: expect.stringContaining("wallet service") };
    await expect(createSubaddress()).rejects.toMatchObject(pointsToService);
    await expect(run("account address shop --subaddress 100")).rejects.toMatchObject(pointsToService);
    await expect(run("send --from ann --to shop/500 --amount 1 --yes")).rejects.toMatchObject(
      pointsToService,
    );
    expect(await balance()).toBe("1 MOB");

    const address = await run("account address shop --subaddress 500 --issued-earlier");
    expect(await run("account address shop --subaddress 500")).toBe(address);
    expect(err).toContain('--subaddress 500 --issued-earlier"');
    await run("send --from ann --to shop/500 --amount 1 --yes");
    expect(await balance()).toBe("4 MOB");
  });
});

describe("an account's address", () => {
  /** Returns a description of the same network whose Fog has another URL, or that has no Fog. */
  function describeOther(reportUrl?: string): string {
    const { fog, ...rest } = readNetwork();
    return save(
      "other.json",
      formatNetwork({ ...rest, ...(fog && reportUrl && { fog: { ...fog, reportUrl } }) }),
    );
  }
  const OTHER_FOG = "insecure-fog://127.0.0.1:1";
  const importWith = (file: string, words: string) =>
    run(`account import ${words} --file ${save("phrase", PHRASE)}`, { file });

  test("does not follow another description, whose Fog is not queried for it", async () => {
    const imported = await restore();
    const file = describeOther(OTHER_FOG);
    expect(imported).toContain(await run("account address shop", { file }));
    await expect(run("account balance shop", { file })).rejects.toThrow(`lists another one, at ${OTHER_FOG}`);
    await importWith(file, "second");
    expect(err).toContain('"shop" has the same keys but another address');
  });

  test("changes in a second import only with --move-fog", async () => {
    const imported = await restore();
    await run("account remove shop --yes");
    await expect(importWith(describeOther(), "shop")).rejects.toThrow("would get no Fog");
    await expect(importWith(describeOther(OTHER_FOG), "shop")).rejects.toMatchObject({
      message: expect.stringMatching(new RegExp(`${network.port}.*${OTHER_FOG}`)),
      advice: expect.stringContaining("--move-fog"),
    });
    expect(await restore()).toBe(imported);
    await run("account remove shop --yes");
    expect(await importWith(describeOther(OTHER_FOG), "shop --move-fog")).not.toBe(imported);
  });

  test("is not opened with a copy of another Fog's store", async () => {
    await restore();
    await balance();
    const file = describeOther(OTHER_FOG);
    await importWith(file, "second");
    const moved = AccountKey.fromMnemonic(PHRASE, 0, parseNetwork(readFileSync(file, "utf8")).fog);
    const findStore = (key: AccountKey) => networkStoreDirectory(network.dataDir, "memory", key);
    cpSync(findStore(fogged), findStore(moved), { recursive: true });
    await expect(run("account balance second", { file })).rejects.toMatchObject({
      advice: expect.stringContaining("import the account with its earlier network description"),
    });
  });

  test("does not gain Fog if a second import omits --no-fog", async () => {
    const imported = await restore(" --no-fog");
    await run("account remove shop --force --offline");
    await expect(restore()).rejects.toMatchObject({ advice: expect.stringContaining("add --no-fog") });
    expect(await restore(" --no-fog")).toBe(imported);
  });

  test("is checked with the passphrase on a terminal, and otherwise has a warning", async () => {
    await restore();
    vi.stubEnv("MC_PASSWORD", "");
    await expect(run("account address shop", { answer: "wrong horse" })).rejects.toThrow("wrong passphrase");
    const address = await run("account address shop", { answer: "correct horse" });
    expect(err).not.toContain("warning");
    expect([await run("account address shop"), err]).toEqual([address, expect.stringContaining("warning")]);
  });
});

test("an account is not removed as empty because the command checked another network", async () => {
  await run("send --from bob --to ann --all --yes");
  const file = save("other.json", readFileSync(network.file, "utf8").replaceAll('"memory"', '"other"'));
  await expect(run("account remove bob --yes", { file })).rejects.toThrow("because of the warnings");
  expect(err).toContain('also used on the network with chain id "memory"');
});
