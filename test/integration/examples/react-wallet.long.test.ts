import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  createIdempotencyKey,
  formatAmount,
  generateMnemonic,
  localNetwork,
  openWallet,
} from "@mobilecoin-ts/client";
import type { Browser, Page, Route } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { serveApps } from "../../testkit/apps/running-apps.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";
import { listTranslated, startTranslator } from "../../testkit/browser/translator.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { findCodeBlocks } from "../../testkit/docs/programs.ts";
import { installExample } from "../../testkit/package/installed-package.ts";

const PASSWORD = "correct horse";
const TIMEOUT_MS = 200_000;
const PROPOSAL = /\/ClientTxPropose$/;
const chromiumPath = findChromium();

/** Replaces the example's page with the guide's page, and adds the guide's order to its home screen. */
function writeGuidePage(directory: string, network: string): void {
  const guide = readFileSync(new URL("../../../docs/sdk/react.md", import.meta.url), "utf8");
  const [, html = ""] = /^echo '(.*?)' > index.html/m.exec(guide) ?? [];
  const [page = "", ...others] = findCodeBlocks(guide, "jsx");
  const order = `{ key: "${createIdempotencyKey()}", address: String(wallet.address), amount: "3 MOB" }`;
  const script = page
    .replace("= LOCAL_NETWORK", `= ${JSON.stringify(network)}`)
    .replace("<Activity ", `<Order wallet={wallet} order={${order}} show={show} /><Activity `);
  rmSync(join(directory, "tsconfig.json"));
  writeFileSync(join(directory, "index.html"), html);
  writeFileSync(
    join(directory, "main.jsx"),
    script + others.find((code) => code.startsWith("function Order")),
  );
}

/** The example's page, in a browser profile whose connection the test controls. */
class Example {
  readonly page: Page;
  /** Replaces the delivery of the requests to the devnet. */
  intercept: ((route: Route) => unknown) | undefined;

  constructor(page: Page) {
    this.page = page;
  }

  button(name: string) {
    return this.page.getByRole("button", { name, exact: true });
  }

  waitForBalance(name: string): Promise<void> {
    return this.page.getByRole("heading", { name, exact: true }).waitFor();
  }

  async unlock(password = PASSWORD): Promise<void> {
    await typeInto(this.page.getByLabel("Password"), password);
    await this.button("Open wallet").click();
  }

  /** Reloads the page, which drops the intercepted requests, and waits until the wallet has read its store. */
  async reload(): Promise<void> {
    await this.page.reload();
    this.intercept = undefined;
    await startTranslator(this.page);
    await this.unlock();
    await this.page.getByText("+100 MOB").waitFor();
  }

  setOffline(isOffline: boolean): Promise<void> {
    this.intercept = isOffline ? (route) => route.abort("internetdisconnected") : undefined;
    return this.page.context().setOffline(isOffline);
  }

  /** Sends a payment, and returns its transaction's request without delivering it. */
  async sendUntilProposal(button = "Send now"): Promise<Route> {
    const { promise, resolve } = Promise.withResolvers<Route>();
    this.intercept = (route) => (PROPOSAL.test(route.request().url()) ? resolve(route) : route.fallback());
    await this.button(button).click();
    return promise;
  }

  async review(to: string, amount: string): Promise<void> {
    await pasteInto(this.page.getByLabel("Address"), to);
    await typeInto(this.page.getByLabel("Amount in MOB"), amount);
    await this.button("Review").click();
  }

  get payments() {
    return this.page.getByRole("article", { name: "Payment" });
  }

  /** Waits until the only listed payment has this status and amount. */
  async waitForStatus(status: string, amount: string): Promise<void> {
    await this.payments.getByText(status, { exact: true }).waitFor();
    await this.payments.getByText(amount, { exact: true }).waitFor();
    expect(await this.payments.count()).toBe(1);
  }
}

