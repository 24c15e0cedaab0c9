import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { createServiceClient } from "@mobilecoin-ts/client/service";
import { readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { signWebhook } from "../../../packages/wallet/service/src/api/rest/webhooks/signature.ts";
import { findChromium } from "../../../scripts/find-program.ts";
import { serveApps } from "../../testkit/apps/running-apps.ts";
import { WalletPage } from "../../testkit/apps/wallet-page.ts";
import { chromiumDriver, launchChromium } from "../../testkit/browser/chromium.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { installExample } from "../../testkit/package/installed-package.ts";

const chromiumPath = findChromium();

function readExamples(page: string, language: string): string[] {
  const text = readFileSync(new URL(`../../../docs/wallet-service/${page}.md`, import.meta.url), "utf8");
  return Array.from(
    text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, "gms")),
    ([, code = ""]) => code,
  );
}

/** Pays the invoice on a checkout page with the browser's web wallet. */
async function pay(checkout: Page): Promise<void> {
  const opening = checkout.context().waitForEvent("page");
  await checkout.getByRole("link", { name: "Pay with web wallet" }).click();
  await using page = await opening;
  const wallet = new WalletPage(chromiumDriver(page));
  await wallet.unlock();
  await wallet.waitForReview();
  await wallet.confirm();
  await wallet.waitForStatus("confirmed");
}

test.skipIf(chromiumPath === undefined)(
  "the shop delivers a paid order once, and the guide's program reports its payment",
  { timeout: 900_000 },
  async () => {
    await using parts = new AsyncDisposableStack();
    const cwd = parts.adopt(await installExample("shop"), (path) => rmSync(path, { recursive: true }));
    const apps = parts.use(await serveApps({ walletService: true }));
    const url = readNetworkPlan(apps.dataDir).services?.walletService ?? "";
    const [port] = await freePorts(1);
    const shopUrl = `http://127.0.0.1:${port}`;
    const env = {
      ...process.env,
      NODE_ENV: "production",
      NEXT_TELEMETRY_DISABLED: "1",
      SERVICE_URL: url,
      SHOP_URL: shopUrl,
    };
    const start = (line: string) => parts.use(startShell(line, { cwd, env }));
    // The build also type-checks the guides' examples against the installed package.
    mkdirSync(join(cwd, "guides"));
    // The exchange guide starts with a copy of examples/exchange, which has its own tests.
    const examples = [...readExamples("accept-payments", "ts"), ...readExamples("exchange", "ts").slice(1)];
    for (const [i, code] of examples.entries()) writeFileSync(join(cwd, `guides/${i}.ts`), code);
    const built = await start("npm run setup && npm run build").ended;
    expect(built.status, built.out + built.err).toBe(0);
    await start(`exec node_modules/.bin/next start --hostname 127.0.0.1 --port ${port}`).says(/Ready/);

    const customer = await parts.use(await launchChromium(chromiumPath ?? "")).newContext();
    customer.setDefaultTimeout(200_000);
    const page = await customer.newPage();
    const wallet = await WalletPage.open(chromiumDriver(page), apps.wallet);
    await wallet.create();
    await wallet.getTestFunds();
    await page.goto(shopUrl);
    await page.getByRole("button", { name: "Buy for 2.5 MOB" }).click();
    await page.getByRole("link", { name: "Return to shop" }).click();
    await page.getByRole("heading", { name: "Waiting for your payment" }).waitFor();
    await page.getByRole("link", { name: "View the invoice" }).click();
    await pay(page);
    await page.getByRole("link", { name: "Return to shop" }).click();
    await page.getByRole("heading", { name: "Your ticket", exact: true }).waitFor();
    const ticket = await page.locator("code").textContent();

    const [event] = await Array.fromAsync(createServiceClient({ url }).invoices.events());
    const body = JSON.stringify(event);
    const { WEBHOOK_SECRET = "" } = parseEnv(readFileSync(join(cwd, ".env.local"), "utf8"));
    const post = async (headers: object) =>
      (await fetch(`${shopUrl}/api/webhook`, { method: "POST", headers: { ...headers }, body })).status;
    expect(await post({})).toBe(401);
    expect(
      await post(signWebhook([WEBHOOK_SECRET], event?.id ?? "", Math.floor(Date.now() / 1000), body)),
    ).toBe(200);
    await page.reload();
    expect(await page.locator("code").textContent()).toBe(ticket);

    const [program = ""] = readExamples("accept-payments", "js");
    writeFileSync(join(cwd, "invoice.mjs"), program.replace("http://localhost:9090", url));
    const guide = start("exec node invoice.mjs");
    const [, checkoutUrl = ""] = await guide.says(/Pay at (\S+)\n/);
    await page.goto(checkoutUrl);
    await pay(page);
    expect((await guide.ended).out).toContain("The invoice is paid.");
  },
);
