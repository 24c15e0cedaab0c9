import { NoiseHandshake, utf8 } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { beforeAll, describe, expect, test, vi } from "vitest";
import { createDevelopmentRoot } from "../simulation/development-authority.ts";
import {
  attestedEndpoint,
  CLIENT_ID,
  developmentAuthority,
  NOW,
  PEER_ID,
  platformOf,
  quoted,
} from "../testing/attested-endpoints.ts";
import { AttestedEndpoint, SESSION_LIMITS } from "./attested-endpoint.ts";
import { encodeInitiatorPayload, encodeResponderPayload } from "./evidence-payload.ts";

const NONE = new Uint8Array(0);
const verificationError = (act: () => unknown, code: string, cause?: object) =>
  expect(act).toThrow(
    expect.objectContaining({
      name: "AttestationError",
      code,
      ...(cause === undefined ? {} : { cause: expect.objectContaining(cause) }),
    }),
  );

let a: AttestedEndpoint;
let b: AttestedEndpoint;

beforeAll(async () => {
  [a, b] = [await attestedEndpoint(), await attestedEndpoint()];
});

async function bare(): Promise<AttestedEndpoint> {
  const authority = await developmentAuthority;
  return new AttestedEndpoint({ platform: platformOf(authority), clientResponderId: CLIENT_ID });
}

function clientHandshake(): NoiseHandshake {
  return new NoiseHandshake({ pattern: "NX", role: "initiator", prologue: utf8(CLIENT_ID) });
}

describe("an endpoint's own evidence", () => {
  test("is required for a handshake", async () => {
    const endpoint = await bare();
    const code = "NoAttestationEvidenceAvailable";
    verificationError(() => endpoint.evidence(), code);
    verificationError(() => endpoint.clientAccept(clientHandshake().write(NONE)), code);
    verificationError(() => endpoint.peerInit(PEER_ID), code);
  });

  test("is cached once if it is valid and matches a pending report", async () => {
    const authority = await developmentAuthority;
    const endpoint = await bare();
    const evidence = await quoted(endpoint, authority);
    endpoint.cacheEvidence(evidence);
    expect(endpoint.evidence()).toEqual(evidence);
    expect(evidence.reportData!.key).toEqual(endpoint.identityKey);
    verificationError(() => endpoint.cacheEvidence(evidence), "InvalidState");
    verificationError(() => endpoint.cacheEvidence({ ...evidence, quote: undefined }), "MissingField");
  });

  test("is rejected if it covers a different report, and the old evidence is kept", async () => {
    const authority = await developmentAuthority;
    const endpoint = await attestedEndpoint();
    const before = endpoint.evidence();
    const [one, two] = [await quoted(endpoint, authority), await quoted(endpoint, authority)];
    verificationError(() => endpoint.cacheEvidence({ ...one, quote: two.quote }), "ReportMismatch");
    verificationError(() => endpoint.cacheEvidence(one), "InvalidState");
    const other = await createDevelopmentRoot({ now: NOW });
    const foreign = await quoted(endpoint, other);
    expect(() => endpoint.cacheEvidence(foreign)).toThrow(
      expect.objectContaining({ name: "AttestationError" }),
    );
    const outOfDate = await quoted(endpoint, authority, "outOfDate");
    expect(() => endpoint.cacheEvidence(outOfDate)).toThrow(
      expect.objectContaining({ name: "AttestationError" }),
    );
    expect(endpoint.evidence()).toEqual(before);
    endpoint.cacheEvidence(two);
    expect(endpoint.evidence()).toEqual(two);
  });

  test("may have expired collateral, because the enclave and its peers have no clock", async () => {
    const old = await attestedEndpoint({ profile: "expired" });
    const { response } = old.peerAccept(a.peerInit(PEER_ID));
    a.peerConnect(PEER_ID, response);
  });

  test("has at most 64 pending reports", async () => {
    const authority = await developmentAuthority;
    const endpoint = await bare();
    const [first, second] = [await quoted(endpoint, authority), await quoted(endpoint, authority)];
    for (let i = 0; i < 63; i++) endpoint.newReport();
    verificationError(() => endpoint.cacheEvidence(first), "InvalidState");
    endpoint.cacheEvidence(second);
  });

  test("never reuses a pending nonce", async () => {
    const random = vi.fn((length: number) => new Uint8Array(length).fill(random.mock.calls.length >> 1));
    const authority = await developmentAuthority;
    const endpoint = new AttestedEndpoint({
      platform: platformOf(authority),
      clientResponderId: CLIENT_ID,
      random,
    });
    const nonces = [1, 2, 3].map(() => endpoint.newReport().contents.nonce[0]);
    expect(new Set(nonces).size).toBe(3);
    expect(random.mock.calls.length).toBeGreaterThan(4);
  });

  test("includes the custom identity, which must be 32 bytes", async () => {
    const customIdentity = new Uint8Array(32);
    const endpoint = await attestedEndpoint({ customIdentity });
    expect(endpoint.evidence().reportData!.customIdentity).toEqual(customIdentity);
    const other = new Uint8Array(32).fill(7);
    endpoint.setCustomIdentity(other);
    expect(endpoint.evidence().reportData!.customIdentity).toEqual(customIdentity);
    expect(endpoint.newReport().contents.customIdentity).toEqual(other);
    const platform = platformOf(await developmentAuthority);
    verificationError(
      () =>
        new AttestedEndpoint({ platform, clientResponderId: CLIENT_ID, customIdentity: new Uint8Array(31) }),
      "LengthMismatch",
    );
    verificationError(() => endpoint.setCustomIdentity(new Uint8Array(0)), "LengthMismatch");
    verificationError(
      () => new AttestedEndpoint({ platform, clientResponderId: "node" }),
      "InvalidResponderId",
    );
    verificationError(
      () => new AttestedEndpoint({ platform, clientResponderId: CLIENT_ID, peerResponderId: "node" }),
      "InvalidResponderId",
    );
  });
});

