import { readFileSync, writeFileSync } from "node:fs";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { Instruction } from "./commands.ts";
import type { LedgerStatus } from "./status.ts";
import { simulatedLedgerDevice } from "./testing/index.ts";
import {
  DEVICE_SEED,
  MNEMONIC,
  payee,
  payeeAt,
  runScenario,
  SCENARIOS,
} from "./testing/recorded-scenarios.ts";
import type { LedgerTransport } from "./transport.ts";

type Name = keyof typeof SCENARIOS;
const NAMES = Object.keys(SCENARIOS) as Name[];

/** Exchanges with the firmware of ledger-mob 0.16.1, as a hex command and a hex response separated by a space. */
const FILE = new URL("testing/recordings.json", import.meta.url);

async function record(name: Name): Promise<string[]> {
  const device = simulatedLedgerDevice({ mnemonic: MNEMONIC, seed: DEVICE_SEED });
  if (name === "rejected") device.answers.transaction = "reject";
  const transport = await device.connect();
  const exchanges: string[] = [];
  const exchange = async (apdu: Uint8Array) => {
    const response = await transport.exchange(apdu);
    exchanges.push(`${bytesToHex(apdu)} ${bytesToHex(response)}`);
    return response;
  };
  await runScenario(name, { connect: async () => ({ ...transport, exchange }) });
  return exchanges;
}

// Only the real firmware can replace the recordings.
const { LEDGER_FIRMWARE, LEDGER_RECORD } = process.env;
if (LEDGER_FIRMWARE && LEDGER_RECORD) {
  const entries = await Promise.all(NAMES.map(async (name) => [name, await record(name)]));
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}
const recordings: Record<Name, readonly string[]> = JSON.parse(readFileSync(FILE, "utf8"));

type Edit = (response: Uint8Array) => Uint8Array;

/** Plays back a recording. `edit` alters the responses to one instruction. */
function playback(name: Name, instruction?: number, edit: Edit = (response) => response) {
  const exchanges = recordings[name].map((line) => line.split(" "));
  const sent: string[] = [];
  const connect = async (): Promise<LedgerTransport> => ({
    async exchange(apdu) {
      const response = hexToBytes(exchanges[sent.push(bytesToHex(apdu)) - 1]![1]!);
      return apdu[1] === instruction && response.length > 2 ? edit(response) : response;
    },
    close: async () => {},
  });
  return { connect, sent, recorded: exchanges.map(([command]) => command) };
}

describe.each(NAMES)("the recording of %s", (name) => {
  test("has exactly the commands that the signer sends", async () => {
    const { connect, sent, recorded } = playback(name);
    await runScenario(name, { connect });
    expect(sent).toEqual(recorded);
  });

  test("has exactly the responses that the simulated device returns", async () => {
    expect(await record(name)).toEqual(recordings[name]);
  });
});

test("the signer reports the addresses that the device shows without their Fog service", async () => {
  const statuses: LedgerStatus[] = [];
  await runScenario("summary", { connect: playback("summary").connect, onStatus: (s) => statuses.push(s) });
  const altered = { address: String(payeeAt("fog://fog.example")), shownAs: String(payee.defaultSubaddress) };
  expect(statuses).toContainEqual({
    kind: "approveTransaction",
    blindHash: undefined,
    alteredAddresses: [altered],
  });
});

const flip =
  (at: number): Edit =>
  (response) =>
    response.with(at, response[at]! ^ 1);
const fill =
  (from: number): Edit =>
  (response) =>
    response.fill(0xff, from, from + 32);

test.each<[string, Name, keyof typeof Instruction, Edit, string, string]>([
  ["another app's name", "keys", "appInfo", flip(4), "DeviceWrongApp", "not open"],
  ["a newer protocol", "keys", "appInfo", (r) => r.with(0, 2), "DeviceUnsupported", "protocol version 2"],
  ["an empty response", "keys", "appInfo", () => new Uint8Array(0), "DeviceFailed", "without a status"],
  ["another account index", "keys", "accountKeys", flip(0), "DeviceFailed", "different account"],
  ["an invalid account key", "keys", "accountKeys", fill(36), "DeviceFailed", "invalid key"],
  ["a wrong subaddress key", "keys", "subaddressKeys", flip(12), "DeviceFailed", "do not belong"],
  ["an invalid key image", "keys", "keyImage", fill(12), "DeviceFailed", "invalid key"],
  ["a short response", "keys", "keyImage", (r) => r.slice(1), "DeviceFailed", "43 bytes"],
  ["an unknown status", "memo", "start", () => Uint8Array.of(0x6f, 0), "DeviceFailed", "0x6f00"],
  ["a wrong memo digest", "memo", "signMemo", flip(3), "DeviceFailed", "different commands"],
  ["a wrong summary digest", "summary", "summaryInput", flip(34), "DeviceFailed", "different commands"],
  ["the approval of other data", "blind", "state", flip(3), "DeviceFailed", "different commands"],
  ["an unexpected state", "blind", "startRing", flip(0), "DeviceFailed", "is in state"],
  [
    "an input of another account",
    "blind",
    "ringMember",
    () => Uint8Array.of(0x6d, 7),
    "DeviceWrongAccount",
    "not own",
  ],
  [
    "a wrong key image",
    "blind",
    "ringKeyImage",
    (r) => r.fill(0, 0, 32),
    "DeviceFailed",
    "invalid signature",
  ],
  ["a wrong signature", "blind", "ringResponse", flip(4), "DeviceFailed", "invalid signature"],
  ["an unreduced scalar", "blind", "ringResponse", fill(4), "DeviceFailed", "invalid signature"],
])("the signer detects %s", async (_, name, instruction, edit, code, text) => {
  const { connect } = playback(name, Instruction[instruction], edit);
  await expect(runScenario(name, { connect })).rejects.toMatchObject({
    code,
    message: expect.stringContaining(text),
  });
});
