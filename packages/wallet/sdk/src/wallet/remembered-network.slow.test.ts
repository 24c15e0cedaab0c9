import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import type { Network } from "../network/network.ts";
import { formatNetwork } from "../network/network-file.ts";
import { testnet } from "../network/testnet.ts";
import { startInApp } from "../react-native/in-app-engine.ts";
import { openWalletOn } from "../react-native/open-wallet.ts";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MOB } from "../testing/people.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import type { PageWallet, PageWalletOptions } from "../worker/page-wallet.ts";
import { serveWallets } from "../worker/serve-wallets.ts";
import { openWallet } from "./open-wallet.ts";

const URL = "http://localhost/network.json";
const mnemonic = generateMnemonic();

type Options = Omit<PageWalletOptions, "worker">;
type Respond = (signal: AbortSignal) => Promise<Response>;

const serve = (network: Network) => async () => new Response(formatNetwork(network));
const disconnect: Respond = () => Promise.reject(new TypeError("fetch failed"));

/** Returns a description whose addresses differ from those of every other `reportId`. */
const describeNetwork = (reportId: string): Network => ({ ...testnet, fog: { ...testnet.fog!, reportId } });
const first = describeNetwork("first");

let respond: Respond;
let store: Store;

beforeEach(() => {
  respond = serve(first);
  store = memoryStore();
  vi.stubGlobal("fetch", (url: unknown, { signal }: { signal: AbortSignal }) =>
    (url === URL ? respond : disconnect)(signal),
  );
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function openOnPage(options: Options): Promise<PageWallet> {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  serveWallets({}, port2);
  port2.start();
  return openInWorker({ ...options, worker: port1 });
}

function openOnPhone(options: Options): Promise<PageWallet> {
  const startWebView = () => Promise.reject(new Error("no WebView"));
  return openWalletOn({ hasWebAssembly: true, startInApp, startWebView }, options);
}

describe.each([
  ["a worker", openOnPage],
  ["React Native", openOnPhone],
])("in %s", (_name, openWith) => {
  const open = (options: Partial<Options> = {}) =>
    openWith({ account: mnemonic, network: URL, store, ...options });

  async function readReportId(options: Partial<Options> = {}): Promise<string> {
    await using wallet = await open(options);
    return wallet.address.fogReportId;
  }

  test("a wallet opens offline with its address, balance and history", async () => {
    const network = await MemoryFogNetwork.create();
    const fog = network.reports.fogAt("insecure-fog://localhost");
    const account = AccountKey.fromMnemonic(mnemonic, 0, fog);
    await network.fund(account.defaultSubaddress, [5n * MOB]);
    {
      await using synced = await openWallet({ account, network: network.fog, store });
      await synced.sync();
    }
    respond = serve({ ...testnet, fog });
    await (await open()).close();

    respond = disconnect;
    await using wallet = await open();
    expect(String(wallet.address)).toBe(String(account.defaultSubaddress));
    expect(wallet.snapshot.balance().total).toBe(5n * MOB);
    expect((await wallet.history()).entries).toHaveLength(1);
  });

  test("the latest description replaces the stored one", async () => {
    expect(await readReportId()).toBe("first");
    const second = describeNetwork("second");
    respond = serve(second);
    expect(await readReportId({ moveToFog: second.fog })).toBe("second");
    respond = async () => new Response("", { status: 502 });
    expect(await readReportId()).toBe("second");
  });

  test("a description with another Fog is rejected, and does not replace the stored one", async () => {
    await readReportId();
    respond = serve(describeNetwork("second"));
    await expect(open()).rejects.toMatchObject({ code: "StoredState", data: { reason: "otherFog" } });
    respond = disconnect;
    expect(await readReportId()).toBe("first");
  });

  test("a description serves only the account and the URL that stored it", async () => {
    await readReportId();
    respond = disconnect;
    for (const options of [{ account: generateMnemonic() }, { network: "http://localhost/other.json" }])
      await expect(open(options)).rejects.toMatchObject({ code: "NodeUnavailable" });
  });

  test("an invalid response is reported, and does not replace the stored description", async () => {
    await readReportId();
    respond = async () => new Response("{}");
    await expect(open()).rejects.toMatchObject({ code: "InvalidNetwork" });
    respond = disconnect;
    expect(await readReportId()).toBe("first");
  });

  test("a wallet opens after a request that hangs has timed out", async () => {
    await readReportId();
    vi.useFakeTimers({
      toFake: ["setTimeout", "clearTimeout", "performance", "Date"],
      shouldAdvanceTime: true,
    });
    respond = (signal) =>
      new Promise((_resolve, reject) => {
        signal.addEventListener("abort", () => reject(signal.reason));
        void vi.advanceTimersByTimeAsync(5_000);
      });
    expect(await readReportId()).toBe("first");
  });

  test("the stored description is encrypted, and a changed one is never trusted", async () => {
    await readReportId();
    for (const name of await store.names("")) {
      const record = await store.update(name, (bytes) => bytes?.with(-1, bytes.at(-1)! ^ 1));
      expect(new TextDecoder().decode(record)).not.toContain("consensus");
    }
    respond = disconnect;
    await expect(open()).rejects.toMatchObject({ code: "NodeUnavailable" });
  });

  test("a wallet with a full store opens", async () => {
    const update = () => Promise.reject(new SdkError("StoreFull", "the disk is full"));
    expect(await readReportId({ store: { ...store, update } })).toBe("first");
  });

  test("an unchanged description is not written again", async () => {
    await readReportId();
    const update = vi.spyOn(store, "update");
    await readReportId();
    expect(update).not.toHaveBeenCalled();
  });
});
