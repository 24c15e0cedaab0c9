import { readFileSync, writeFileSync } from "node:fs";
import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { mainnet } from "../network/mainnet.ts";
import { testnet } from "../network/testnet.ts";
import { FogViewAccountKey } from "../signing/account-keys.ts";
import { commands, encodeCommand, FOG_URLS, Instruction, StatusWord } from "./commands.ts";
import { describeDeviceAddress } from "./display.ts";
import { type LedgerSignerOptions, ledgerSigner } from "./ledger-signer.ts";
import { respond, seededRandom } from "./testing/firmware.ts";
import { simulatedLedgerDevice } from "./testing/index.ts";
import { ACCOUNT_INDEX, DEVICE_SEED, MNEMONIC, payeeAt, transaction } from "./testing/recorded-scenarios.ts";

/** The screens that the firmware of ledger-mob 0.16.1 showed during each test. */
const FILE = new URL("testing/recorded-screens.json", import.meta.url);
const recorded: Record<string, readonly string[]> = JSON.parse(readFileSync(FILE, "utf8"));
const { LEDGER_FIRMWARE, LEDGER_RECORD } = process.env;
const isRecording = Boolean(LEDGER_FIRMWARE && LEDGER_RECORD);
afterAll(() => {
  if (isRecording) writeFileSync(FILE, `${JSON.stringify(recorded, null, 2)}\n`);
});

const payment = (version = 4) => transaction(version, [payeeAt(FOG_URLS[2]!)]);

/** Creates a device and a signer, and compares the device's screens with the recording once the test ends. */
function setUp(options: LedgerSignerOptions = {}) {
  const device = simulatedLedgerDevice({ mnemonic: MNEMONIC, seed: DEVICE_SEED });
  const actions = new Map<number, () => unknown>();
  const signer = ledgerSigner({
    accountIndex: ACCOUNT_INDEX,
    random: seededRandom(DEVICE_SEED),
    async connect() {
      const { exchange, close } = await device.connect();
      return {
        close,
        async exchange(apdu) {
          const response = exchange(apdu);
          if (device.screen[0] === "Enter PIN") void vi.advanceTimersByTimeAsync(30_000);
          await response;
          await actions.get(apdu[1]!)?.();
          actions.delete(apdu[1]!);
          return response;
        },
      };
    },
    ...options,
  });
  onTestFinished(async ({ task }) => {
    vi.useRealTimers();
    await signer.close();
    if (isRecording) recorded[task.name] = device.screens;
    expect(device.screens).toEqual(recorded[task.name]);
  });
  /** Runs `action` once, after the device has processed `instruction`. */
  const after = (instruction: number, action: () => unknown) => actions.set(instruction, action);
  return { device, signer, after };
}

test("a signed payment shows its message for five seconds", async () => {
  const { device, signer, after } = setUp();
  after(Instruction.finishSummary, () => device.press("right", "both", "right"));
  await signer.sign(payment());
  await device.idle(4.9);
  expect(device.screen).toEqual(["Transaction Complete"]);
  await device.idle(0.1);
  expect(device.screen).toEqual(["MobileCoin", "is ready"]);
});

test("change is shown as received if no other output has a page", async () => {
  const { device, signer } = setUp();
  await signer.sign(transaction(4, []));
  expect(device.screens).toContainEqual(expect.stringContaining("Receive  (1/1) | 0.0009 eUSD"));
});

test("a review without an output page crashes the app", async () => {
  const keys = AccountKey.fromMnemonic(MNEMONIC, ACCOUNT_INDEX).viewAccountKey();
  // With this main address, the signer's label for the change has no effect.
  const { signer } = setUp({ account: new FogViewAccountKey(keys, keys.subaddress(CHANGE_SUBADDRESS)) });
  await expect(signer.sign(transaction(4, []))).rejects.toMatchObject({ code: "DeviceNotConnected" });
  await expect(signer.viewKeys()).rejects.toMatchObject({ code: "DeviceWrongApp" });
});

test.each([
  ["setMessage", 2, "wait"],
  ["summaryOutput", 4, "wait"],
  ["finishSummary", 4, "wait"],
  ["finishSummary", 4, "approve"],
  ["signRing", 2, "approve"],
] as const)(
  "a payment cancelled after %s (version %i, %s) cannot be signed",
  async (step, version, answer) => {
    const { device, signer, after } = setUp();
    const controller = new AbortController();
    device.answers.transaction = answer;
    after(Instruction[step], () => controller.abort(new Error("cancelled")));
    await expect(signer.sign(payment(version), controller)).rejects.toThrow("cancelled");
    await signer.close();
    expect(device.prompt).toBeUndefined();
    const { exchange } = await device.connect();
    for (const command of [
      commands.startRing(3, 1, 5n, { value: 1000n, tokenId: 1n }),
      commands.ringResponse(0),
    ])
      expect(await exchange(encodeCommand(command))).toEqual(respond(StatusWord.unexpectedCommand));
    await device.press("both");
    expect(device.screen).toEqual(["MobileCoin", "is ready"]);
    expect(device.screens).not.toContain("Transaction Complete");
  },
);

test("an app that locks itself during a review is reported as locked, and the review is withdrawn", async () => {
  vi.useFakeTimers();
  const { device, signer, after } = setUp();
  device.answers.transaction = "wait";
  after(Instruction.startSummary, () => device.idle(299.9));
  after(Instruction.finishSummary, () => device.idle(0.1));
  await expect(signer.sign(payment())).rejects.toMatchObject({ code: "DeviceLocked", retryable: true });
  await expect(signer.viewKeys()).rejects.toMatchObject({ code: "DeviceLocked" });
  vi.useRealTimers();
  await device.enterPin();
  expect(device.prompt).toBe("transaction");
  await signer.viewKeys();
  expect(device.prompt).toBeUndefined();
});

test.each([
  ["the main network's Fog", mainnet.fog, [], false],
  ["the test network's Fog", testnet.fog, ["right"], false],
  ["no Fog", undefined, ["left"], false],
  ["an unknown Fog", { ...mainnet.fog!, reportUrl: "fog://fog.example" }, ["left"], true],
] as const)(
  "the Address screen matches the description of an address with %s",
  async (_, fog, moves, isAltered) => {
    const { device, signer } = setUp({ accountIndex: 0 });
    const address = (await signer.viewKeys({ fog })).defaultSubaddress;
    const described = describeDeviceAddress(address);
    expect([described.isAltered, described.pages.flat().join("") !== String(address)]).toEqual([
      isAltered,
      isAltered,
    ]);
    await device.press("left", "left", "both", ...moves);
    expect(device.screen).toEqual(["Fog ID", described.fogSetting]);
    await device.press("both", "left", "left", "both");
    for (const page of described.pages) {
      expect(device.screen.slice(1)).toEqual(page);
      await device.press("right");
    }
  },
);
