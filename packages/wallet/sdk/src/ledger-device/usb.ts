import { type HidTransport, type LedgerTransport, notInstalled, openTransport } from "./transport.ts";

const PACKAGE = "@ledgerhq/hw-transport-node-hid-noevents";

interface TransportClass {
  list(): Promise<readonly string[]>;
  open(path: string): Promise<HidTransport>;
}

/** Opens the first connected Ledger device from Node.js. Throws SdkError `DeviceNotConnected`. */
export async function connectUsb(): Promise<LedgerTransport> {
  // Node.js cannot load the package's ES modules, whose imports lack file extensions, so use its CommonJS build. The
  // computed specifier keeps the package out of browser bundles.
  const specifier = [PACKAGE, "lib/TransportNodeHid"].join("/");
  const loaded: { default: { default: TransportClass } } = await import(
    /* @vite-ignore */ /* webpackIgnore: true */ specifier
  ).catch((cause: unknown) => Promise.reject(notInstalled(PACKAGE, cause)));
  const Transport = loaded.default.default;
  return openTransport(async () => {
    const [path] = await Transport.list();
    return path === undefined ? undefined : Transport.open(path);
  });
}
