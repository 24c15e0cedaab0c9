import { decodePrintable } from "@mobilecoin-ts/account";
import { encodeQR } from "qr";
import { expect, test, vi } from "vitest";
import { serveEngine } from "../../operations/startup/serve-engine.ts";
import { synced } from "../../testing/test-engine.ts";
import { EXPIRY, TestShop } from "../../testing/test-shop.ts";
import { LANGUAGES, MESSAGES } from "./checkout-messages.ts";

test("the page shows one invoice as text, and requests the remaining amount until it is paid or expired", async () => {
  await using shop = await TestShop.open();
  const load = async (path: string) => (await fetch(`${shop.served.checkoutUrl}/${path}`)).text();
  const readRequest = async (id: string) => {
    const code = /href="mob:\/\/\/b58\/(\w+)\?/.exec(await load(id))?.[1];
    return code && decodePrintable(code);
  };
  const invoice = await shop.create("a private key name", { reference: `<b id="x">Tom & Jerry's</b>` });
  await synced(shop.engine, shop.ledger);
  const page = await load(invoice.id);
  expect(page).toContain("&lt;b id=&quot;x&quot;&gt;Tom &amp; Jerry&#39;s&lt;/b&gt;");
  for (const hidden of ["<b ", "a private key name", shop.accountId]) expect(page).not.toContain(hidden);
  expect(await readRequest(invoice.id)).toEqual(decodePrintable(invoice.payment_request));
  await shop.pay(invoice, [30n]);
  expect(await readRequest(invoice.id)).toMatchObject({ request: { value: 70n } });
  const partlyPaid = await load(invoice.id);
  expect(partlyPaid).not.toContain('class="check"');
  const code = /id="code" translate="no">(\w+)/.exec(partlyPaid)?.[1];
  const link = `mob:///b58/${code}?total=100&expires=${EXPIRY}`;
  expect(partlyPaid).toContain(`href="${link.replace("&", "&amp;")}"`);
  expect(partlyPaid).toContain(encodeQR(link, "svg", { ecc: "low", border: 4, mask: 0 }));
  expect(partlyPaid).toMatch(/Amount due<\/dt><dd translate="no">0\.000 ?000 ?000 ?07 MOB/);
  const address = /id="address" translate="no">(\w+)/.exec(partlyPaid)?.[1] ?? "";
  expect(decodePrintable(address).kind).toBe("publicAddress");
  expect(partlyPaid).toContain(encodeQR(address, "svg", { ecc: "low", border: 4, mask: 0 }));
  await shop.pay(invoice, [70n]);
  for (const language of LANGUAGES) {
    const paid = await load(`${invoice.id}?lang=${language}`);
    const { amountPaid, paidOn, reference } = MESSAGES[language];
    expect(paid).toContain('class="check"');
    expect(paid).toMatch(
      new RegExp(`${amountPaid}.*1 MOB.*${paidOn}</dt><dd><time.*${reference}.*&lt;b id=`, "s"),
    );
    for (const hidden of ["<b ", 'class="qr"', `<dt>${MESSAGES[language].excess}`])
      expect(paid).not.toContain(hidden);
  }
  expect(await load(`${invoice.id}/revision`)).toBe("paid 2");
  expect(await readRequest(invoice.id)).toBeUndefined();

  await shop.pay(invoice, [23n]);
  expect(await load(invoice.id)).toMatch(/Overpaid by<\/dt><dd translate="no">0\.000 ?000 ?000 ?023 MOB/);

  const cancelled = await shop.create("cancelled");
  await shop.call("/invoices/cancel", { id: cancelled.id });
  expect(await load(`${cancelled.id}/revision`)).toBe("cancelled 0");
  expect(await readRequest(cancelled.id)).toBeUndefined();

  const unpaid = await shop.create("unpaid");
  shop.now = EXPIRY;
  expect(await readRequest(unpaid.id)).toBeUndefined();
});

test.for([
  ["MOB", 0n, true],
  ["eUSD", 1n, false],
  ["an unknown token", 77n, false],
] as const)(
  "only a MOB invoice names Signal, which sends no other token: %s",
  async ([, tokenId, namesSignal]) => {
    await using shop = await TestShop.open();
    const invoice = await shop.create("a", { amount: { value: "100", token_id: `${tokenId}` } });
    await synced(shop.engine, shop.ledger);
    for (const [payments, revision] of [
      [[], "open 0"],
      [[30n], "partly_paid 1"],
    ] as const) {
      await shop.pay(invoice, payments, tokenId);
      for (const language of LANGUAGES) {
        const response = await fetch(`${invoice.checkout_url}?lang=${language}`);
        const page = await response.text();
        expect(page).toContain(`data-revision="${revision}"`);
        expect(page).toContain(MESSAGES[language].addressQrCode);
        expect(/\bSignal\b/.test(page)).toBe(namesSignal);
      }
    }
  },
);

