import { X509Certificate } from "node:crypto";
import {
  AttestedClient,
  evidenceVerifier,
  INTEL_SGX_ROOT,
  parseCertificate,
  publicKeyInfoOf,
  type TrustedIdentity,
  verificationReportCodec,
  verifyPinnedChain,
} from "@mobilecoin-ts/attestation";
import { NoiseHandshake, utf8 } from "@mobilecoin-ts/crypto";
import { Xoshiro256StarStar } from "@mobilecoin-ts/crypto/test-rng";
import { base64 } from "@scure/base";
import { describe, expect, test } from "vitest";
import { flipBit, listOffsets } from "./bit-flips.ts";
import { findOutcome, testIasReport } from "./recorded-ias-report.ts";
import { readEnclaveIdentity, readSignerIdentity, SwiftFixture } from "./swift-fixtures.ts";

const EMPTY = new Uint8Array(0);
const VIEW_PRODUCT_ID = 3;

/** Returns the Swift SDK's ephemeral test key. The SDK builds its request twice, so this is the stream's second key. */
function deriveEphemeralKey(): Uint8Array {
  return new Xoshiro256StarStar([12345678n, 87654321n, 10293847n, 29384756n]).bytes(64).slice(32);
}

describe("Our client reproduces a session recorded with a production Fog view enclave on 2024-01-11, and rejects damaged copies", () => {
  const date = "2024-01-11";
  const fixture = new SwiftFixture("AttestAke", "Default");
  const responderId = fixture.string("responderId");
  const request = fixture.base64("authRequestDataBase64");
  const response = fixture.base64("authResponseDataBase64");
  const binding = new SwiftFixture("AttestAke", "BlankFirstMessage").base64("bindingBase64");
  const firstCiphertext = new SwiftFixture("AttestAke").assignedBase64("encryptedData");

  const createVerifier = (identity: TrustedIdentity) =>
    evidenceVerifier({ identities: [identity], root: INTEL_SGX_ROOT, time: () => new Date(date) });
  const verify = createVerifier(readEnclaveIdentity("FogView"));
  const options = { responderId, verify, random: deriveEphemeralKey };

  function attest(client: AttestedClient, message = response): string {
    client.authRequest();
    const outcome = findOutcome(() => client.processAuthResponse(message));
    expect(client.isAttested).toBe(outcome === "accepted");
    return outcome;
  }

  function replayHandshake() {
    const handshake = new NoiseHandshake({
      pattern: "NX",
      role: "initiator",
      prologue: utf8(responderId),
      random: deriveEphemeralKey,
    });
    const written = handshake.write(EMPTY);
    return { handshake, written, report: verificationReportCodec.decode(handshake.read(response)) };
  }

  test("the client reproduces the request, the channel binding and the first ciphertext", () => {
    const client = new AttestedClient(options);
    expect(client.authRequest()).toEqual(request);
    expect(client.processAuthResponse(response).trust).toBe("intel");
    expect(client.channelId).toEqual(binding);
    expect(client.encrypt(EMPTY, EMPTY).data).toEqual(firstCiphertext);
  });

  test("the Noise handshake alone reproduces them too", () => {
    const { handshake, written } = replayHandshake();
    expect(written).toEqual(request);
    expect(handshake.remoteEphemeralKey).toEqual(response.slice(0, 32));

    const session = handshake.finish();
    expect(session.binding).toEqual(binding);
    expect(session.writer.counter).toBe(0n);
    expect(session.writer.encrypt(EMPTY, EMPTY)).toEqual(firstCiphertext);
    // Each direction has its own key.
    expect(() => session.reader.decrypt(EMPTY, firstCiphertext)).toThrow();
  });

  test("the evidence attests the handshake's static key and no other", () => {
    const { handshake, report } = replayHandshake();
    const evidence = { case: "verificationReport", value: report } as const;
    const staticKey = handshake.remoteStaticKey!;
    expect(verify(evidence, staticKey).reportData.key).toEqual(staticKey);
    expect(findOutcome(() => verify(evidence, flipBit(staticKey, 31)))).toBe("BadRemoteIdentity");
  });

  test("a client that expects another enclave rejects the response", () => {
    const client = new AttestedClient({
      ...options,
      verify: createVerifier(readEnclaveIdentity("FogLedger")),
    });
    expect(attest(client)).toBe("AttestationEvidenceVerification");
  });

  test("the response cannot be replayed to another responder id or ephemeral key", () => {
    expect(attest(new AttestedClient({ ...options, responderId: "fog.example.com:443" }))).toBe(
      "HandshakeRead",
    );
    const random = () => flipBit(deriveEphemeralKey(), 9);
    expect(attest(new AttestedClient({ ...options, random }))).toBe("HandshakeRead");
  });

  test("the client rejects a truncated response and sampled bit flips", () => {
    // The response is a 32-byte ephemeral key, a 48-byte encrypted static key, and the encrypted evidence with its tag.
    const offsets = [
      ...listOffsets(0, 80, 3),
      31,
      ...listOffsets(80, response.length, 127),
      response.length - 1,
    ];
    const messages = [response.slice(0, -1), ...offsets.map((offset) => flipBit(response, offset))];
    const client = new AttestedClient(options);
    expect(new Set(messages.map((message) => attest(client, message)))).toEqual(new Set(["HandshakeRead"]));
    expect(attest(client)).toBe("accepted");
  });

  testIasReport({
    report: replayHandshake().report,
    signer: readSignerIdentity("testnet", VIEW_PRODUCT_ID),
    date,
    securityVersion: 7,
    isDebug: false,
  });
});