describe("clients", () => {
  function session() {
    const handshake = clientHandshake();
    const { response, channelId } = a.clientAccept(handshake.write(NONE));
    handshake.read(response);
    const { writer, reader } = handshake.finish();
    const message = (text: string) => ({ aad: NONE, channelId, data: writer.encrypt(NONE, utf8(text)) });
    return { channelId, message, reader };
  }

  test("a session survives a bad tag and ends when it is closed", () => {
    const { channelId, message } = session();
    const good = message("one");
    const altered = { ...good, data: good.data.map((byte, i) => (i === 0 ? byte ^ 1 : byte)) };
    verificationError(() => a.clientDecrypt(altered), "Aead");
    expect(a.clientDecrypt(good)).toEqual(utf8("one"));
    verificationError(() => a.clientDecrypt(good), "Aead");
    a.clientDiscard(message("two"));
    expect(a.clientDecrypt(message("three"))).toEqual(utf8("three"));
    a.clientClose(channelId);
    verificationError(() => a.clientDecrypt(message("four")), "NotFound");
    verificationError(() => a.clientEncrypt(channelId, NONE, NONE), "NotFound");
    verificationError(() => a.clientDecrypt({ aad: NONE, channelId: NONE, data: NONE }), "NotFound");
  });

  test("a client session cannot be used as a peer session", () => {
    const { channelId, message } = session();
    verificationError(() => a.peerEncrypt(channelId, NONE, NONE), "NotFound");
    verificationError(() => a.peerDecrypt(message("one")), "NotFound");
    verificationError(() => a.frontendEncrypt(channelId, NONE, NONE), "NotFound");
  });
});

