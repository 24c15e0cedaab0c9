import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { z } from "zod";
import { ledgerOfStrangers } from "../../testing/test-engine.ts";
import { backUpWalletService, restoreWalletService } from "../backup/maintenance.ts";
import { startWalletService, type WalletService, type WalletServiceOptions } from "./start-wallet-service.ts";

const OPERATOR = "the operator's key";
const REQUIRED = { code: "ApiKeyRequired" };
const NewKey = z.object({ key: z.object({ id: z.string() }), secret: z.string() });

const network = ledgerOfStrangers(1);
let directory: string;
let folder: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "store-check-"));
  folder = join(directory, "service");
});
afterEach(() => rmSync(directory, { recursive: true }));

const start = (options: Partial<WalletServiceOptions> = {}) =>
  startWalletService({ folder, passphrase: "green cup", scryptCostLog2: 4, network, port: 0, ...options });

function request({ url }: WalletService, path: string, apiKey?: string, body?: object): Promise<Response> {
  return fetch(url + path, {
    headers: {
      "content-type": "application/json",
      connection: "close",
      ...(apiKey && { "x-api-key": apiKey }),
    },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
}

async function createKey(service: WalletService) {
  const response = await request(service, "/keys", OPERATOR, { name: "shop", scopes: ["read", "manage"] });
  return NewKey.parse(await response.json());
}

/** Restores a backup, whose records stay in LMDB until a service starts, and returns its directory. */
async function restoreCopy(): Promise<string> {
  await backUpWalletService(folder, join(directory, "backup"));
  await restoreWalletService(join(directory, "backup"), join(directory, "copy"));
  return join(directory, "copy");
}

test.for([{}, { apiKey: "" }, { noApiKey: false }, { standby: {} }])(
  "no directory is created with the options %j",
  async (options) => {
    await expect(start(options)).rejects.toMatchObject(REQUIRED);
    expect(readdirSync(directory)).toEqual([]);
  },
);

test("a store without a key is not migrated, and a standby does not wait for it", async () => {
  await using _ = await start({ apiKey: OPERATOR });
  await expect(start({ standby: {} })).rejects.toMatchObject(REQUIRED);

  const copy = await restoreCopy();
  await expect(start({ folder: copy })).rejects.toMatchObject(REQUIRED);
  expect(readdirSync(join(copy, "wallet"))).not.toContain("wallet.sqlite");
});

test.for([false, true])("a stored key suffices, and stays required (noApiKey: %s)", async (noApiKey) => {
  await using first = await start({ apiKey: OPERATOR });
  const { secret } = await createKey(first);
  await first.close();
  for (const location of [folder, await restoreCopy()]) {
    await using service = await start({ folder: location, noApiKey });
    expect((await request(service, "/keys")).status).toBe(401);
    expect((await request(service, "/keys", secret)).status).toBe(200);
  }
});

test("a service whose keys are all revoked never accepts a caller without a key", async () => {
  await using first = await start({ apiKey: OPERATOR, noApiKey: true });
  const { key } = await createKey(first);
  await request(first, "/keys/revoke", OPERATOR, { id: key.id });
  expect((await request(first, "/keys")).status).toBe(401);
  await first.close();

  await expect(start()).rejects.toMatchObject({ ...REQUIRED, message: expect.stringContaining("revoked") });
  await using open = await start({ noApiKey: true });
  expect((await request(open, "/keys")).status).toBe(401);
});
