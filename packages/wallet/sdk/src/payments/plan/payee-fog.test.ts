import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { createDevelopmentRoot, distinguishedName, newSerial } from "@mobilecoin-ts/attestation";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { FogError } from "@mobilecoin-ts/fog";
import { ReportSource } from "@mobilecoin-ts/fog/client";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { INTERNALS } from "../../internals-key.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const PAYEE_URL = "fog://payee.example";
const polling = { pollInterval: 1 };
const plain = { to: AccountKey.random().defaultSubaddress, amount: MOB };
let network: MemoryFogNetwork;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  network.fund(plain.to, Array<bigint>(40).fill(1n));
});

const createAccount = (fog: Partial<FogInfo> = {}) =>
  AccountKey.random(undefined, { ...network.reports.fogAt(PAYEE_URL), ...fog });
const createPayment = (fog?: Partial<FogInfo>) => ({ to: createAccount(fog).defaultSubaddress, amount: MOB });

function open(source: string, fog?: Partial<FogInfo>) {
  const account = createAccount({ reportUrl: "fog://sender.example", ...fog });
  network.fund(account.defaultSubaddress, [5n * MOB, 5n * MOB, 5n * MOB]);
  return openWallet({ account, network: source === "Fog" ? network.fog : network });
}

/** Delays the payee's report until `response` is settled. */
function delayReport() {
  const response = Promise.withResolvers<void>();
  const requested = Promise.withResolvers<void>();
  const onRequest = vi.fn(requested.resolve);
  const fetchKeys = network.fog.fogResolver.bind(network.fog);
  vi.spyOn(network.fog, "fogResolver").mockImplementation(async (addresses, ...rest) => {
    if (addresses.some(({ fogReportUrl }) => fogReportUrl === PAYEE_URL)) {
      onRequest();
      await response.promise;
    }
    return fetchKeys(addresses, ...rest);
  });
  return { response, requested: requested.promise, onRequest };
}

describe.each(["Fog", "a ledger"])("a payee's silent report server, over %s", (source) => {
  test("delays no other payment or cancellation, and is queried once", async () => {
    await using wallet = await open(source);
    const { response, requested, onRequest } = delayReport();
    const slow = wallet.pay(createPayment(), { ...polling, idempotencyKey: "slow" });
    await requested;
    await wallet.pay(plain, { ...polling, idempotencyKey: "other" });
    expect(await wallet[INTERNALS].cancelKey("unused", polling)).toBe("cancelled");
    response.resolve();
    await slow;
    expect(await wallet[INTERNALS].cancelKey("slow", polling)).toBe("paid");
    expect(onRequest).toHaveBeenCalledOnce();
  });

  test("does not delay the cancellation of its own payment", async () => {
    await using wallet = await open(source);
    const { requested } = delayReport();
    const slow = Promise.allSettled([wallet.pay(createPayment(), { ...polling, idempotencyKey: "slow" })]);
    await requested;
    expect(await wallet[INTERNALS].cancelKey("slow", polling)).toBe("cancelled");
    expect(await slow).toMatchObject([{ status: "rejected" }]);
  });

  test("delays no payment that was already queued, and fails only its own", async () => {
    await using wallet = await open(source);
    const { response, requested } = delayReport();
    const slow = wallet.prepare(createPayment());
    await Promise.all([wallet.prepare(plain), requested]);
    response.reject(new FogError("Rpc", "the deadline has passed"));
    await expect(slow).rejects.toMatchObject({ code: "FogKeyUnavailable", retryable: true });
  });
});

describe("the reason invalidAddress", () => {
  async function expectNoReason(payment: Promise<unknown>) {
    await expect(payment).rejects.toMatchObject({ code: "FogKeyUnavailable" });
    await expect(payment).rejects.not.toHaveProperty("data.reason");
  }

  describe.each([
    ["an invalid report URL", { reportUrl: "not a url" }],
    ["another authority", { authoritySpki: new Uint8Array(40) }],
  ])("for %s", (_, fault) => {
    test("is set if the address is the payee's", async () => {
      await using wallet = await open("Fog");
      await expect(wallet.pay(createPayment(fault))).rejects.toMatchObject({
        code: "FogKeyUnavailable",
        retryable: false,
        data: { reason: "invalidAddress" },
      });
    });

    test("is not set if the sender's address has the fault", async () => {
      await using wallet = await open("a ledger", fault);
      await expectNoReason(wallet.prepare(createPayment()));
      await expectNoReason(wallet.prepare(createPayment(fault)));
    });
  });

  test("is not set for a missing report or an untrusted enclave", async () => {
    await using wallet = await open("Fog");
    const payment = createPayment({ reportId: "other" });
    await expectNoReason(wallet.prepare(payment));
    const untrusted = await MemoryReports.create();
    const report = await untrusted.reportOf(network.view.ingressPublicKey.encode(), 1000n, "other");
    network.reports.reports = [...network.reports.reports, report];
    await expectNoReason(wallet.prepare(payment));
  });

  test.each(["Rpc", "Url"] as const)("is not set if the connection fails with %s", async (code) => {
    await using wallet = await open("a ledger");
    vi.spyOn(network, "fogResolver").mockRejectedValue(new FogError(code, "the server is unreachable"));
    await expectNoReason(wallet.prepare(createPayment()));
  });

  test("is not set if the clock rejects the payee's certificates", async () => {
    const account = AccountKey.random();
    network.fund(account.defaultSubaddress, [5n * MOB]);
    await using wallet = await openWallet({ account, network });
    const { trust, transport } = network.reports;
    const reports = new ReportSource({ ...trust, time: () => new Date(0), connect: () => transport });
    vi.spyOn(network, "fogResolver").mockImplementation((...call) => reports.resolverFor(...call));
    await expectNoReason(wallet.prepare(createPayment()));
  });
});

test.each([
  ["a minute", 60_000],
  ["half a day", 43_200_000],
])(
  "a report certificate that expired %s ago stops the operator's own users, and is not blamed on the clock",
  async (_, age) => {
    const { signer } = network.reports;
    const notAfter = new Date(1000 * Math.floor((Date.now() - age) / 1000));
    const issuer = await createDevelopmentRoot({ now: new Date(Date.now() - 86_400_000) });
    const leaf = issuer.issue({
      serial: newSerial(systemRandom),
      subject: distinguishedName("expired report server"),
      publicKey: ed25519PublicKey(signer.privateKey),
      notBefore: new Date(notAfter.getTime() - 3_600_000),
      notAfter,
    });
    Object.assign(signer, { chain: [leaf, issuer.root.der] });
    await using wallet = await open("Fog");
    const payment = wallet.prepare(plain);
    await expect(payment).rejects.toMatchObject({
      code: "FogKeyUnavailable",
      data: { certificateExpiredAt: notAfter.toISOString() },
    });
    await expect(payment).rejects.toThrow(/sender.example.* expired .* neither send nor receive/);
    await expect(payment).rejects.not.toHaveProperty("data.clock");
  },
);