test("the page names the shop, links to it and to the web wallet, and uses the payer's language", async () => {
  await using shop = await TestShop.open();
  for (const return_url of ["javascript:alert(1)", "//shop.invalid", "https://", "data:text/html,a"])
    expect((await shop.call("/invoices", { ...shop.terms("a"), return_url })).status).toBe(400);
  const invoice = await shop.create("a", { return_url: 'https://shop.invalid/?a="&b' });
  await synced(shop.engine, shop.ledger);
  const load = async (query: string, languages: string) =>
    (await fetch(invoice.checkout_url + query, { headers: { "accept-language": languages } })).text();
  const page = await load("", "nl, en;q=0.5, pt-BR;q=0.8");
  expect(page).toContain("Aguardando pagamento");
  expect(page).toContain("Tea &amp; &lt;Cake&gt;");
  expect(page).toContain('href="https://shop.invalid/?a=&quot;&amp;b"');
  const back = encodeURIComponent(`${invoice.checkout_url}?lang=pt`);
  const link = encodeURIComponent(`${invoice.link}?total=100&expires=${EXPIRY}`);
  expect(page).toContain(`href="https://wallet.invalid/app/#/pay?code=${link}&amp;return=${back}"`);
  expect(await load("?lang=de", "fr")).toContain('<html lang="de">');
  expect(await load("?lang=constructor", "*")).toContain('<html lang="en">');
  const font = await fetch(`${shop.served.checkoutUrl}/${/url\((.+?)\)/.exec(page)?.[1]}`, {
    headers: { origin: "https://shop.invalid" },
  });
  expect(await font.text()).toMatch(/^wOF2/);
});

test.for([
  [{ state: "unreachable", isReady: false, isServing: false }, "syncing 0"],
  [{ state: "synced", isReady: true, depositAgeMs: 10_000 }, "syncing 0"],
  [{ state: "scanning", isReady: false, isServing: false }, "open 0"],
  [{ state: "scanning", isReady: false, isServing: true }, "open 0"],
] as const)("if the service's status is %j, the page is %s", async ([status, revision]) => {
  await using shop = await TestShop.open();
  const { id } = await shop.create("a");
  await synced(shop.engine, shop.ledger);
  const { syncStatus } = shop.engine;
  vi.spyOn(shop.engine, "syncStatus", "get").mockReturnValue({ ...syncStatus, ...status });
  const page = await (await fetch(`${shop.served.checkoutUrl}/${id}`)).text();
  expect(page).toContain(`data-revision="${revision}"`);
  expect(page.includes("mob://")).toBe(revision === "open 0");
});

test("the checkout port serves no API, and no invoice of a removed account", async () => {
  await using shop = await TestShop.open();
  const { id } = await shop.create("a");
  const status = async (path: string, method = "GET") =>
    (await fetch(`${shop.served.checkoutUrl}/${path}`, { method })).status;
  expect(await status(id)).toBe(200);
  for (const path of ["", "0".repeat(32), `invoices?id=${id}`, "deposits", "wallet/v2", "metrics"])
    expect([await status(path), await status(path, "POST")]).toEqual([404, 404]);
  await shop.engine.removeAccount(shop.accountId);
  expect(await status(id)).toBe(503);
});

test("a URL with a repeated scheme is rejected, and trailing slashes are removed", async () => {
  await using shop = await TestShop.open();
  const serve = (urls: { publicUrl?: string; walletUrl?: string }) =>
    serveEngine(shop.engine, { port: 0, noApiKey: true, checkout: { port: 0, ...urls } });
  for (const prefix of ["https://https://", "https://HTTP://", "https://https//", "https:///"]) {
    const url = `${prefix}shop.invalid`;
    await expect(serve({ publicUrl: url })).rejects.toThrow("(--checkout-url): must have one scheme");
    await expect(serve({ walletUrl: url })).rejects.toThrow("(--checkout-wallet-url): must have one scheme");
  }
  await using served = await serve({ publicUrl: "https://https.invalid/pay//" });
  expect(served.checkoutUrl).toBe("https://https.invalid/pay");
});
