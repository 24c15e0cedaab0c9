import { mainnet, testnet } from "@mobilecoin-ts/sdk/worker";
import { expect, test } from "vitest";
import { originOf, servicesOf } from "./allow-connections.ts";

test.each([
  ["fog-view://fog.example:443/", "https://fog.example"],
  ["mc://node.example/", "https://node.example"],
  ["insecure-fog-ledger://localhost:7200", "http://localhost:7200"],
  ["insecure-mc://127.0.0.1/", "http://127.0.0.1:3223"],
  ["insecure-fog://fog.example:80/", "http://fog.example"],
  ["https://rates.example/mob?in=eur", "https://rates.example"],
])("maps %s to the origin %s", (service, origin) => {
  expect(originOf(service)).toBe(origin);
});

test.each(["", "fog.example", "ftp://fog.example", "https://a;script-src/", "https://*/", "fog-view:///"])(
  "rejects %j",
  (service) => {
    expect(() => originOf(service)).toThrow("invalid service URL");
  },
);

test("the policy allows Signal's report server, unless a gateway relays to it", () => {
  expect(servicesOf(mainnet).map(originOf)).toContain("https://fog-rpt-prd.namda.net");
  expect(servicesOf(testnet).map(originOf)).toContain("https://fog-rpt-stg.namda.net");
  const gateway = { url: "https://wallet.example/", reportServers: [] };
  expect(servicesOf({ ...mainnet, gateway })).toEqual([gateway.url]);
});
