import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateMnemonic } from "@mobilecoin-ts/account";
import {
  connectNetwork,
  formatTokenAmount,
  localNetwork,
  type OpenWallet,
  openWallet,
} from "@mobilecoin-ts/sdk";
import { authToken } from "@mobilecoin-ts/wire";
import { mobilecoin, startMobilecoin } from "../cli/mobilecoin.ts";
import { findFreeBasePort } from "../network/base-port.ts";

/** An account that the test reads from Node.js, independently of the app. */
export interface TestAccount {
  readonly phrase: string;
  readonly address: string;
  readonly wallet: OpenWallet;
  /** Pays the account 100 MOB from the faucet. */
  fund(): Promise<void>;
  balance(): Promise<string>;
}

export interface PhoneDevnet extends AsyncDisposable {
  /** The URL of the phone gateway. */
  readonly gateway: string;
  account(phrase?: string): Promise<TestAccount>;
  /** Appends blocks. The node restarts, and loses its pending transactions. */
  mine(count: number): Promise<void>;
  /** Returns the number of outputs in a block. */
  countOutputs(blockIndex: bigint): Promise<number>;
}

/** Runs `mobilecoin devnet --phone` in a temporary directory. With a secret (64 hex digits), Fog requires credentials. */
export async function startPhoneDevnet(fogTokenSecret?: string): Promise<PhoneDevnet> {
  await using starting = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "phone-devnet-"));
  starting.defer(() => rmSync(directory, { recursive: true, force: true }));
  const options = ["--nodes", "1", "--no-wallet-service", "--phone", "--phone-port", "0"];
  options.push("--base-port", String(await findFreeBasePort()));
  if (fogTokenSecret) options.push("--fog-token-secret", fogTokenSecret);
  const dataDir = ["--data-dir", join(directory, "net")];
  const command = starting.use(startMobilecoin(["devnet", ...options, ...dataDir]));
  const [, gateway = ""] = await command.says(/iOS simulator +(http\S+)\n/);
  const network = await localNetwork({ url: gateway });
  const now = BigInt(Math.floor(Date.now() / 1000));
  const password = fogTokenSecret && authToken(Buffer.from(fogTokenSecret, "hex"), "test", now);
  const connect = password ? { credentials: () => ({ username: "test", password }) } : {};
  const parts = starting.move();
  return {
    gateway,
    async mine(count) {
      const { status, err } = await mobilecoin(["devnet", "mine", String(count), ...dataDir]);
      if (status !== 0) throw new Error(`mining failed: ${err}`);
    },
    async countOutputs(blockIndex) {
      await using connection = connectNetwork(network, connect);
      return (await connection.readBlock(blockIndex)).outputs.length;
    },
    async account(phrase = generateMnemonic()) {
      const wallet = parts.use(await openWallet({ network, account: phrase, connect }));
      const address = String(wallet.address);
      return {
        phrase,
        address,
        wallet,
        async fund() {
          const response = await fetch(`${gateway}/faucet`, {
            method: "POST",
            body: JSON.stringify({ address }),
          });
          if (!response.ok) throw new Error(await response.text());
        },
        balance: async () => formatTokenAmount((await wallet.sync()).balance().total),
      };
    },
    [Symbol.asyncDispose]: () => parts.disposeAsync(),
  };
}
