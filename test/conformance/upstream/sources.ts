/** The public files that the upstream tier checks our code against. They belong to their authors, so only their hashes are here. */

export interface Source {
  readonly url: string;
  readonly commit: string;
  /** The SHA-256 of each file in hex, by its path in the repository. */
  readonly files: Readonly<Record<string, string>>;
}

/** The repositories, by the name of their directory. */
export const SOURCES = {
  attestation: {
    url: "https://github.com/mobilecoinfoundation/attestation.git",
    commit: "a743e5c0b26b7bebd81810455e0f919c85dae872",
    files: {
      "verifier/data/tests/example_qe_identity.json":
        "1d55774037cb692e3065f74ca6e40b514dc7efd274b1c58bc7ecffcb1bed1eb8",
      "verifier/data/tests/example_tcb.json":
        "837759d933c22bb7994829af292a307d1f5d6a236d431526a05fdee184e6226b",
      "verifier/data/tests/fmspc_00906ED50000_2023_07_12.json":
        "ffb1ea15958dbab3d55ceafb64ae437cf4e35e821b73a9c545e052cff03327df",
      "verifier/data/tests/hw_quote.dat": "0b5bc73cb9f4d29c0dce69ba20713dce852ffd4e3f7b349859e46fa26098ad29",
      "verifier/data/tests/leaf_cert.pem": "354eb593c23a81ee738534413d7b0b82dc1731975129a229eb03f4da6298422f",
      "verifier/data/tests/processor_ca.pem":
        "52605780edbb3b8dd18930dcd82fa306da5d2f2ff230178329f421924c5eb6d1",
      "verifier/data/tests/processor_crl.der":
        "552081603489fcaa5f31629f87788617344260261bd3d3f0c07daf083612ee8c",
      "verifier/data/tests/qe_identity.json":
        "ddfb2009f128a4aa314ec9be76f4d199d79f32e061a07c1195a7d54d97f3e66a",
      "verifier/data/tests/root_ca.pem": "194123d2a18be2beb525d0f0cc10a8998be1e63d7a0ecb723cb194f3e9833912",
      "verifier/data/tests/root_crl.der": "f64b58a120f2882219944f1c0e0e3d87e8a02313e39c5d0bc658bdbcf524c41c",
      "verifier/data/tests/tcb_signer.pem":
        "e5a4343b85fde3bcf7879b8a8ccf9b5e02e8a7a8fb787970a5286097262ce64c",
    },
  },
  "block-explorer": {
    url: "https://github.com/mobilecoinofficial/block-explorer.git",
    commit: "197db58e4d466a6028b0643370161e0d27006d09",
    files: {
      "tests/example-payloads.ts": "fd73628ceb0a27a2977fa77bde83c7518144807b13dfe66fbed5d48569a37b20",
    },
  },
  "MobileCoin-Swift": {
    url: "https://github.com/mobilecoinofficial/MobileCoin-Swift.git",
    commit: "6efd998d8f8c68bc9fa34cb39b4db03879ea8fba",
    files: {
      "Tests/Common/Fixtures/Fog/Report/FogResolver+Fixtures.swift":
        "651d0fd3e08f0c40e07fcdf0c20e26e1ceacf981f75ae17dd0f4e6f757965c47",
      "Tests/Common/Fixtures/Network/Attestation/AttestAke+Fixtures.swift":
        "e7fde334b25660ca14b0fe20ef559b44ac8f4d9eee6a1947b83237f82eb249fc",
      "Tests/Common/Fixtures/Network/Attestation/Attestation+Fixtures.swift":
        "ae381ecfbd4d7d60adf626acfcca62632ffa32a98693f6256eebf40963f3fdf1",
      "Tests/Common/Fixtures/Network/SecCertificateTests+Fixtures.swift":
        "a284597bac98c945197600eb08dccb7be018abeec53e2bf383450c605b0acb3a",
    },
  },
  // This commit is only on the branch `gitbook`.
  "full-service": {
    url: "https://github.com/mobilecoinofficial/full-service.git",
    commit: "d1657ff886908206740d081c6a9e8a99a22f4080",
    files: {
      "api-endpoints/signer-service/create_account-2.md":
        "23fc4ea80cff0dce79bd1bca80175cc9b63973e4f7d561ab77ebae9e1de98b4f",
    },
  },
  // Release 7.0.0.
  mobilecoin: {
    url: "https://github.com/mobilecoinfoundation/mobilecoin.git",
    commit: "155049cdbf0050c318bc0c1ddebb578be16e960b",
    files: {
      "attest/verifier/data/AttestationReportSigningCACert.pem":
        "de898f60a7c3c86b37a52a8fbb0173f04702de2e560e778c4ef0914c233f0c56",
      "attest/verifier/data/test/ias_config.json":
        "aa5f003df090ce754aeb3715f81593ec9223ca8eb602b0567dc37e265f04e20f",
      "attest/verifier/data/test/ias_config_sw.json":
        "665fd160d9c0549ea3a4cb834074dba7d1ff54fd7d5e5a4cff88e7b45bcdc8db",
      "attest/verifier/data/test/ias_config_sw_334_615.json":
        "9652da42a710e5c116b76c018d9b98db15835a6808e29da2895fc245c9f018dd",
      "attest/verifier/data/test/ias_ok.json":
        "f7427c3aab23bf91e1481a3286854f6eaea77a1298d2c045c6862e45c90995d6",
      "attest/verifier/data/test/ias_sw.json":
        "19317d5e7fe3b6972d2bd735328f5f0df1ef9e5b03efaa09ded787781202b680",
      "attest/verifier/data/test/ias_sw_334_615.json":
        "f0736dae11c5d7a261b33060fc93a2b24f23104feed6ed67d7b5b3f00ba0f7a9",
      "sgx/css/src/valid.css": "024d959cb28d342b0a1fba6d00e9bc580a84d6bf32830fbf007ac53893e6546d",
      "tools/fog-local-network/fog_conformance_tests.py":
        "d9a1d5b34695fb41fa1298a35bcab5e1a1e7752e4b574c868e17c6196601f48d",
    },
  },
} as const satisfies Readonly<Record<string, Source>>;
