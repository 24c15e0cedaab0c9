import { readFileSync } from "node:fs";
import { join } from "node:path";
import { readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import { z } from "zod";
import { mobilecoin, startMobilecoin, startShell } from "../../testkit/cli/mobilecoin.ts";

const guide = readFileSync(new URL("../../docs/wallet-service/invoices.md", import.meta.url), "utf8");

/** The shell commands of the invoice guide, in order. */
const GUIDE_COMMANDS = Array.from(guide.matchAll(/^```sh\n(.*?)\n```$/gms), ([, command = ""]) => command);

const newAccount = z.object({
  result: z.object({ account: z.object({ id: z.string(), first_block_index: z.string() }) }),
});
const newInvoice = z.object({ invoice: z.object({ id: z.string(), link: z.string() }) });

/** Follows the guide on a devnet and free ports, until it has created an invoice. `run` runs one of its later commands. */
export async function startShop(dataDir: string, name: string) {
  const [serve = "", createAccount = "", createInvoice = "", ...remaining] = GUIDE_COMMANDS;
  const replacements = new Map([
    ["local", `${readNetworkPlan(dataDir).services?.app}/network.json`],
    ["devnet-data/nodes/node0/ledger", join(dataDir, "nodes/node0/ledger")],
    ["shop", join(dataDir, "..", name)],
    ["9190", "0"],
    ["9191", "0"],
  ]);
  const words = serve.split(" ").map((word) => replacements.get(word) ?? word);
  await using parts = new AsyncDisposableStack();
  const service = parts.use(startMobilecoin(words.slice(1), { ...process.env, MC_PASSWORD: "green cup" }));
  const [, url = ""] = await service.says(/at (http\S+)\/wallet\/v2/);
  const [, checkoutUrl = ""] = await service.says(/at (http\S+)\/INVOICE_ID/);
  const env: NodeJS.ProcessEnv = { ...process.env, no_proxy: "127.0.0.1" };
  const run = async (command: string) => {
    const line = command.replace("http://127.0.0.1:9190", url).replace("http://127.0.0.1:9191", checkoutUrl);
    const { status, out, err } = await (line.startsWith("mobilecoin ")
      ? mobilecoin(line.split(" ").slice(1))
      : startShell(line, { env }).ended);
    if (status !== 0) throw new Error(`${line} exited with status ${status}: ${err}`);
    return out;
  };
  const { account } = newAccount.parse(JSON.parse(await run(createAccount))).result;
  env.ACCOUNT_ID = account.id;
  env.FIRST_BLOCK = account.first_block_index;
  const { invoice } = newInvoice.parse(JSON.parse(await run(createInvoice)));
  env.INVOICE_ID = invoice.id;
  const running = parts.move();
  return { invoice, checkoutUrl, remaining, run, [Symbol.asyncDispose]: () => running.disposeAsync() };
}
