import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { ledgerSigner } from "@mobilecoin-ts/sdk/ledger-device";
import type { connectWebHid } from "@mobilecoin-ts/sdk/ledger-device/webhid";
import { type BuildOptions, build } from "esbuild";
import { describe, expect, test } from "vitest";

const NODE_PACKAGE = "@ledgerhq/hw-transport-node-hid-noevents";

async function bundle(entry: string, options: BuildOptions = {}) {
  const { outputFiles, metafile } = await build({
    ...{ bundle: true, platform: "browser", globalName: "entry", logLevel: "silent", ...options },
    ...{ entryPoints: [fileURLToPath(import.meta.resolve(entry))], write: false, metafile: true },
  });
  return { script: outputFiles![0]!.text, modules: Object.keys(metafile!.inputs).join("\n") };
}

/** A HID device that echoes each report, so that the response to a command is the command itself. */
class EchoDevice extends EventTarget {
  readonly vendorId = 0x2c97;
  opened = false;
  isSilent = false;

  async open(): Promise<void> {
    if (this.opened) throw new Error("The device is already open.");
    this.opened = true;
  }

  async close(): Promise<void> {
    this.opened = false;
  }

  async sendReport(_: number, report: Uint8Array): Promise<void> {
    const data = new DataView(Uint8Array.from(report).buffer);
    if (!this.isSilent) this.dispatchEvent(Object.assign(new Event("inputreport"), { data }));
  }
}

const webHid = await bundle("@mobilecoin-ts/sdk/ledger-device/webhid");

/** Loads the bundle, with Ledger's real WebHID package, into a context that has no Node.js globals. */
function page({ isAllowed = true, isClicked = false, chooses = true, script = webHid.script } = {}) {
  const device = new EchoDevice();
  const chooser = { count: 0 };
  const hid = Object.assign(new EventTarget(), {
    getDevices: async () => (isAllowed ? [device] : []),
    async requestDevice() {
      chooser.count++;
      isAllowed = chooses;
      return hid.getDevices();
    },
  });
  const navigator: object = { hid, userActivation: { isActive: isClicked } };
  const globals = { navigator, AbortController, setTimeout, clearTimeout, console };
  const connect: typeof connectWebHid = runInNewContext(`${script}; entry.connectWebHid`, globals);
  const unplug = () => hid.dispatchEvent(Object.assign(new Event("disconnect"), { device }));
  return { connect, device, chooser, unplug, navigator };
}

const notConnected = (text: string) => ({
  code: "DeviceNotConnected",
  message: expect.stringContaining(text),
});

describe("the WebHID transport", () => {
  test("exchanges commands that span several reports, and closes the device", async () => {
    const { connect, device } = page();
    const transport = await connect();
    const command = Uint8Array.from({ length: 217 }, (_, i) => i);
    expect([...(await transport.exchange(command))]).toEqual([...command]);
    await expect(connect()).rejects.toMatchObject(notConnected("close other programs"));
    await transport.close();
    expect(device.opened).toBe(false);
  });

  test("fails a pending exchange and can be closed if the device is unplugged", async () => {
    const { connect, device, unplug } = page();
    const transport = await connect();
    device.isSilent = true;
    const response = transport.exchange(new Uint8Array(5));
    unplug();
    await expect(response).rejects.toMatchObject({ message: "the device was unplugged" });
    await transport.close();
    expect(device.opened).toBe(false);
  });

  test.each([
    ["without a click", { isClicked: false }, {}, 0],
    ["if the chooser is disabled", { isClicked: true }, { chooser: false }, 0],
    ["if the user closes the chooser", { isClicked: true, chooses: false }, {}, 1],
  ])("finds no device %s", async (_, state, options, count) => {
    const { connect, chooser } = page({ isAllowed: false, ...state });
    await expect(connect(options)).rejects.toMatchObject(notConnected("no Ledger device was found"));
    expect(chooser.count).toBe(count);
  });

  test("opens the device that the user chooses", async () => {
    const { connect, device } = page({ isAllowed: false, isClicked: true });
    await connect();
    expect(device.opened).toBe(true);
  });

  test("explains a missing package or a browser without WebHID", async () => {
    const { script } = await bundle("@mobilecoin-ts/sdk/ledger-device/webhid", { external: ["@ledgerhq/*"] });
    const { connect, navigator } = page({ script });
    await expect(connect()).rejects.toMatchObject(
      notConnected("npm install @ledgerhq/hw-transport-webhid buffer"),
    );
    Reflect.deleteProperty(navigator, "hid");
    await expect(connect()).rejects.toMatchObject(notConnected("Chrome or Edge"));
  });
});

test("browser bundles omit the Node.js transport, and the WebHID entry point omits cryptography", async () => {
  const { modules } = await bundle("@mobilecoin-ts/sdk/ledger-device", { format: "esm" });
  expect(modules).toContain("hw-transport-webhid");
  expect(modules).not.toContain("node-hid");
  expect(webHid.modules).not.toMatch(/curve|crypto|noble/);
});

function isInstalled(name: string): boolean {
  try {
    return import.meta.resolve(name) !== "";
  } catch {
    return false;
  }
}

// If the package is installed, this test would open a real device.
test.skipIf(isInstalled(NODE_PACKAGE))("Node.js explains how to install its transport", async () => {
  await using signer = ledgerSigner();
  await expect(signer.viewKeys()).rejects.toMatchObject(notConnected(`npm install ${NODE_PACKAGE}`));
});
