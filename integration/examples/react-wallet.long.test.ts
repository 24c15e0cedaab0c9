import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findChromium } from "../../scripts/find-program.ts";
import { serveApps } from "../../testkit/apps/running-apps.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";
import { listTranslated, startTranslator } from "../../testkit/browser/translator.ts";
import { pasteInto, typeInto } from "../../testkit/browser/typing.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { installExample } from "../../testkit/package/installed-package.ts";

const PASSWORD = "correct horse";
const chromiumPath = findChromium();

/** Replaces the example's page with the first page of the guide. */
function writeGuidePage(directory: string, network: string): void {
  const guide = readFileSync(new URL("../../docs/sdk/react.md", import.meta.url), "utf8");
  const [, html = "", script = ""] = /^echo '(.*?)' > index.html.*?^```jsx\n(.*?)^```/ms.exec(guide) ?? [];
  rmSync(join(directory, "tsconfig.json"));
  writeFileSync(join(directory, "index.html"), html);
  writeFileSync(
    join(directory, "main.jsx"),
    script.replace("= LOCAL_NETWORK", `= ${JSON.stringify(network)}`),
  );
}

test.skipIf(chromiumPath === undefined)(
  "the React wallet and the guide's page pay each other once",
  { timeout: 900_000 },
  async () => {
    await using parts = new AsyncDisposableStack();
    const cwd = parts.adopt(await installExample("react-wallet"), (path) =>
      rmSync(path, { recursive: true }),
    );
    const network = new URL(parts.use(await serveApps()).wallet).origin;
    const start = (line: string, mode: string) =>
      parts.use(
        startShell(line, {
          cwd,
          env: { ...process.env, NODE_ENV: mode, NO_COLOR: "1", VITE_NETWORK: network },
        }),
      );
    const built = await start("npm run build", "production").ended;
    expect(built.status, built.out + built.err).toBe(0);
    writeGuidePage(cwd, network);

    const browser = parts.use(await launchChromium(chromiumPath ?? ""));
    const errors: Error[] = [];
    const dialogs: string[] = [];
    const answers = ["new", "12345678", PASSWORD];
    async function visit(command: string) {
      const server = start(`exec node_modules/.bin/vite ${command} --host 127.0.0.1 --port 0`, "development");
      const [url] = await server.says(/http:\/\/127\.0\.0\.1:\d+\//);
      const page = await browser.newPage();
      page.setDefaultTimeout(200_000);
      page.on("pageerror", (error) => errors.push(error));
      // Only the guide's page has dialogs.
      page.on("dialog", (dialog) => {
        dialogs.push(dialog.message());
        return dialog.accept(answers.shift());
      });
      await page.goto(url);
      await startTranslator(page);
      return {
        page,
        button: (name: string) => page.getByRole("button", { name }),
        waitForBalance: (name: string) => page.getByRole("heading", { name, exact: true }).waitFor(),
      };
    }
    const [{ page, button, waitForBalance }, guide] = await Promise.all([visit("preview"), visit("dev")]);

    await button("Create wallet").click();
    expect(await listTranslated(page)).not.toContain(await page.textContent("code"));
    await typeInto(page.getByLabel("Password"), "12345678");
    await page.getByText("too easy to guess").waitFor();
    expect(await button("Open wallet").isDisabled()).toBe(true);
    await typeInto(page.getByLabel("Password"), PASSWORD);
    await button("Open wallet").click();
    await waitForBalance("0 MOB");
    await button("Get test MOB").click();
    await waitForBalance("100 MOB");
    await typeInto(page.getByLabel("Address"), "ann");
    await typeInto(page.getByLabel("Amount in MOB"), "2.5");
    await button("Send").click();
    await page.getByText("No funds have moved").waitFor();
    expect(await page.getByLabel("Address").inputValue()).toBe("ann");
    const recipient = await guide.page.getByLabel("Recipient").inputValue();
    await pasteInto(page.getByLabel("Address"), recipient);
    await button("Send").dblclick();
    await page.getByText("The recipient has been paid").waitFor();
    await page.getByText(`2.5 MOB to ${recipient.slice(0, 8)}`).waitFor();
    expect((await listTranslated(page)).filter((text) => /\d MOB|\w{20}|\w…\w/.test(text))).toEqual([]);

    await guide.button("Get test MOB").click();
    await guide.waitForBalance("102.5 MOB");
    await pasteInto(guide.page.getByLabel("Recipient"), (await page.textContent("code")) ?? "");
    await guide.button("Send").dblclick();
    await guide.page.getByText("Status: paid").waitFor();
    // A retry would pay whichever address the field shows.
    expect(await guide.page.getByLabel("Recipient").inputValue()).toBe(await page.textContent("code"));

    await page.reload();
    await typeInto(page.getByLabel("Password"), "wrong password");
    await button("Open wallet").click();
    await page.getByText("Incorrect password.").waitFor();
    await typeInto(page.getByLabel("Password"), PASSWORD);
    await button("Open wallet").click();
    await waitForBalance("109.9996 MOB");
    await page.getByText("+12.5 MOB").waitFor();
    expect(await page.locator("li b").allInnerTexts()).toEqual(["+12.5 MOB", "-2.5004 MOB", "+100 MOB"]);

    // After an eviction, the guide's page asks for the recovery phrase.
    const [, phrase = ""] = /recovery phrase: (.+)/.exec(dialogs.at(-1) ?? "") ?? [];
    expect(dialogs[2]).toContain("harder to guess");
    const session = await guide.page.context().newCDPSession(guide.page);
    const url = guide.page.url();
    await guide.page.goto("about:blank");
    await session.send("Storage.clearDataForOrigin", { origin: new URL(url).origin, storageTypes: "all" });
    answers.push(phrase, PASSWORD);
    await guide.page.goto(url);
    await guide.waitForBalance("89.9996 MOB");
    expect(dialogs[4]).toContain("This browser has no wallet");
    expect(errors).toEqual([]);
  },
);