describe.skipIf(chromiumPath === undefined)("the React wallet", { timeout: 900_000 }, () => {
  const parts = new AsyncDisposableStack();
  let cwd: string;
  let network: string;
  let browser: Browser;
  let exampleUrl: string;

  function start(line: string, mode: string) {
    const env = { ...process.env, NODE_ENV: mode, NO_COLOR: "1", VITE_NETWORK: network };
    return parts.use(startShell(line, { cwd, env }));
  }

  async function serve(command: string): Promise<string> {
    const server = start(`exec node_modules/.bin/vite ${command} --host 127.0.0.1 --port 0`, "development");
    const [url] = await server.says(/http:\/\/127\.0\.0\.1:\d+\//);
    return url;
  }

  async function openPage(errors: Error[]): Promise<Page> {
    const page = await browser.newPage();
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on("pageerror", (error) => errors.push(error));
    return page;
  }

  beforeAll(async () => {
    cwd = parts.adopt(await installExample("react-wallet"), (path) => rmSync(path, { recursive: true }));
    network = new URL(parts.use(await serveApps()).wallet).origin;
    const built = await start("npm run build", "production").ended;
    expect(built.status, built.out + built.err).toBe(0);
    exampleUrl = await serve("preview");
    browser = parts.use(await launchChromium(chromiumPath ?? ""));
  }, 900_000);
  afterAll(() => parts.disposeAsync());

  test("and the guide's page pay each other once", async () => {
    const errors: Error[] = [];
    const dialogs: string[] = [];
    const answers = ["new", "12345678", PASSWORD];
    writeGuidePage(cwd, network);
    await using page = await openPage(errors);
    await using guide = await openPage(errors);
    guide.on("dialog", (dialog) => {
      dialogs.push(dialog.message());
      return dialog.accept(answers.shift());
    });
    const guideUrl = await serve("dev");
    await Promise.all([page.goto(exampleUrl), guide.goto(guideUrl)]);
    await Promise.all([startTranslator(page), startTranslator(guide)]);
    const app = new Example(page);
    const guideButton = (name: string) => guide.getByRole("button", { name, exact: true });
    const waitForGuideBalance = (name: string) => guide.getByRole("heading", { name, exact: true }).waitFor();
    const listExposed = async () =>
      (await listTranslated(page)).filter((text) => /\d MOB|\w{20}|\w…\w/.test(text));

    await app.button("Create wallet").click();
    expect(await listTranslated(page)).not.toContain(await page.textContent("code"));
    await typeInto(page.getByLabel("Password"), "12345678");
    await page.getByText("too easy to guess").waitFor();
    expect(await app.button("Open wallet").isDisabled()).toBe(true);
    await app.unlock();
    await app.waitForBalance("0 MOB");
    await app.button("Get test MOB").click();
    await app.waitForBalance("100 MOB");
    await app.review("ann", "2.5");
    await page.getByText("This address or code is not valid").waitFor();
    expect(await page.getByLabel("Address").inputValue()).toBe("ann");
    const recipient = await guide.getByLabel("Recipient").inputValue();
    await app.review(recipient, "2.5");
    await page.getByText("2.5004 MOB").waitFor();
    expect(await listExposed()).toEqual([]);
    await app.button("Send now").dblclick();
    await app.waitForStatus("Paid", "2.5 MOB");
    await app.payments.getByText(`To ${recipient.slice(0, 8)}`).waitFor();
    expect(await listExposed()).toEqual([]);

    const address = (await page.textContent("code")) ?? "";
    await guideButton("Get test MOB").click();
    await waitForGuideBalance("102.5 MOB");
    await pasteInto(guide.getByLabel("Recipient"), address);
    await typeInto(guide.getByLabel("Amount in MOB"), "12.5");
    await guideButton("Review").dblclick();
    await guide.getByText(`12.5 MOB to ${address}`).waitFor();
    await guideButton("Confirm").dblclick();
    await guide.getByText("Status: paid").waitFor();
    await guideButton("Back").click();
    await pasteInto(guide.getByLabel("Recipient"), address);
    await typeInto(guide.getByLabel("Amount in MOB"), "12.5");
    await guideButton("Review").click();
    await guide.getByRole("alert").getByText("Another payment to this recipient").waitFor();
    await guideButton("Send anyway").waitFor();
    await guideButton("Not now").click();
    await typeInto(guide.getByLabel("Amount in MOB"), "max");
    await guideButton("Review").click();
    await guide.getByText("total 89.9996 MOB").waitFor();
    await guideButton("Not now").click();
    await guideButton("Pay").click();
    await guideButton("Confirm").click();
    await guide.getByText("Status: paid").waitFor();

    await page.reload();
    await app.unlock("wrong password");
    await page.getByText("Incorrect password.").waitFor();
    await app.unlock();
    await app.waitForBalance("109.9996 MOB");
    await page.getByText("+12.5 MOB").waitFor();
    expect(await page.locator("li b").allInnerTexts()).toEqual(["+12.5 MOB", "-2.5004 MOB", "+100 MOB"]);

    // After an eviction, the guide's page asks for the recovery phrase.
    const [, phrase = ""] = /recovery phrase: (.+)/.exec(dialogs.at(-1) ?? "") ?? [];
    expect(dialogs[2]).toContain("harder to guess");
    const session = await guide.context().newCDPSession(guide);
    await guide.goto("about:blank");
    await session.send("Storage.clearDataForOrigin", {
      origin: new URL(guideUrl).origin,
      storageTypes: "all",
    });
    answers.push(phrase, PASSWORD);
    await guide.goto(guideUrl);
    await waitForGuideBalance("89.9992 MOB");
    // The ledger shows that the order is paid, although the store has been lost.
    await guide.getByText("Status: paid").waitFor();
    expect(dialogs[4]).toContain("This browser has no wallet");
    expect(errors).toEqual([]);
  });

  test("pays each review once over Fog, with a reload or a lost connection at each step", async () => {
    const errors: Error[] = [];
    await using payee = await openWallet({
      network: await localNetwork({ url: network }),
      account: generateMnemonic(),
    });
    const to = String(payee.address);
    const expectReceived = async (total: string) =>
      expect(formatAmount((await payee.balance()).total)).toBe(total);
    await using page = await openPage(errors);
    const app = new Example(page);
    const requests: string[] = [];
    page.on("dialog", (dialog) => dialog.accept());
    await page.context().route(
      ({ origin }) => origin !== new URL(exampleUrl).origin,
      (route) => {
        requests.push(route.request().url());
        return app.intercept ? app.intercept(route) : route.fallback();
      },
    );
    await page.goto(exampleUrl);
    await app.button("Create wallet").click();
    await app.unlock();
    await app.button("Get test MOB").click();
    await app.waitForBalance("100 MOB");
    expect(requests.join()).toContain("FogView");
    const address = await page.textContent("code");
    await page.evaluate("navigator.serviceWorker.ready");

    // Reviewing: neither a reload nor a lost connection leaves a payment behind.
    await app.review(to, "1");
    await app.button("Send now").waitFor();
    await app.reload();
    await app.setOffline(true);
    await app.review(to, "1");
    await page.locator("form").getByRole("alert").waitFor();
    expect(await app.payments.count()).toBe(0);
    await app.setOffline(false);

    // Confirming without a connection fails, and the failure survives a reload that is also offline.
    await app.button("Review").click();
    await app.button("Send now").waitFor();
    await app.setOffline(true);
    await app.button("Send now").click();
    await app.waitForStatus("Not paid", "1 MOB");
    await app.reload();
    await app.waitForStatus("Not paid", "1 MOB");
    await app.waitForBalance("100 MOB");
    expect(await page.textContent("code")).toBe(address);
    await page.getByText("The balance may be out of date").waitFor();
    await app.button("Try again").click();
    await page.getByRole("alert").getByText("Check your connection").waitFor();
    await app.setOffline(false);
    await expectReceived("0 MOB");

    // Pending: the node accepts the retry, and the connection drops before its response.
    await app.button("Try again").click();
    const accepted = await app.sendUntilProposal();
    await accepted.fetch();
    await app.setOffline(true);
    await accepted.abort("internetdisconnected");
    await page.getByText("The balance may be out of date").waitFor();
    await app.waitForStatus("Pending", "1 MOB");
    await app.setOffline(false);
    await app.waitForStatus("Paid", "1 MOB");
    await app.waitForBalance("98.9996 MOB");
    await app.button("Done").click();

    // Pending: a deliberate repeat is reloaded before its transaction reaches a node, and the wallet resumes it.
    await app.review(to, "1");
    await page.getByRole("dialog").getByText("Another payment to this recipient").waitFor();
    await app.sendUntilProposal("Send anyway");
    await app.waitForStatus("Pending", "1 MOB");
    await app.reload();
    await app.waitForBalance("97.9992 MOB");
    await app.payments.waitFor({ state: "detached" });
    await expectReceived("2 MOB");

    // Confirming: the page is reloaded after the wallet has saved the payment, and before it has a transaction.
    await app.review(to, "4");
    await app.button("Send now").waitFor();
    app.intercept = () => {};
    await app.button("Send now").click();
    await app.button("Cancel payment").waitFor();
    await app.reload();
    await app.payments.getByText("4 MOB", { exact: true }).waitFor();
    // The status is unknown for a minute, because another tab could be sending the payment.
    await app.payments.getByText(/^Not (confirmed|paid)$/).waitFor();
    await app.button("Try again").click();

    // Cancelling: the retry's transaction is lost, and the cancellation waits through a reload for the connection.
    const lost = await app.sendUntilProposal();
    await app.setOffline(true);
    await lost.abort("internetdisconnected");
    await app.button("Cancel payment").click();
    await app.waitForStatus("Canceling", "4 MOB");
    await app.reload();
    await app.waitForStatus("Canceling", "4 MOB");
    await app.setOffline(false);
    await page.getByText("Cancellation fee").waitFor();
    await app.payments.waitFor({ state: "detached" });

    await app.waitForBalance("97.9988 MOB");
    const changes = await page.locator("li b").allInnerTexts();
    expect(changes).toEqual(["-0.0004 MOB", "-1.0004 MOB", "-1.0004 MOB", "+100 MOB"]);
    await expectReceived("2 MOB");
    expect(errors).toEqual([]);
  });
});
