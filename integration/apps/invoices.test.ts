import { afterAll, beforeAll, expect, test } from "vitest";
import { startShop } from "./invoice-guide.ts";
import { type ServedApps, serveApps } from "./running-apps.ts";

let apps: ServedApps;

beforeAll(async () => {
  apps = await serveApps();
});
afterAll(() => apps?.[Symbol.asyncDispose]());

test("the commands of the invoice guide work", async () => {
  await using shop = await startShop(apps.dataDir, "guide");
  const outputs = [];
  // The invoice is never paid, so the webhook is never called.
  for (const command of shop.remaining) outputs.push(await shop.run(command));
  expect(outputs).toEqual([
    expect.stringContaining(`href="${shop.invoice.link}"`),
    expect.stringContaining('"state":"open"'),
    expect.stringContaining('"invoice_events":[]'),
    expect.stringMatching(/^whsec_/),
  ]);
});