describe("Two real TLS certificate chains verify against the Swift SDK's pinned keys, and a wrong pin is rejected", () => {
  const wrongPin = new SwiftFixture("SecCertificateTests", "AlphaNet").base64(
    "wrongIntermediateCertificateBase64",
  );

  describe.each(["TestNet", "AlphaNet"])("%s", (network) => {
    const fixture = new SwiftFixture("SecCertificateTests", network);
    const chain: Uint8Array[] = fixture.strings("chainAsDerBytesBase64").map((text) => base64.decode(text));
    const pinnedKeys = [publicKeyInfoOf(fixture.base64("intermediateCertificateBase64"))];
    const leaf = new X509Certificate(chain[0]!);

    test("the parser reads the subjects and dates that OpenSSL reads", () => {
      expect(chain).toHaveLength(3);
      for (const der of chain) {
        const { subject, validFromDate, validToDate } = new X509Certificate(der);
        expect(parseCertificate(der)).toMatchObject({
          subjectText: subject.replaceAll("\n", ", "),
          notBefore: validFromDate,
          notAfter: validToDate,
        });
      }
    });

    test("the chain leads to the pinned intermediate only while the leaf is valid", () => {
      const checkAt = (date: Date, offsetMs: number) =>
        findOutcome(() =>
          verifyPinnedChain(chain, { pinnedKeys, time: new Date(date.getTime() + offsetMs) }),
        );
      const path = verifyPinnedChain(chain, { pinnedKeys, time: leaf.validFromDate });
      expect(path.map(({ der }) => der)).toEqual(chain.slice(0, 2));
      expect(checkAt(leaf.validFromDate, -1000)).toBe("CertificateNotYetValid");
      expect(checkAt(leaf.validToDate, 1000)).toBe("CertificateExpired");
    });

    test("rejects another authority's key and an altered key", () => {
      for (const key of [publicKeyInfoOf(wrongPin), flipBit(pinnedKeys[0]!, 100)]) {
        expect(findOutcome(() => verifyPinnedChain(chain, { pinnedKeys: [key] }))).toBe("NotPinned");
      }
    });

    test("rejects a leaf that the pinned key did not sign", () => {
      for (const forged of [chain[2]!, flipBit(chain[0]!, chain[0]!.length - 1)]) {
        const outcome = findOutcome(() => verifyPinnedChain(chain.with(0, forged), { pinnedKeys }));
        expect(outcome).toBe("SignatureVerification");
      }
    });
  });
});