describe("peers", () => {
  test("both sides verify each other and exchange messages in both directions", () => {
    const { response, channelId } = b.peerAccept(a.peerInit(PEER_ID));
    const connected = a.peerConnect(PEER_ID, response);
    expect(connected.channelId).toEqual(channelId);
    expect(connected.evidence).toEqual(b.evidence());
    expect(connected.verified.reportData.key).toEqual(b.identityKey);
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const) {
      const message = from.peerEncrypt(channelId, utf8("aad"), utf8("hello"));
      verificationError(() => to.peerDecrypt({ ...message, aad: NONE }), "Aead");
      expect(to.peerDecrypt(message)).toEqual(utf8("hello"));
      verificationError(() => to.peerDecrypt(message), "Aead");
    }
    a.peerClose(channelId);
    b.peerClose(channelId);
    verificationError(() => a.peerEncrypt(channelId, NONE, NONE), "NotFound");
    verificationError(() => b.peerEncrypt(channelId, NONE, NONE), "NotFound");
  });

  test("rejects a handshake with any flipped byte", async () => {
    await fc.assert(
      fc.property(
        fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true }),
        fc.boolean(),
        (where, inRequest) => {
          const alter = (bytes: Uint8Array) => {
            const altered = bytes.slice();
            altered[Math.floor(where * bytes.length)]! ^= 1;
            return altered;
          };
          const request = a.peerInit(PEER_ID);
          let response: Uint8Array;
          try {
            response = b.peerAccept(inRequest ? alter(request) : request).response;
          } catch (error) {
            // The evidence is sent in the clear, so the responder may detect the change before the initiator's tag
            // check does.
            expect(inRequest).toBe(true);
            expect(error).toMatchObject({ name: "AttestationError" });
            return;
          }
          verificationError(
            () => a.peerConnect(PEER_ID, inRequest ? response : alter(response)),
            "HandshakeRead",
          );
          verificationError(() => a.peerConnect(PEER_ID, response), "InvalidState");
        },
      ),
      { numRuns: 40 },
    );
  });

  test("a second handshake with the same peer replaces the first", () => {
    const first = b.peerAccept(a.peerInit(PEER_ID));
    const second = b.peerAccept(a.peerInit(PEER_ID));
    verificationError(() => a.peerConnect(PEER_ID, first.response), "HandshakeRead");
    verificationError(() => a.peerConnect(PEER_ID, second.response), "InvalidState");
  });

  test("responder ids must match, including the configuration digest", () => {
    const { response } = b.peerAccept(a.peerInit("node.test:8443-d2"));
    verificationError(() => a.peerConnect("node.test:8443-d2", response), "HandshakeRead", { code: "Aead" });
    verificationError(() => a.peerInit("node.test"), "InvalidResponderId");
    verificationError(() => a.peerConnect("node.test:1", response), "InvalidState");
  });

  test("a different program is rejected, regardless of which side initiates", async () => {
    const other = await attestedEndpoint({ platform: platformOf(await developmentAuthority, 2) });
    verificationError(() => other.peerAccept(a.peerInit(PEER_ID)), "AttestationEvidenceVerification");
    verificationError(() => a.peerAccept(other.peerInit(PEER_ID)), "AttestationEvidenceVerification");
  });

  test("a platform that needs software mitigations is rejected as a peer or a store, unless allowed", async () => {
    const exposed = await attestedEndpoint({ profile: "swHardeningNeeded" });
    const handshakes = (own: AttestedEndpoint) => [
      () => own.peerAccept(exposed.peerInit(PEER_ID)),
      () => own.peerConnect(PEER_ID, exposed.peerAccept(own.peerInit(PEER_ID)).response),
      () => own.backendConnect(CLIENT_ID, exposed.frontendAccept(own.backendInit(CLIENT_ID)).response),
    ];
    for (const handshake of handshakes(a)) verificationError(handshake, "AttestationEvidenceVerification");
    const platform = { ...platformOf(await developmentAuthority), allowUnmitigatedPeers: true };
    for (const handshake of handshakes(await attestedEndpoint({ platform }))) expect(handshake).not.toThrow();
  });

  test("the same program under a different root is rejected", async () => {
    const authority = await createDevelopmentRoot({ now: NOW });
    const other = await attestedEndpoint({ authority });
    verificationError(() => other.peerAccept(a.peerInit(PEER_ID)), "AttestationEvidenceVerification");
  });

  function impostor(role: "initiator" | "responder"): NoiseHandshake {
    const staticPrivateKey = new Uint8Array(32).fill(5);
    return new NoiseHandshake({ pattern: "IX", role, prologue: utf8(PEER_ID), staticPrivateKey });
  }

  test("a replayed copy of a peer's evidence is rejected", () => {
    verificationError(
      () => a.peerAccept(impostor("initiator").write(encodeInitiatorPayload(b.evidence()))),
      "BadRemoteIdentity",
    );
    const responder = impostor("responder");
    responder.read(a.peerInit(PEER_ID));
    const response = responder.write(encodeResponderPayload(b.evidence()));
    verificationError(() => a.peerConnect(PEER_ID, response), "BadRemoteIdentity");
  });

  test("payloads in the other side's format are rejected", () => {
    const code = "AttestationEvidenceDeserialization";
    verificationError(
      () => a.peerAccept(impostor("initiator").write(encodeResponderPayload(b.evidence()))),
      code,
    );
    const responder = impostor("responder");
    responder.read(a.peerInit(PEER_ID));
    const response = responder.write(new Uint8Array(0));
    verificationError(() => a.peerConnect(PEER_ID, response), code);
  });

  test("an endpoint without a peer responder id accepts no peers", async () => {
    const endpoint = await bare();
    verificationError(() => endpoint.peerAccept(a.peerInit(PEER_ID)), "InvalidState");
    verificationError(() => a.peerAccept(new Uint8Array(64 * 1024 + 1)), "MessageTooLong");
    verificationError(() => a.peerAccept(new Uint8Array(63)), "HandshakeWrite");
  });

  test("the least recently used sessions and handshakes are evicted", () => {
    const connect = () => a.peerConnect(PEER_ID, b.peerAccept(a.peerInit(PEER_ID)).response).channelId;
    const first = connect();
    const second = connect();
    for (let i = 0; i < SESSION_LIMITS.peersEachWay - 2; i++) connect();
    a.peerEncrypt(first, NONE, NONE);
    connect();
    expect(a.peerEncrypt(first, NONE, NONE).channelId).toEqual(first);
    verificationError(() => a.peerEncrypt(second, NONE, NONE), "NotFound");
    // The other side never used the first session.
    verificationError(() => b.peerEncrypt(first, NONE, NONE), "NotFound");

    a.peerInit("first:1");
    for (let i = 0; i < SESSION_LIMITS.pendingPeers; i++) a.peerInit(`peer${i}:1`);
    verificationError(() => a.peerConnect("first:1", NONE), "InvalidState");
    verificationError(() => a.peerConnect("peer0:1", NONE), "HandshakeRead");
  });
});

