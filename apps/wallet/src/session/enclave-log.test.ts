import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { EnclaveLog } from "./enclave-log.ts";
import { provenCheck, refusedCheck } from "./testing/sample-enclaves.ts";

const network = {
  ...mainnet,
  fogView: ["fog-view://a.example:443/", "fog-view://b.example:443/"],
  fogLedger: ["fog-ledger://a.example:443/"],
};

test("stores the latest check of each enclave, newest first", () => {
  const log = new EnclaveLog();
  log.note(refusedCheck("fogView", "fog-view://a.example/"));
  log.note(provenCheck("fogLedger", "fog-ledger://a.example/"));
  log.note(provenCheck("fogView", "fog-view://a.example/"));
  expect(log.checks.value.map(({ enclave, outcome }) => [enclave, outcome.isProven])).toEqual([
    ["fogView", true],
    ["fogLedger", true],
  ]);
});

test("reports the most recently attested of several servers as the one being queried", () => {
  const log = new EnclaveLog();
  expect(log.askedHosts(network)).toEqual(["a.example"]);
  log.note(refusedCheck("fogView", "fog-view://a.example:443/"));
  log.note(provenCheck("fogView", "fog-view://b.example:8443/"));
  expect(log.askedHosts(network)).toEqual(["b.example:8443", "a.example"]);
});
