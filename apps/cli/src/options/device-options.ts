import { InvalidArgumentError, Option } from "commander";

/** The TCP address of an emulator's APDU port. */
export interface EmulatorAddress {
  readonly host: string;
  readonly port: number;
}

/** The options of commands that can use a Ledger device. */
export interface DeviceOptions {
  /** The emulator to use. If undefined, the device is connected over USB. */
  readonly deviceEmulator?: EmulatorAddress;
}

/** Returns `--device-emulator`. */
export function deviceEmulatorOption(): Option {
  return new Option(
    "--device-emulator <host:port>",
    "use the APDU port of a Ledger device emulator, such as Speculos, instead of USB; the connection is not encrypted or authenticated, so use only test keys",
  )
    .env("MC_DEVICE_EMULATOR")
    .argParser(parseEmulatorAddress);
}

function parseEmulatorAddress(text: string): EmulatorAddress | undefined {
  // Container templates define every variable, whether or not it has a value.
  if (text.trim() === "") return undefined;
  const [, ipv6, name, digits] = /^(?:\[([0-9a-f:.]+)\]|([\w.-]+)):(\d{1,5})$/i.exec(text.trim()) ?? [];
  const host = ipv6 ?? name;
  const port = Number(digits);
  if (host !== undefined && port >= 1 && port <= 65_535) return { host, port };
  throw new InvalidArgumentError("Expected a host and a port, such as 127.0.0.1:9999.");
}
