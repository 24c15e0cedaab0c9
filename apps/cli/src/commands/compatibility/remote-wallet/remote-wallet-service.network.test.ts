import { type Client, Code, createClient } from "@connectrpc/connect";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { MemoryLedgerService, MemoryView } from "@mobilecoin-ts/fog/testing";
import { type GrpcTransport, grpcTransport, type RunningServer, startServer } from "@mobilecoin-ts/service";
import { blockVersion, createTxOut, encryptFogHint } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { RemoteWalletApi } from "@mobilecoin-ts/wire/gen/remote_wallet_pb";
import { afterEach, beforeEach, expect, test } from "vitest";
import { RemoteWalletService } from "./remote-wallet-service.ts";

const mnemonic = generateMnemonic();
const recipient = AccountKey.fromMnemonic(mnemonic, 3).defaultSubaddress;
const request = { mnemonic, accountIndex: 3, fogUri: "insecure-fog://localhost:8200/", chainId: "local" };

let view: MemoryView;
let ledger: MemoryLedgerService;
let opened: string[];
let closed: number;
let server: RunningServer;
let transport: GrpcTransport;
let wallets: Client<typeof RemoteWalletApi>;

beforeEach(async () => {
  view = new MemoryView();
  ledger = new MemoryLedgerService();
  opened = [];
  closed = 0;
  const service = new RemoteWalletService((fogUri, chainId) => {
    new ServiceUri("fogReport", fogUri);
    opened.push(`${fogUri} ${chainId}`);
    return {
      queryView: view.query,
      fogLedger: ledger.client,
      [Symbol.asyncDispose]: async () => void closed++,
    };
  });
  const listen = new ServiceUri("remoteWallet", "insecure-remote-wallet://127.0.0.1:0/");
  server = await startServer({ listen, routes: service.routes });
  transport = grpcTransport(server.uri);
  wallets = createClient(RemoteWalletApi, transport);
});

afterEach(async () => {
  transport.close();
  await server.close();
});

function pay(value: bigint): void {
  const eFogHint = encryptFogHint(view.ingressPublicKey, recipient);
  const amount = { value, tokenId: 0n };
  const { txOut } = createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint });
  view.append([txOut]);
  ledger.append([txOut]);
}

test("opens, queries, inspects and stops wallets remotely", async () => {
  pay(5n);
  expect(await wallets.freshBalanceCheck(request)).toMatchObject({
    clientId: 0,
    balance: 5n,
    blockCount: 1n,
  });
  pay(7n);
  expect(await wallets.followupBalanceCheck({ clientId: 0 })).toMatchObject({ balance: 12n, blockCount: 2n });
  expect(await wallets.freshBalanceCheck(request)).toMatchObject({ clientId: 1, balance: 12n });
  expect(opened).toEqual(Array(2).fill("insecure-fog://localhost:8200/ local"));
  const { debugInfo } = await wallets.debug({ clientId: 1 });
  expect(debugInfo).toBe(
    "2 blocks of 2\noutput 0 in block 0: 5 of token 0, unspent\noutput 1 in block 1: 7 of token 0, unspent",
  );
  await wallets.stop({ clientId: 0 });
  const invalidClient = { code: Code.InvalidArgument };
  await expect(wallets.followupBalanceCheck({ clientId: 0 })).rejects.toMatchObject(invalidClient);
  await wallets.reset({});
  await expect(wallets.debug({ clientId: 1 })).rejects.toMatchObject(invalidClient);
  expect(closed).toBe(2);
  expect(await wallets.freshBalanceCheck(request)).toMatchObject({ clientId: 0 });
});

test("rejects an invalid recovery phrase, and closes the connection when Fog fails", async () => {
  const wrong = { ...request, mnemonic: "abandon abandon" };
  await expect(wallets.freshBalanceCheck(wrong)).rejects.toMatchObject({ code: Code.InvalidArgument });
  const misspelled = { ...request, fogUri: "fog" };
  await expect(wallets.freshBalanceCheck(misspelled)).rejects.toMatchObject({ code: Code.InvalidArgument });
  view.query = async () => Uint8Array.of(1);
  await expect(wallets.freshBalanceCheck(request)).rejects.toMatchObject({ code: Code.Internal });
  expect([opened.length, closed]).toEqual([1, 1]);
});
