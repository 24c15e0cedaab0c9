import { randomBytes, randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect, createServer } from "node:tls";
import { expect, test } from "vitest";
import { HOST_CHANNEL_FD } from "../trusted/enclave-main.ts";
import { loopbackChannel, processChannel } from "./channel.ts";

const events = { onFrame: () => undefined, onEnd: () => undefined };

/** Returns whether any running process has this word in its command line. */
function isRunning(word: string): boolean {
  return readdirSync("/proc").some((pid) => {
    try {
      return /^\d+$/.test(pid) && readFileSync(`/proc/${pid}/cmdline`, "utf8").includes(word);
    } catch {
      return false;
    }
  });
}

test.skipIf(process.platform === "win32")("an enclave process ignores SIGUSR1 and SIGHUP", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "enclave-"));
  const file = join(directory.path, "enclave.cjs");
  writeFileSync(
    file,
    `process.debugPort = 0;
    process.kill(process.pid, "SIGUSR1");
    process.kill(process.pid, "SIGHUP");
    setTimeout(() => process.exit(require("node:inspector").url() === undefined ? 0 : 1), 200);`,
  );
  const reason = await new Promise((onEnd) => processChannel(file, { ...events, onEnd }));
  expect(reason).toBe("its process exited with 0");
});

test.runIf(process.platform === "linux")("kills a process that never connects", async () => {
  const word = randomUUID();
  const command = [process.execPath, "-e", "setInterval(() => {}, 1000)", word] as const;
  await expect(loopbackChannel(command, events, 500)).rejects.toMatchObject({
    code: "StartFailed",
    message: expect.stringContaining("did not connect"),
  });
  await expect.poll(() => isRunning(word)).toBe(false);
});

test("a frame that nearly fills a read buffer does not break the host's TLS connections", async () => {
  const psk = randomBytes(32);
  const tls = { ciphers: "PSK", maxVersion: "TLSv1.2" } as const;
  await using server = createServer({ ...tls, pskCallback: () => psk }, (socket) => socket.pipe(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("expected a TCP address");
  const client = connect(address.port, address.address, {
    ...tls,
    pskCallback: () => ({ psk, identity: "client" }),
    checkServerIdentity: () => undefined,
  });
  using _client = { [Symbol.dispose]: () => void client.destroy() };
  await once(client, "secureConnect");

  using directory = mkdtempDisposableSync(join(tmpdir(), "enclave-"));
  const file = join(directory.path, "enclave.cjs");
  writeFileSync(
    file,
    `const bytes = Buffer.alloc(4 + 52_000, 7);
    bytes.writeUInt32LE(52_000);
    new (require("node:net").Socket)({ fd: ${HOST_CHANNEL_FD} }).resume().write(bytes);`,
  );
  const frame = Promise.withResolvers<Uint8Array>();
  const channel = processChannel(file, { ...events, onFrame: frame.resolve });
  await using _channel = { [Symbol.asyncDispose]: channel.close };
  const received = await frame.promise;

  client.write("ping");
  expect(String(await once(client, "data"))).toBe("ping");
  expect(received).toEqual(new Uint8Array(52_000).fill(7));
});