describe("routers and stores", () => {
  test("a router's messages reach stores even if earlier messages were lost", async () => {
    const [router, store] = [a, b];
    const { response, channelId } = store.frontendAccept(router.backendInit(CLIENT_ID));
    expect(router.backendConnect(CLIENT_ID, response).reportData.key).toEqual(store.identityKey);
    expect(router.backendResponderIds()).toEqual([CLIENT_ID]);
    const [lost, query] = ["lost", "query"].map((text) => router.backendEncrypt(CLIENT_ID, NONE, utf8(text)));
    expect(store.frontendDecrypt(query!)).toEqual(utf8("query"));
    expect(store.frontendDecrypt(lost!)).toEqual(utf8("lost"));
    const reply = store.frontendEncrypt(channelId, NONE, utf8("reply"));
    expect(reply.nonce).toBe(0n);
    expect(router.backendDecrypt(CLIENT_ID, { ...reply, channelId: NONE })).toEqual(utf8("reply"));
    store.frontendClose(channelId);
    verificationError(() => store.frontendDecrypt(query!), "NotFound");
    router.backendClose(CLIENT_ID);
    verificationError(() => router.backendEncrypt(CLIENT_ID, NONE, NONE), "NotFound");
    verificationError(() => router.backendDecrypt(CLIENT_ID, reply), "NotFound");
    verificationError(() => router.backendConnect(CLIENT_ID, response), "InvalidState");
  });

  test("a store that runs a different program is rejected", async () => {
    const store = await attestedEndpoint({ platform: platformOf(await developmentAuthority, 2) });
    const { response } = store.frontendAccept(a.backendInit(CLIENT_ID));
    verificationError(() => a.backendConnect(CLIENT_ID, response), "AttestationEvidenceVerification");
  });
});
