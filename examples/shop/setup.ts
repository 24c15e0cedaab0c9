// Creates the shop's account and webhook in the wallet service, and saves them in .env.local.
import { existsSync, writeFileSync } from "node:fs";
import { service, serviceUrl, shopUrl } from "./lib/service.ts";

if (existsSync(".env.local")) {
  console.log("The shop is already set up. To start again with a new account, delete .env.local.");
} else {
  const account = await service.accounts.create({ name: "Shop" });
  const { secret } = await service.webhooks.create({
    url: `${shopUrl}/api/webhook`,
    topic: "invoices",
    allow_private: true,
  });
  const settings = `SERVICE_URL=${serviceUrl}\nSHOP_URL=${shopUrl}\nACCOUNT_ID=${account.id}\nWEBHOOK_SECRET=${secret}\n`;
  writeFileSync(".env.local", settings, { flag: "wx", mode: 0o600 });
  console.log("Saved the settings in .env.local. Start the shop with: npm run dev");
}
