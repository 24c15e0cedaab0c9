import { x25519PublicKey } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test } from "vitest";
import { attestedEndpoint, CLIENT_ID, PEER_ID } from "../testing/attested-endpoints.ts";
import { AttestedClient } from "./attested-client.ts";

test("an endpoint's identity key, report nonces and ephemeral keys are fresh, in every kind of session", async () => {
  using audit = new RandomnessAudit();
  const [a, b] = [await attestedEndpoint(), await attestedEndpoint()];
  for (const { identityKey } of [a, b]) audit.claim("the identity key", 32, identityKey, x25519PublicKey);
  const client = new AttestedClient({ responderId: CLIENT_ID, verify: () => expect.unreachable() });
  for (let i = 0; i < 2; i++) {
    audit.claim("the report nonce", 16, a.newReport().contents.nonce);
    const requests = {
      client: client.authRequest(),
      peer: a.peerInit(PEER_ID),
      frontend: a.backendInit(CLIENT_ID),
    };
    for (const kind of ["client", "peer", "frontend"] as const) {
      for (const message of [requests[kind], b[`${kind}Accept`](requests[kind]).response])
        audit.claim(`an ephemeral key of a ${kind} session`, 32, message.slice(0, 32), x25519PublicKey);
    }
    client.drop();
  }
});
