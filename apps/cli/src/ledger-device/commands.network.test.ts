import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { formatNetwork, mainnet, openWallet, parseViewKeys } from "@mobilecoin-ts/sdk";
import { simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { afterAll, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { describeFailure } from "../core/describe-failure.ts";
import { runWords } from "../program.ts";

const MOB = 10n ** 12n;
const mnemonic = generateMnemonic();
const owner = AccountKey.fromMnemonic(mnemonic, 1);
const device = simulatedLedgerDevice({ mnemonic });
const otherDevice = simulatedLedgerDevice({ mnemonic: generateMnemonic() });
const ledger = new MemoryLedger();
const directory = mkdtempSync(join(tmpdir(), "ledger-device-"));
const path = (name: string) => join(directory, `${name}.json`);
const emulator = createServer((socket) => void serve(socket).catch(() => socket.destroy()));
let emulatorAddress: string;
let connected = device;

/** Serves the simulated device over the APDU protocol of Speculos. */
async function serve(socket: Socket): Promise<void> {
  const transport = await connected.connect();
  let request = Buffer.alloc(0);
  for await (const chunk of socket) {
    request = Buffer.concat([request, chunk]);
    if (request.length < 4 || request.length < 4 + request.readUInt32BE()) continue;
    const response = await transport.exchange(new Uint8Array(request.subarray(4)));
    request = Buffer.alloc(0);
    const header = Buffer.alloc(4);
    header.writeUInt32BE(response.length - 2);
    socket.write(Buffer.concat([header, response]));
  }
}

/** Runs a command with the emulator. A failure is returned in `err`, as the user would see it. */
async function run(...args: readonly string[]) {
  const output = { out: "", err: "" };
  const stream = (name: keyof typeof output) =>
    new Writable({
      write(chunk, _encoding, done) {
        output[name] += chunk;
        done();
      },
    });
  const context = {
    terminal: { out: stream("out"), err: stream("err") },
    running: { dataDir: directory, ledger },
  };
  const emulatorOption = args.includes("address") ? [] : ["--device-emulator", emulatorAddress];
  await runWords([...args, ...emulatorOption], context).catch((error: unknown) => {
    output.err += describeFailure(error);
  });
  return output;
}

const send = () =>
  run("send", "--from", "savings", "--to", "devnet-0", "--amount", "3", "--idempotency-key", "k");

/** Runs a command, and presses Ctrl-C while the device shows `prompt`. */
async function interrupt(prompt: "sync" | "transaction", command: () => ReturnType<typeof run>) {
  device.answers[prompt] = "wait";
  const output = command();
  await vi.waitUntil(() => device.prompt === prompt, { timeout: 60_000 });
  process.emit("SIGINT");
  return output;
}

beforeAll(async () => {
  ledger.validates = true;
  ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(40).fill(1n));
  ledger.fund(owner.defaultSubaddress, [10n * MOB]);
  await once(emulator.listen(0, "127.0.0.1"), "listening");
  const address = emulator.address();
  emulatorAddress = typeof address === "object" ? `127.0.0.1:${address?.port}` : address;
});

beforeEach(() => {
  connected = device;
  device.isLocked = false;
  Object.assign(device.answers, { sync: "approve", transaction: "approve" });
  device.plugIn();
  device.openApp("MobileCoin");
  device.prompts.length = 0;
});

afterAll(async () => {
  await emulator[Symbol.asyncDispose]();
  rmSync(directory, { recursive: true });
});

test("Ctrl-C during the import stores no account", async () => {
  const { err } = await interrupt("sync", () => run("account", "import", "savings", "--ledger-device"));
  expect(err).toMatch(/stopped.*nothing was changed/s);
  expect(existsSync(join(directory, "accounts"))).toBe(false);
});

test("an imported account shows its address without the device", async () => {
  const imported = await run("account", "import", "savings", "--ledger-device", "--index", "1");
  expect(imported.err).toBe('Confirm "Sync Wallet?" on your Ledger.\n');
  device.unplug();
  const address = encodePrintable({ kind: "publicAddress", address: owner.defaultSubaddress });
  expect(await run("account", "address", "savings")).toEqual({ out: `${address}\n`, err: "" });
});

test("the balance lists unchecked funds separately, and a rejected prompt is not repeated", async () => {
  device.answers.sync = "reject";
  const { out, err } = await run("account", "balance", "savings", "--subaddress", "0", "--json");
  expect(JSON.parse(out)).toMatchObject({ balances: [], unverified: [{ value: `${10n * MOB}` }] });
  expect(err).toMatch(/warning: the balance excludes 10 MOB.*rejected on the Ledger device/);
  expect(err.match(/Confirm/g)).toHaveLength(1);
});

test.each([
  ["DeviceLocked", () => Object.assign(device, { isLocked: true })],
  ["DeviceWrongApp", () => device.openApp("Bitcoin")],
  ["DeviceWrongAccount", () => (connected = otherDevice)],
  ["DeviceRejected", () => Object.assign(device.answers, { transaction: "reject" })],
  ["DeviceNotConnected", () => device.unplug(40)],
])("send reports %s and pays nothing", async (code, cause) => {
  cause();
  const { err } = await send();
  expect(err).toMatch(new RegExp(`the payment was not sent.*${code}.*nothing was paid`, "s"));
  expect(ledger.proposed).toEqual([]);
});

test.each(["sync", "transaction"] as const)(
  "Ctrl-C at the %s prompt leaves no pending payment",
  async (prompt) => {
    expect((await interrupt(prompt, send)).err).toMatch(/stopped.*this command sent nothing/s);
    // A late confirmation on the device has no effect.
    device.answers[prompt] = "approve";
    expect(await run("account", "balance", "savings")).toEqual({ out: "10 MOB\n", err: "" });
    expect(ledger.proposed).toEqual([]);
  },
);

test("send pays after the user confirms, and only once", async () => {
  const { out, err } = await send();
  expect(err).toContain("confirm the transaction on your Ledger");
  expect(out).toMatch(/^Paid 3 MOB/);
  device.unplug();
  expect((await send()).out).toMatch(/^Already paid 3 MOB/);
  expect(await run("account", "balance", "savings")).toEqual({ out: "6.9996 MOB\n", err: "" });
  expect((await run("activity", "savings")).out).toMatch(/paid +3 MOB +to devnet-0/);
});

test("the offline signer answers a view-only wallet with the device", async () => {
  const signer = async (command: string, request: string | undefined, account = "1") => {
    rmSync(path("response"), { force: true });
    if (request !== undefined) writeFileSync(path("request"), request);
    const files = [
      "--output",
      path("response"),
      ...(request === undefined ? [] : ["--input", path("request")]),
      ...(command === "sign-tx" ? ["--yes"] : []),
    ];
    const { err } = await run("signer", command, "--ledger-device", "--account", account, ...files);
    return existsSync(path("response")) ? readFileSync(path("response"), "utf8") : err;
  };
  const account = parseViewKeys(await signer("get-account", undefined));
  await using wallet = await openWallet({ account, network: ledger });
  await wallet.sync();
  const request = await wallet.keyImageRequest();
  expect(await signer("sync-txos", request, "0")).toContain("is not the Ledger device's account 0");
  const snapshot = await wallet.acceptKeyImages(await signer("sync-txos", request));
  expect(snapshot.balance()).toMatchObject({ total: 6_999_600_000_000n, unverified: 0n });

  const payment = await wallet.prepareUnsigned({ to: AccountKey.random().defaultSubaddress, amount: MOB });
  await wallet.acceptSigned(await signer("sign-tx", await payment.signingRequest()));
  expect(await (await wallet.submit(payment.id)).confirmed()).toBe(
    (await ledger.networkState()).blockCount - 1n,
  );
});

test("a Fog account's address matches the device's screen, which shows no other index", async () => {
  writeFileSync(
    path("network"),
    formatNetwork({ ...mainnet, consensus: ["mc://127.0.0.1:1/"], fogView: [], fogLedger: [], archives: [] }),
  );
  await run("account", "import", "foggy", "--ledger-device", "--device-fog", "--network", path("network"));
  const { out, err } = await run("account", "address", "foggy", "--verify");
  expect(out).toBe(`${AccountKey.fromMnemonic(mnemonic, 0, mainnet.fog).defaultSubaddress}\n`);
  await device.press("right", "both");
  expect(err).toContain('choose "MobileCoin MainNet"');
  expect(err).toContain(`(1/4)  ${device.screen.slice(1).join(" ")}\n`);
  expect((await run("account", "address", "savings", "--verify")).err).toContain(
    "only the address of account 0",
  );
});
