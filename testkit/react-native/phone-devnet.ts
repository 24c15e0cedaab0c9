import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateMnemonic } from "@mobilecoin-ts/account";
import { formatTokenAmount, localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import { startMobilecoin } from "../cli/mobilecoin.ts";

/** An account that the test reads from Node.js, independently of the app. */
export interface TestAccount {
  readonly phrase: string;
  readonly address: string;
  /** Pays the account 100 MOB from the faucet. */
  fund(): Promise<void>;
  balance(): Promise<string>;
}

export interface PhoneDevnet extends AsyncDisposable {
  /** The URL of the phone gateway. */
  readonly gateway: string;
  account(phrase?: string): Promise<TestAccount>;
}

/** Runs `mobilecoin devnet --phone` in a temporary directory. */
export async function startPhoneDevnet(): Promise<PhoneDevnet> {
  await using starting = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "phone-devnet-"));
  starting.defer(() => rmSync(directory, { recursive: true, force: true }));
  const options = ["--nodes", "1", "--no-wallet-service", "--phone", "--phone-port", "0"];
  const command = starting.use(startMobilecoin(["devnet", ...options, "--data-dir", join(directory, "net")]));
  const [, gateway = ""] = await command.says(/iOS simulator +(http\S+)\n/);
  const network = await localNetwork({ url: gateway });
  const parts = starting.move();
  return {
    gateway,
    async account(phrase = generateMnemonic()) {
      const wallet = parts.use(await openWallet({ network, account: phrase }));
      const address = String(wallet.address);
      return {
        ...{ phrase, address },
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
