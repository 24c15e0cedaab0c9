import { base64 } from "@scure/base";
import { FOG_ENCLAVES, published, signedBy } from "./enclaves.ts";
import type { Network } from "./network.ts";

/**
 * The Fog authority's public key, as a base64-encoded DER SubjectPublicKeyInfo. This authority certifies the Fog report
 * server.
 */
const FOG_AUTHORITY =
  "MIICIjANBgkqhkiG9w0BAQEFAAOCAg8AMIICCgKCAgEAyr/99fvxi104MLgDgvWPVt01TuTJ+rN4qcNBUbF5i3EMM5zDZlugFHKPYPv7" +
  "flCh5yDDYyLQHfWkxPQqCBAqlhSrCakvQH3HqDSpbM5FJg7pt0k5w+UQGWvP079iSEO5fMRhjE/lORkvk3/UKr2yIXjZ19iEgP8hlhk9" +
  "xkI42DSg0iIhk59k3wEYPMGSkVarqlPoKBzx2+11CieXnbCkRvoNwLvdzLceY8QNoLc6h2/nht4bcjDCdB0MKNSKFLVp6XNHkVF66jC7" +
  "QWTZRA/d4pgI5xa+GmkQ90zDZC2sBc+xfquVIVtk0nEvqSkUDZjv7AcJaq/VdPu4uj773ojrZz094PI4Q6sdbg7mfWrcq3ZQG8t9RDXD" +
  "+6cgugCTFx2Cq/vJhDAPbQHmCEaMoXv2sRSfOhRjtMP1KmKUw5zXmAZa7s88+e7UXRQC+SS77V8s3hinE/I5Gqa/lzl73smhXx8l4CwG" +
  "nXzlQ5h1lgEHnYLRFnIenNw/mdMGKlWH5HwHLX3hIujERCPAnGLDt+4MjcUiU0spDH3hC9mjPVA3ltaA3+Mk2lDw0kLrZ4Gv3/Ik9WPl" +
  "YetOuWteMkR1fz6VOc13+WoTJPz0dVrJsK2bUz+YvdBsoHQBbUpCkmnQ5Ok+yiuWa5vYikEJ24SEr8wUiZ4Oe12KVEcjyDIxp6QoE8kC" +
  "AwEAAQ==";

/**
 * The main network as published in February 2026, running release 7.0.0. Its Fog service may require credentials, which
 * the operator issues to apps.
 *
 * It trusts only the enclaves of that release. If the network upgrades them, wallets throw `AttestationRefused` and send
 * nothing. Install a version of this package that has the new measurements, or get them from the operators and serve them
 * as an update (see `updatedNetwork`). The same applies to `testnet`.
 */
export const mainnet: Network = {
  name: "MobileCoin",
  // mobilecoinofficial/full-service 2.10.9, tools/run-fs.sh
  chainId: "main",
  // The release date of full-service 2.10.9, which lists these nodes and this enclave release.
  asOf: "2026-02-11",
  // mobilecoinfoundation/mobilecoin 7.0.0, .github/workflows/refresh-ledger-bootstrap.yaml; full-service 2.10.9, README.md
  consensus: [
    "mc://node1.prod.mobilecoinww.com:443/",
    "mc://node2.prod.mobilecoinww.com:443/",
    "mc://node3.prod.mobilecoinww.com:443/",
  ],
  // signalapp/Signal-Android, MobileCoinMainNetConfig.java; mobilecoinofficial/MobileCoin-Swift 6.0.5, NetworkPreset.swift
  fogView: ["fog-view://fog.prod.mobilecoinww.com:443/"],
  fogLedger: ["fog-ledger://fog.prod.mobilecoinww.com:443/"],
  // mobilecoinofficial/full-service 2.10.9, python/mobilecoin/fog.py; MobileCoin-Swift 6.0.5, NetworkPreset.swift
  fog: {
    reportUrl: "fog://fog.prod.mobilecoinww.com",
    reportId: "",
    authoritySpki: /* @__PURE__ */ base64.decode(FOG_AUTHORITY),
  },
  // signalapp/Signal-Android, MobileCoinMainNetConfig.java. Addresses from older Signal for iOS releases also have it.
  reportServers: ["fog://fog-rpt-prd.namda.net"],
  // full-service 2.10.9, python/mobilecoin/token.py; MobileCoin-Swift 6.0.5, TokenId.swift
  tokens: [
    { id: 0n, symbol: "MOB", decimals: 12 },
    { id: 1n, symbol: "eUSD", decimals: 6 },
  ],
  trust: {
    // signalapp/Signal-Android, MobileCoinMainNetConfig.java; signalapp/Signal-iOS, MobileCoinAPI+Configuration.swift (20 July 2025)
    consensus: published("b7b40b173c6e42db3d4ab54b8080440238726581ab2f4235e27c1475cf494592"),
    ...FOG_ENCLAVES,
  },
  // mobilecoinfoundation/mobilecoin 7.0.0, tools/release/.shared_functions
  signerTrust: signedBy("2c1a561c4ab64cbc04bfa445cdf7bed9b2ad6f6b04d38d3137f3622b29fdb30e"),
  // mobilecoinfoundation/mobilecoin 7.0.0, .github/workflows/refresh-ledger-bootstrap.yaml, which last changed the
  // archives and the quorum in August 2024
  archives: [
    "https://ledger.mobilecoinww.com/node1.prod.mobilecoinww.com/",
    "https://ledger.mobilecoinww.com/node2.prod.mobilecoinww.com/",
    "https://ledger.mobilecoinww.com/node3.prod.mobilecoinww.com/",
    "https://s3-eu-central-1.amazonaws.com/production-namda-payments-ledger/node1.consensus.mob.production.namda.net/",
    "https://s3-eu-central-1.amazonaws.com/production-namda-payments-ledger/node2.consensus.mob.production.namda.net/",
    "https://bd-mobilecoin-ledger.s3.amazonaws.com/blockdaemon.mobilecoin.bdnodes.net/",
    "https://bd-mobilecoin-ledger.s3.amazonaws.com/binance.mobilecoin.bdnodes.net/",
    "https://bd-mobilecoin-ledger.s3.amazonaws.com/ideasbeyondborders.mobilecoin.bdnodes.net/",
    "https://bd-mobilecoin-ledger.s3.amazonaws.com/ignite.mobilecoin.bdnodes.net/",
    "https://s3-eu-west-1.amazonaws.com/dh-mobilecoin-eu/ams1-mc-node1.dreamhost.com/",
  ],
  quorum: {
    threshold: 7,
    nodes: [
      "mc://node1.prod.mobilecoinww.com:443/",
      "mc://node2.prod.mobilecoinww.com:443/",
      "mc://node3.prod.mobilecoinww.com:443/",
      "mc://node1.consensus.mob.production.namda.net:443/",
      "mc://node2.consensus.mob.production.namda.net:443/",
      "mc://blockdaemon.mobilecoin.bdnodes.net:443/",
      "mc://binance.mobilecoin.bdnodes.net:443/",
      "mc://ideasbeyondborders.mobilecoin.bdnodes.net:443/",
      "mc://ignite.mobilecoin.bdnodes.net:443/",
      "mc://ams1-mc-node1.dreamhost.com:3223/",
    ],
  },
};
