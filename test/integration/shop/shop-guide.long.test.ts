import { once } from "node:events";
import { globSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import {
  encodePrintable,
  generateMnemonic,
  localNetwork,
  openWallet,
  requestTestFunds,
} from "@mobilecoin-ts/client";
import { verifyWebhook } from "@mobilecoin-ts/client/service";
import { Devnet } from "@mobilecoin-ts/devnet";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { listMissing } from "../../../scripts/test-run/requirements.ts";
import { stepsOf } from "../../testkit/cli/terminal.ts";
import { readComposeConfig } from "./compose-config.ts";
import { createMachine } from "./machine.ts";

const root = join(import.meta.dirname, "../../..");
const guide = join(root, "docs/wallet-service/shop.md");
const POLL = { interval: 500, timeout: 120_000 };

test("the Compose file fits the image, publishes only the proxy and requires an admin key", ({ skip }) => {
  const missing = listMissing(["Compose"]);
  skip(missing.length > 0, missing.join("; "));
  const env = { PATH: process.env.PATH, NETWORK: "local", CHECKOUT_DOMAIN: "localhost", SHOP_NAME: "Shop" };
  const read = (ADMIN_KEY: string) => readComposeConfig(join(root, "deploy/shop"), { ...env, ADMIN_KEY });
  expect(() => read("")).toThrow("ADMIN_KEY");

  const { wallet, proxy } = read("key").services;
  expect(wallet.ports).toEqual([{ host_ip: "127.0.0.1", published: "9090", target: 9090 }]);
  expect(proxy.ports.map(({ published }) => published)).toEqual(["80", "443"]);
  expect(wallet.command).toContain("--listen-host=0.0.0.0");
  expect(wallet.command).toContain("--checkout-host=0.0.0.0");
  expect(readFileSync(guide, "utf8")).toContain(`--tag ${wallet.image} .`);

  const image = readFileSync(join(root, "deploy/container/Containerfile"), "utf8");
  const [, home] = /--create-home --home-dir (\S+)/.exec(image) ?? [];
  expect(wallet.volumes).toMatchObject([{ type: "volume", target: home }]);
  expect(wallet.environment.MC_WALLET_DB).toBe(`${home}/wallet`);
  expect(image).toContain(`WORKDIR ${home}\n`);
  expect(image).toContain('ENTRYPOINT ["mobilecoin"]');
});

test("the shop guide takes orders, refunds, restores, withdraws and recovers from the phrase", {
  timeout: 900_000,
}, async ({ skip }) => {
  const missing = listMissing(["Compose", "Caddy", "OpenSSL", "curl", "jq"]);
  skip(missing.length > 0, missing.join("; "));
  await using parts = new AsyncDisposableStack();
  const directory = mkdtempSync(join(tmpdir(), "shop-devnet-"));
  parts.defer(() => rmSync(directory, { recursive: true }));
  const devnet = await Devnet.start(join(directory, "net"), {
    topology: "single",
    fog: true,
    walletService: false,
    anyPorts: true,
  });
  parts.defer(() => devnet.close());
  const url = devnet.plan.services?.app;
  if (url === undefined) throw new Error("the devnet serves no network description");
  const customer = await openWallet({ network: await localNetwork({ url }), account: generateMnemonic() });
  parts.defer(() => customer.close());
  await requestTestFunds(customer.address, { url });

  const [webhookPort, tlsPort] = await freePorts(2);
  const webhookUrl = `http://127.0.0.1:${webhookPort}/`;
  const messages: Request[] = [];
  const receiver = createServer(async (request, response) => {
    const headers = Object.entries(request.headers).map(([name, value]): [string, string] => [
      name,
      `${value}`,
    ]);
    messages.push(new Request(webhookUrl, { method: "POST", headers, body: await text(request) }));
    response.end();
  });
  await once(parts.use(receiver).listen(webhookPort, "127.0.0.1"), "listening");

  const steps = stepsOf(guide).map(({ commands }) =>
    commands
      .replaceAll("mainnet", url)
      .replace("pay.shop.example", `localhost:${tlsPort}`)
      .replace("https://shop.example/api/webhook", `${webhookUrl} --allow-private`),
  );
  /** Returns the page's next block of commands, which must contain `keyword`. */
  const next = (keyword: string) => {
    expect(steps[0]).toContain(keyword);
    return steps.shift() ?? "";
  };

  const first = parts.use(await createMachine());
  const install = next("mkdir");
  await first.run(install);
  await first.run(next(`save NETWORK ${url}`));
  const modes = ["", ".env", "passphrase"].map((name) => statSync(join(first.shop, name)).mode & 0o777);
  expect(modes).toEqual([0o700, 0o600, 0o644]);
  await first.run(next("doctor"));
  await first.run(next("compose up"));
  const phrase = await first.run(next("create_account"));
  expect(phrase.split(" ")).toHaveLength(24);
  await first.run(next(webhookUrl));
  const secret = await first.run('echo "$WEBHOOK_SECRET"');
  const backUp = next("backup.sh");
  await first.run(backUp);

  const [createInvoice, readState] = [next("checkout_url"), next("invoice.state")];
  async function takeOrder(machine: typeof first, key: string, terms = ""): Promise<void> {
    const checkoutUrl = await machine.run(createInvoice.replace('"test-order-1"', `"${key}"${terms}`));
    expect(new URL(checkoutUrl).origin).toBe(`https://localhost:${tlsPort}`);
    const code = await machine.run('jq -r .invoice.payment_request <<< "$INVOICE"');
    await expect
      .poll(() => machine.run(`curl -fsS ${checkoutUrl} | grep -c ${code} || true`), POLL)
      .toMatch(/^[1-9]/);
    const to = await machine.run('jq -r .invoice.address <<< "$INVOICE"');
    await (await customer.pay({ to, amount: "2.5 MOB" })).confirmed();
    await expect.poll(() => machine.run(readState), POLL).toBe("paid");
    await expect
      .poll(() => verifyWebhook(messages.at(-1)!.clone(), secret), POLL)
      .toMatchObject({ data: { invoice: { state: "paid", checkout_url: checkoutUrl } } });
  }
  await takeOrder(first, "test-order-1");
  for (const route of ["wallet/v2", "invoices", "keys", "metrics", "ready"]) {
    const request = `curl -sS -o /dev/null -w '%{http_code}' -H "X-API-KEY: $ADMIN_KEY" https://$CHECKOUT_DOMAIN/${route}`;
    expect(await first.run(request), route).toBe("404");
  }

  const refund = `CUSTOMER_ADDRESS=${encodePrintable({ kind: "publicAddress", address: customer.address })}\n${next("REFUND_KEY")}`;
  const withdraw = next("build_and_submit_sweep");
  const reject = (commands: string) => first.run(`if ${commands}\nthen false; fi 2>&1`);
  const refundAsShop = refund.replace("REFUND_KEY", "SHOP_KEY").replace(/,\s+"idempotency_key".*/, "");
  expect(await reject(refundAsShop)).toContain("scope");
  expect(await reject(refundAsShop.replace("_and_submit", ""))).toContain("scope");
  const setting = `'{"account_id":"'$ACCOUNT_ID'","require_spend_subaddress":true}'`;
  expect(await reject(`rpc "$SHOP_KEY" set_require_spend_subaddress ${setting}`)).toContain("scope");
  for (const key of ["SHOP_KEY", "REFUND_KEY"])
    expect(await reject(`rpc "$${key}" export_account_secrets '{"account_id":"'$ACCOUNT_ID'"}'`)).toContain(
      "scope",
    );

  const mainAddress = await first.run(
    `rpc "$REFUND_KEY" get_account_status '{"account_id":"'$ACCOUNT_ID'"}' | jq -r .account.main_address`,
  );
  await requestTestFunds(mainAddress, { url, amount: "5 eUSD" });
  await expect.poll(() => first.run(`api "$REFUND_KEY" deposits | jq '.deposits | length'`), POLL).toBe("2");
  const refundEusd = refund
    .replace('"1000000000000", "token_id": "0"', '"1000000", "token_id": "1"')
    .replace("test-order-1", "eusd");
  await expect.poll(() => first.run(refundEusd), POLL).toBe("succeeded");

  // The backup lacks the refund, which the restored service must not pay again.
  await first.run(backUp);
  await expect.poll(() => first.run(refund), POLL).toBe("succeeded");
  await takeOrder(first, "test-order-2", ', "reference": "Tea", "return_url": "https://shop.invalid/2"');
  const readBackupOnly = next("backup_only_per_token");
  expect(await first.run(readBackupOnly)).toBe('{"0":"2500000000000"}');
  expect(await first.run(next("wallet webhooks"))).toContain(webhookUrl);
  const statement = next("statement.csv").replace("point", "comma");
  expect(await first.run(`${statement}\ncat statement.csv`)).toMatch(/;received;MOB;0;2,5;.*;test-order-2;/);
  const storedResponse = await first.run('jq -c . <<< "$INVOICE"');

  const second = parts.use(await createMachine());
  await second.run(install);
  const latest = globSync(join(first.shop, "backups/*")).sort().at(-1);
  await second.run(`cp '${first.shop}'/{passphrase,.env} .; cp '${latest}' wallet.backup; save MOVE_AFTER 0`);
  await first.run(`cd '${root}'\n${next("shop-before")}${next("--force-recreate")}`);
  await expect.poll(() => first.run(readState), POLL).toBe("paid");
  first[Symbol.dispose]();
  await second.run("save WEB_WALLET_URL https://wallet.invalid/");
  await second.run(next("save NO_MOVES true"));
  await second.run(`INVOICE='${storedResponse}'\n${next("expires_at")}`);
  const terms = ".invoice.reference,.invoice.return_url,.invoice.expires_at";
  expect(await second.run(readState.replace(".invoice.state", terms))).toBe(
    await second.run(`jq -r ${terms} <<< "$INVOICE"`),
  );
  await expect.poll(() => second.run(readState), POLL).toBe("paid");
  await second.run(next("save NO_MOVES false"));
  await expect.poll(() => second.run(readBackupOnly), POLL).toBe("{}");
  await expect.poll(() => second.run(refund), POLL).toBe("succeeded");
  await takeOrder(second, "test-order-3");
  await expect.poll(() => second.run(readBackupOnly), POLL).toBe("{}");
  const unpaidUrl = await second.run(createInvoice.replace("test-order-1", "unpaid"));
  await expect
    .poll(() => second.run(`curl -fsS ${unpaidUrl}`), POLL)
    .toContain("https://wallet.invalid/#/pay?");

  // The revenue is in more outputs than one transaction can spend.
  for (let i = 0; i < 20; i++) await requestTestFunds(mainAddress, { url, amount: "1 MOB" });
  const readBalance = readBackupOnly.replace(
    "-c .backup_only_per_token",
    `-r '.balance_per_token["0"].unspent'`,
  );
  // Three orders and 20 MOB, less one refund, and the fees of the refund and two moves.
  await expect.poll(() => second.run(readBalance), POLL).toBe("26498800000000");
  const owner = await openWallet({ network: await localNetwork({ url }), account: generateMnemonic() });
  parts.defer(() => owner.close());
  await second.run(`MY_ADDRESS=${encodePrintable({ kind: "publicAddress", address: owner.address })}`);
  await expect.poll(() => second.run(withdraw), POLL).toBe("succeeded");
  // The reserve remains, and one merge and the payment each cost a fee.
  await expect.poll(async () => (await owner.sync()).balance(0n).total, POLL).toBe(24_498_000_000_000n);

  // This refund needs more than 16 outputs, so it is rejected until the service has merged them.
  for (let i = 0; i < 20; i++) await requestTestFunds(mainAddress, { url, amount: "1 MOB" });
  await expect.poll(() => second.run(readBalance), POLL).toBe("22000000000000");
  const largeRefund = refund.replace('"1000000000000"', '"20000000000000"').replace("test-order-1", "large");
  const tryRefund = () => second.run(`{ ${largeRefund}} 2>&1 || true`);
  expect(await tryRefund()).toContain("more than the 16 outputs");
  await expect.poll(tryRefund, POLL).toBe("succeeded");
  second[Symbol.dispose]();

  const laptop = parts.use(await createMachine());
  const recover = `cd; export MC_PASSWORD=password; echo ${phrase} | ${next("account import")}`;
  expect(await laptop.run(recover)).toMatch(/(?<![\d.])1\.9992 MOB/);
  expect(steps).toEqual([]);
});
