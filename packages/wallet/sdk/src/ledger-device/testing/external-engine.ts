import { spawn } from "node:child_process";
import { pbkdf2Sync } from "node:crypto";
import { Socket } from "node:net";
import { createInterface } from "node:readline";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Engine } from "./engine.ts";

/**
 * Runs an engine in another process, which exits with this one. The program receives the BIP-39 seed and the seed for
 * `seededRandom` as hex arguments. It reads lines that contain a hex command or an `EngineEvent`, and writes one line
 * for each: the hex response, or an empty line for an event. Use it only with test mnemonics.
 */
export function externalEngine(program: string, mnemonic: string, seed: Uint8Array): Engine {
  const bip39Seed = pbkdf2Sync(mnemonic, "mnemonic", 2048, 64, "sha512");
  const child = spawn(program, [bip39Seed, seed].map(bytesToHex), { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const queue = new TaskQueue();
  for (const handle of [child.stdin, child.stdout]) if (handle instanceof Socket) handle.unref();
  child.unref();
  const call = (line: string) =>
    queue.run(async () => {
      child.ref();
      child.stdin.write(`${line}\n`);
      const next = await lines.next().finally(() => child.unref());
      if (next.done) throw new Error("the engine process exited");
      return next.value;
    });
  return {
    exchange: async (apdu) => hexToBytes(await call(bytesToHex(apdu))),
    signal: async (event) => void (await call(event)),
  };
}
