import { readFileSync } from "node:fs";
import { readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import { z } from "zod";
import { mobilecoin, startShell } from "../../testkit/cli/mobilecoin.ts";

const guide = readFileSync(new URL("../../../docs/wallet-service/invoices.md", import.meta.url), "utf8");

/** The shell commands of the invoice guide, in order. */
const GUIDE_COMMANDS = Array.from(guide.matchAll(/^```sh\n(.*?)\n```$/gms), ([, command = ""]) => command);

const newAccount = z.object({
  result: z.object({ account: z.object({ id: z.string() }) }),
});
const newInvoice = z.object({
  invoice: z.object({ id: z.string(), link: z.string(), checkout_url: z.string() }),
});

/** Follows the guide on a devnet, until it has created an invoice. `run` runs one of its later commands. */
export async function startShop(dataDir: string, shopUrl = "https://shop.example") {
  const [createAccount = "", createInvoice = "", ...remaining] = GUIDE_COMMANDS;
  const url = readNetworkPlan(dataDir).services?.walletService;
  if (url === undefined) throw new Error("the devnet has no wallet service");
  const env: NodeJS.ProcessEnv = { ...process.env, no_proxy: "localhost" };
  const run = async (command: string) => {
    const line = command.replace("http://localhost:9090", url).replace("https://shop.example", shopUrl);
    const { status, out, err } = await (line.startsWith("mobilecoin ")
      ? mobilecoin(line.split(" ").slice(1))
      : startShell(line, { env }).ended);
    if (status !== 0) throw new Error(`${line} exited with status ${status}: ${err}`);
    return out;
  };
  const { account } = newAccount.parse(JSON.parse(await run(createAccount))).result;
  env.ACCOUNT_ID = account.id;
  const { invoice } = newInvoice.parse(JSON.parse(await run(createInvoice)));
  env.INVOICE_ID = invoice.id;
  return { invoice, remaining, run };
}
