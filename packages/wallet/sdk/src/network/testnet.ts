import { base64 } from "@scure/base";
import { FOG_ENCLAVES, published, signedBy } from "./enclaves.ts";
import type { Network } from "./network.ts";

/**
 * The Fog authority's public key, as a base64-encoded DER SubjectPublicKeyInfo. This authority certifies the Fog report
 * server.
 */
const FOG_AUTHORITY =
  "MIICIjANBgkqhkiG9w0BAQEFAAOCAg8AMIICCgKCAgEAvnB9wTbTOT5uoizRYaYbw7XIEkInl8E7MGOAQj+xnC+F1rIXiCnc/t1+5IIW" +
  "jbRGhWzo7RAwI5sRajn2sT4rRn9NXbOzZMvIqE4hmhmEzy1YQNDnfALAWNQ+WBbYGW+Vqm3IlQvAFFjVN1YYIdYhbLjAPdkgeVsWfcLD" +
  "forHn6rR3QBZYZIlSBQSKRMY/tywTxeTCvK2zWcS0kbbFPtBcVth7VFFVPAZXhPi9yy1AvnldO6n7KLiupVmojlEMtv4FQkk604nal+j" +
  "/dOplTATV8a9AJBbPRBZ/yQg57EG2Y2MRiHOQifJx0S5VbNyMm9bkS8TD7Goi59aCW6OT1gyeotWwLg60JRZTfyJ7lYWBSOzh0OnaCyt" +
  "RpSWtNZ6barPUeOnftbnJtE8rFhF7M4F66et0LI/cuvXYecwVwykovEVBKRF4HOK9GgSm17mQMtzrD7c558TbaucOWabYR04uhdAc3s1" +
  "0MkuONWG0wIQhgIChYVAGnFLvSpp2/aQEq3xrRSETxsixUIjsZyWWROkuA0IFnc8d7AmcnUBvRW7FT/5thWyk5agdYUGZ+7C1o69ihR1" +
  "YxmoGh69fLMPIEOhYh572+3ckgl2SaV4uo9Gvkz8MMGRBcMIMlRirSwhCfozV2RyT5Wn1NgPpyc8zJL7QdOhL7Qxb+5WjnCVrQYHI2cC" +
  "AwEAAQ==";

/** The public test network as published in February 2026, running release 7.0.0. Its tokens have no value. */
export const testnet: Network = {
  name: "MobileCoin TestNet",
  // mobilecoinofficial/full-service 2.10.9, tools/run-fs.sh
  chainId: "test",
  // The release date of full-service 2.10.9, which lists these nodes and this enclave release.
  asOf: "2026-02-11",
  // full-service 2.10.9, tools/run-fs.sh; mobilecoinofficial/android-sdk 6.1.3, TestFogConfig.java
  consensus: [
    "mc://node1.test.mobilecoin.com:443/",
    "mc://node2.test.mobilecoin.com:443/",
    "mc://node3.test.mobilecoin.com:443/",
  ],
  // android-sdk 6.1.3, TestFogConfig.java; mobilecoinofficial/MobileCoin-Swift 6.0.5, NetworkPreset.swift
  fogView: ["fog-view://fog.test.mobilecoin.com:443/"],
  fogLedger: ["fog-ledger://fog.test.mobilecoin.com:443/"],
  // mobilecoinofficial/full-service 2.10.9, python/mobilecoin/fog.py; android-sdk 6.1.3, TestFogConfig.java
  fog: {
    reportUrl: "fog://fog.test.mobilecoin.com",
    reportId: "",
    authoritySpki: /* @__PURE__ */ base64.decode(FOG_AUTHORITY),
  },
  // signalapp/Signal-Android, MobileCoinTestNetConfig.java; signalapp/Signal-iOS, MobileCoinAPI+Configuration.swift
  reportServers: ["fog://fog-rpt-stg.namda.net"],
  // full-service 2.10.9, python/mobilecoin/token.py
  tokens: [
    { id: 0n, symbol: "MOB", decimals: 12 },
    { id: 1n, symbol: "eUSD", decimals: 6 },
    { id: 8192n, symbol: "FauxUSD", decimals: 6 },
  ],
  trust: {
    // mobilecoinfoundation/mobilecoin 7.0.0, tools/release/README.md; signalapp/Signal-Android, MobileCoinTestNetConfig.java (July 2025)
    consensus: published("b31e1d01939df31d51855317eed5ab7be4e7c77bf13d51230e38c3f5cb9af332"),
    ...FOG_ENCLAVES,
  },
  // mobilecoinfoundation/mobilecoin 7.0.0, tools/release/.shared_functions
  signerTrust: signedBy("bf7fa957a6a94acb588851bc8767e0ca57706c79f4fc2aa6bcb993012c3c386c"),
  // mobilecoinfoundation/mobilecoin 7.0.0, .github/workflows/refresh-ledger-bootstrap.yaml, which last changed the
  // archives and the quorum in March 2024
  archives: [
    "https://s3-us-west-1.amazonaws.com/mobilecoin.chain/node1.test.mobilecoin.com/",
    "https://s3-us-west-1.amazonaws.com/mobilecoin.chain/node2.test.mobilecoin.com/",
    "https://s3-us-west-1.amazonaws.com/mobilecoin.chain/node3.test.mobilecoin.com/",
    "https://s3-eu-central-1.amazonaws.com/staging-namda-payments-ledger/node1.consensus.mob.staging.namda.net/",
    "https://s3-eu-central-1.amazonaws.com/staging-namda-payments-ledger/node2.consensus.mob.staging.namda.net/",
  ],
  quorum: {
    threshold: 3,
    nodes: [
      "mc://node1.test.mobilecoin.com:443/",
      "mc://node2.test.mobilecoin.com:443/",
      "mc://node3.test.mobilecoin.com:443/",
      "mc://node1.consensus.mob.staging.namda.net:443/",
      "mc://node2.consensus.mob.staging.namda.net:443/",
    ],
  },
};
