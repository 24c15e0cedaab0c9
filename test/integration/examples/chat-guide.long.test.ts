/** Type-checks and runs the React files of docs/sdk/chat-react.md, with the React example's Vite setup. */

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { requestTestFunds } from "@mobilecoin-ts/client";
import { expect, test } from "vitest";
import { findChromium } from "../../../scripts/find-program.ts";
import { serveApps } from "../../testkit/apps/running-apps.ts";
import { launchChromium } from "../../testkit/browser/chromium.ts";
import { typeInto } from "../../testkit/browser/typing.ts";
import { startShell } from "../../testkit/cli/mobilecoin.ts";
import { installExample } from "../../testkit/package/installed-package.ts";

const chromiumPath = findChromium();

/** A messenger whose two users share one page. */
const MESSENGER = `
import { generateMnemonic } from "@mobilecoin-ts/client/worker";
import { StrictMode, useCallback, useState } from "react";
import { createRoot } from "react-dom/client";
import { Payments } from "./app";
import { Room } from "./room";

type Message = { id: string; author: string; text: string };
type Props = { user: string; to: string; messages: Message[]; update: (change: (old: Message[]) => Message[]) => void };

function User({ user, to, messages, update }: Props) {
  const [phrase] = useState(() => generateMnemonic());
  const send = useCallback(
    async (_id: string, text: string) => update((old) => [...old, { id: String(old.length), author: user, text }]),
    [update, user],
  );
  return (
    <section aria-label={user}>
      <Payments phrase={phrase} user={user} send={send}>
        {(chat) => <Room chat={chat} id="lunch" to={to} messages={messages} publish={(text) => send("lunch", text)} />}
      </Payments>
    </section>
  );
}

function Messenger() {
  const [messages, update] = useState<Message[]>([]);
  return (
    <>
      <User user="alice" to="bob" messages={messages} update={update} />
      <User user="bob" to="alice" messages={messages} update={update} />
      <output hidden>{messages[0]?.text}</output>
    </>
  );
}

createRoot(document.body.appendChild(document.createElement("div"))).render(<StrictMode><Messenger /></StrictMode>);
`;

function writeGuideFiles(directory: string, network: string): void {
  const guide = readFileSync(new URL("../../../docs/sdk/chat-react.md", import.meta.url), "utf8");
  for (const [, name = "", code = ""] of guide.matchAll(/^```tsx\n\/\/ (\S+)\n(.*?)^```/gms)) {
    const onNetwork = code
      .replace("network: LOCAL_NETWORK", `network: ${JSON.stringify(network)}`)
      .replace(" LOCAL_NETWORK,", "");
    writeFileSync(join(directory, "src", name), onNetwork);
  }
  writeFileSync(join(directory, "src/main.tsx"), MESSENGER);
}

test.skipIf(chromiumPath === undefined)(
  "the chat guide's components send and request money",
  { timeout: 900_000 },
  async () => {
    await using parts = new AsyncDisposableStack();
    const cwd = parts.adopt(await installExample("react-wallet"), (path) =>
      rmSync(path, { recursive: true }),
    );
    const network = new URL(parts.use(await serveApps()).wallet).origin;
    const start = (line: string) =>
      parts.use(startShell(line, { cwd, env: { ...process.env, NODE_ENV: "development", NO_COLOR: "1" } }));
    writeGuideFiles(cwd, network);
    const built = await start("npm run build").ended;
    expect(built.status, built.out + built.err).toBe(0);

    const server = start("exec node_modules/.bin/vite preview --host 127.0.0.1 --port 0");
    const [url] = await server.says(/http:\/\/127\.0\.0\.1:\d+\//);
    const page = await parts.use(await launchChromium(chromiumPath ?? "")).newPage();
    page.setDefaultTimeout(200_000);
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    await page.goto(url);
    const alice = page.getByRole("region", { name: "alice" });
    const bob = page.getByRole("region", { name: "bob" });
    const button = (user: typeof alice, name: string) => user.getByRole("button", { name, exact: true });

    for (const user of [alice, bob]) {
      await button(user, "Receive payments in this wallet").click();
      await button(user, "Receive payments in this wallet").waitFor({ state: "detached" });
    }
    const { fromAddress } = JSON.parse((await page.textContent("output")) ?? "");
    await requestTestFunds(fromAddress, { url: network });

    await typeInto(alice.getByLabel("Amount in MOB"), "500");
    await button(alice, "Send").click();
    await alice.getByText("You need 500.0004 MOB with the fee, but 100 MOB is available.").waitFor();
    await typeInto(alice.getByLabel("Amount in MOB"), "12.5");
    await button(alice, "Send").click();
    await alice.getByText("Fee 0.0004 MOB, total 12.5004 MOB").waitFor();
    await button(alice, "Send now").click();
    await bob.getByText("payment from alice: paid").waitFor();
    await bob.getByText("12.5 MOB").waitFor();

    await typeInto(bob.getByLabel("Amount in MOB"), "3");
    await button(bob, "Request").click();
    await button(alice, "Pay").click();
    await button(alice, "Send now").click();
    await bob.getByText("request from bob: paid").waitFor();
    await button(bob, "Request").click();
    await button(alice, "Decline").click();
    await bob.getByText("request from bob: declined").waitFor();
    expect(errors).toEqual([]);
  },
);
