import { writeFileSync } from "node:fs";
import { AccountKey, encodePrintable, generateMnemonic } from "@mobilecoin-ts/account";
import { type Devnet, nodeArchiveFolder } from "@mobilecoin-ts/devnet";
import { z } from "zod";
import { readUntil, ServiceClient, startServerHere } from "./clients.ts";
import type { Expected } from "./expected.ts";
import { MOB } from "./ledger-scenarios.ts";

const FEE = 400_000_000n;

const accountSchema = z.object({
  account: z.object({
    id: z.string(),
    name: z.string(),
    main_address: z.string(),
    first_block_index: z.string(),
  }),
});

const statusSchema = accountSchema.extend({
  balance_per_token: z.record(z.string(), z.object({ unspent: z.string(), spent: z.string() })),
  coverage: z.object({ kind: z.string(), first_block_index: z.string().nullable() }),
});

/** Runs `mobilecoin wallet-service --verify-blocks` on a devnet with Fog, and returns a client once it is ready. */
export async function startVerifiedService(
  path: string,
  passphrase: string,
  { plan }: Devnet,
  resources: AsyncDisposableStack,
): Promise<ServiceClient> {
  const passphraseFile = `${path}.passphrase`;
  writeFileSync(passphraseFile, passphrase, { mode: 0o600 });
  const words = [
    ["wallet-service", "--verify-blocks", "--no-api-key", "--no-mobilecoind", "--log", "error"],
    ["--passphrase-file", passphraseFile],
    ["--wallet-db", path],
    ["--listen-port", "0"],
    ["--network", plan.services!.app],
    ["--tx-source-url", nodeArchiveFolder(plan.nodes[0]!)],
  ].flat();
  const { match: url } = resources.use(await startServerHere(words, /http:\S+(?=\/wallet\/v2 )/));
  await readUntil(
    async () => (await fetch(`${url}/ready`, { headers: { connection: "close" } })).ok,
    Boolean,
  );
  return new ServiceClient(url);
}

/** Creates a store with verified blocks. It has a created account and two imports, each with funds and a withdrawal. */
export async function recordVerifiedService(path: string, devnet: Devnet): Promise<Expected["verified"]> {
  await using resources = new AsyncDisposableStack();
  const passphrase = "released";
  const client = await startVerifiedService(path, passphrase, devnet, resources);
  const fog = devnet.fog!.info;
  const fog_info = {
    report_url: fog.reportUrl,
    authority_spki: Buffer.from(fog.authoritySpki).toString("base64"),
  };
  const importFunded = async (name: string, hasFirstBlock: boolean) => {
    const mnemonic = generateMnemonic();
    const to = AccountKey.fromMnemonic(mnemonic, 0, fog).defaultSubaddress;
    // This payment precedes the first block, so Fog must name its block.
    await devnet.faucet!.pay({ to, amount: 4n * MOB, tokenId: 0n });
    const start = hasFirstBlock && { first_block_index: String(devnet.store.blockCount()) };
    await devnet.faucet!.pay({ to, amount: 6n * MOB, tokenId: 0n });
    return client.call("import_account", { name, mnemonic, fog_info, ...start }, accountSchema);
  };
  const first = await importFunded("imported without a first block", false);
  const second = await importFunded("imported with a first block", true);
  const created = await client.call("create_account", { name: "created", fog_info }, accountSchema);

  const withdraw = async (id: string, balance: bigint, payee: string, amount: bigint) => {
    const waitForBalance = (value: bigint) =>
      readUntil(
        () => client.call("get_account_status", { account_id: id }, statusSchema),
        (status) => status.balance_per_token[0]?.unspent === String(value),
      );
    await waitForBalance(balance);
    const request = {
      account_id: id,
      recipient_public_address: payee,
      amount: { value: String(amount), token_id: "0" },
      idempotency_key: "withdrawal-1",
    };
    const logId = await client.pay(request);
    return { id, request, logId, status: await waitForBalance(balance - amount - FEE) };
  };
  const payee = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
  const accounts = [
    await withdraw(first.account.id, 10n * MOB, payee, MOB),
    await withdraw(second.account.id, 10n * MOB, created.account.main_address, 4n * MOB),
    await withdraw(created.account.id, 4n * MOB, payee, MOB),
  ];
  const feedSchema = z.object({ deposits: z.array(z.looseObject({})), cursor: z.string() });
  const feed = await readUntil(
    () => client.request("/deposits", feedSchema),
    ({ deposits }) => deposits.at(-1)?.account_id === created.account.id,
  );
  return { passphrase, accounts, ...feed };
}
