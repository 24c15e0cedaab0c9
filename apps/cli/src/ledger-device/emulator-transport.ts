import { once } from "node:events";
import { connect } from "node:net";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { SdkError } from "@mobilecoin-ts/sdk";
import type { LedgerTransport } from "@mobilecoin-ts/sdk/ledger-device";
import type { EmulatorAddress } from "../options/device-options.ts";

const LENGTH_BYTES = 4;
const STATUS_BYTES = 2;
/** The maximum length of an APDU response, without its status word. */
const MAX_RESPONSE_BYTES = 256;
const CONNECT_TIMEOUT_MS = 10_000;

/**
 * Connects to an emulator that speaks the APDU protocol of Speculos. Each message starts with a 4-byte big-endian
 * length. The length of a response does not include its status word.
 *
 * @throws SdkError `DeviceNotConnected`. The transport also throws `DeviceFailed` for an oversized response.
 */
export async function connectEmulator({ host, port }: EmulatorAddress): Promise<LedgerTransport> {
  const name = `the Ledger device emulator at ${host}:${port}`;
  const notConnected = (problem: string, cause?: unknown) =>
    new SdkError("DeviceNotConnected", `${problem}; check that it is running`, { cause, retryable: true });
  const socket = connect({ host, port, noDelay: true });
  try {
    await once(socket, "connect", { signal: AbortSignal.timeout(CONNECT_TIMEOUT_MS) });
  } catch (cause) {
    socket.destroy();
    throw notConnected(`cannot connect to ${name} (${reasonOf(cause)})`, cause);
  }
  // A connection error surfaces in the next read. Without a listener, it would end the process.
  socket.on("error", () => {});
  const chunks: AsyncIterator<Buffer, undefined> = socket[Symbol.asyncIterator]();
  let received = Buffer.alloc(0);

  async function read(length: number): Promise<Buffer> {
    while (received.length < length) {
      const next = await chunks.next().catch(() => undefined);
      if (next?.value === undefined) throw notConnected(`lost the connection to ${name}`);
      received = Buffer.concat([received, next.value]);
    }
    const bytes = received.subarray(0, length);
    received = received.subarray(length);
    return bytes;
  }

  return {
    async exchange(apdu) {
      const header = Buffer.alloc(LENGTH_BYTES);
      header.writeUInt32BE(apdu.length);
      socket.write(Buffer.concat([header, apdu]));
      const length = (await read(LENGTH_BYTES)).readUInt32BE();
      if (length <= MAX_RESPONSE_BYTES) return new Uint8Array(await read(length + STATUS_BYTES));
      socket.destroy();
      throw new SdkError(
        "DeviceFailed",
        `expected a response of at most ${MAX_RESPONSE_BYTES} bytes from ${name}, got ${length}; check that this is its APDU port`,
      );
    },
    close: async () => void socket.destroy(),
  };
}
