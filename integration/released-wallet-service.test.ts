import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Devnet } from "@mobilecoin-ts/devnet";
import { restoreWalletService, startJsonRpc, startWalletService } from "@mobilecoin-ts/wallet-service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { describeReleases, extractArchive } from "./released.ts";

const ARCHIVE = "wallet-data.tar";
const DESCRIPTION = "openrpc.json";

interface Schema {
  readonly $ref?: string;
  readonly type?: string | readonly string[];
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
}

interface OpenRpc {
  readonly methods: readonly {
    readonly name: string;
    readonly params: readonly {
      readonly name: string;
      readonly required: boolean;
      readonly schema: Schema;
    }[];
    readonly result: { readonly schema: Schema };
  }[];
  readonly components: { readonly schemas: Readonly<Record<string, Schema>> };
}

/** Lists every parameter and result member with each of its types, as in `get_txo result.txo.id: string`. */
function membersOf({ methods, components }: OpenRpc): readonly string[] {
  const walk = (path: string, schema: Schema | undefined): string[] => {
    if (schema === undefined) return [];
    if (schema.$ref !== undefined) return walk(path, components.schemas[schema.$ref.split("/").at(-1)!]);
    return [
      ...[schema.type ?? []].flat().map((type) => `${path}: ${type}`),
      ...(schema.anyOf ?? []).flatMap((option) => walk(path, option)),
      ...walk(`${path}[]`, schema.items),
      ...walk(`${path}.*`, schema.additionalProperties),
      ...Object.entries(schema.properties ?? {}).flatMap(([name, member]) => walk(`${path}.${name}`, member)),
    ];
  };
  return methods.flatMap(({ name, params, result }) => [
    ...params.flatMap((param) => walk(`${name} params.${param.name}`, param.schema)),
    ...walk(`${name} result`, result.schema),
  ]);
}

describeReleases(
  "JSON-RPC methods",
  (released) => {
    test("still exist with their parameters and results, and require nothing new", async () => {
      const before: OpenRpc = JSON.parse(readFileSync(join(released, DESCRIPTION), "utf8"));
      const guard = { admit: () => Promise.reject(new Error("this test calls no method")) };
      await using server = await startJsonRpc({ guard, port: 0 });
      const now: OpenRpc = JSON.parse(await (await fetch(`${server.url}/wallet/v2/${DESCRIPTION}`)).text());
      const members = new Set(membersOf(now));
      expect(membersOf(before).filter((member) => !members.has(member))).toEqual([]);
      for (const { name, params } of before.methods) {
        const required = now.methods
          .find((method) => method.name === name)
          ?.params.filter((param) => param.required);
        const requiredBefore = params.filter((param) => param.required).map((param) => param.name);
        expect(requiredBefore, name).toEqual(expect.arrayContaining(required!.map((param) => param.name)));
      }
    });
  },
  DESCRIPTION,
);

type Expected = Record<"passphrase" | "accountId" | "unspent" | "apiKey" | "cursor" | "logId", string> & {
  readonly request: object;
};

describeReleases(
  "Wallet service data",
  (released) => {
    let directory: string;
    let devnet: Devnet;
    let expected: Expected;

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), "released-"));
      extractArchive(released, ARCHIVE, directory);
      expected = JSON.parse(readFileSync(join(directory, "expected.json"), "utf8")).service;
      devnet = await Devnet.start(join(directory, "net"), {
        fog: true,
        walletService: false,
        anyPorts: true,
      });
    });

    afterAll(async () => {
      await devnet.close();
      rmSync(directory, { recursive: true, force: true });
    });

    test.each(["service", "service.backup"])(
      "%s serves its account, log, API key and deposits",
      async (name) => {
        const { passphrase, accountId, unspent, apiKey, cursor, logId, request } = expected;
        const dir = join(directory, name === "service" ? name : "restored");
        if (name !== "service") await restoreWalletService(join(directory, name), dir);
        const blockCount = devnet.store.blockCount();
        // The second start opens whatever the first one migrated.
        for (let start = 0; start < 2; start++) {
          await using service = await startWalletService({
            folder: dir,
            passphrase,
            network: devnet.ledger,
            port: 0,
          });
          const headers = { "x-api-key": apiKey, "content-type": "application/json", connection: "close" };
          const send = async (path: string, init: RequestInit = {}) =>
            JSON.parse(await (await fetch(service.url + path, { headers, ...init })).text());
          const call = async (method: string, params: object) => {
            const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
            const { result, error } = await send("/wallet/v2", { method: "POST", body });
            return result ?? error;
          };

          expect((await fetch(`${service.url}/deposits`, { headers: { connection: "close" } })).status).toBe(
            401,
          );
          await expect
            .poll(() => call("get_account_status", { account_id: accountId }), { timeout: 20_000 })
            .toMatchObject({
              account: { next_block_index: `${blockCount}` },
              balance_per_token: { 0: { unspent } },
            });
          const paid = { transaction_log: { id: logId, status: "succeeded" } };
          expect(await call("get_transaction_log", { transaction_log_id: logId })).toMatchObject(paid);
          expect(await call("build_and_submit_transaction", request)).toMatchObject(paid);
          expect(devnet.store.blockCount()).toBe(blockCount);
          expect((await send("/deposits")).deposits).toMatchObject([{ account_id: accountId }]);
          expect((await send(`/deposits?after=${cursor}`)).deposits).toEqual([]);
        }
      },
    );
  },
  ARCHIVE,
);
