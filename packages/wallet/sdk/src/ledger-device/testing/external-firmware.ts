import { spawn } from "node:child_process";
import { pbkdf2Sync } from "node:crypto";
import { Socket } from "node:net";
import { createInterface } from "node:readline";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Firmware, FirmwareInput } from "./firmware.ts";

/**
 * Runs the app in another process, which exits with this one. The program receives the BIP-39 seed and the seed for
 * `seededRandom` as hex arguments. It reads lines that contain a hex command, `left`, `right`, `both`, `pin` or
 * `ticks N`. For each, it writes one line of fields separated by `|`: the hex response, which may be empty, and the lines
 * on the screen. Use it only with test mnemonics.
 */
export function externalFirmware(program: string, mnemonic: string, seed: Uint8Array): Firmware {
  const bip39Seed = pbkdf2Sync(mnemonic, "mnemonic", 2048, 64, "sha512");
  const child = spawn(program, [bip39Seed, seed].map(bytesToHex), { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const queue = new TaskQueue();
  for (const handle of [child.stdin, child.stdout]) if (handle instanceof Socket) handle.unref();
  child.unref();
  return {
    send: (input) =>
      queue.run(async () => {
        child.ref();
        child.stdin.write(`${formatInput(input)}\n`);
        const next = await lines.next().finally(() => child.unref());
        if (next.done) return undefined;
        const [response, ...screen] = next.value.split("|");
        return { response: response ? hexToBytes(response) : undefined, screen };
      }),
    close: () => void queue.run(async () => child.stdin.end()),
  };
}

function formatInput(input: FirmwareInput): string {
  if (typeof input === "number") return `ticks ${input}`;
  return typeof input === "string" ? input : bytesToHex(input);
}
