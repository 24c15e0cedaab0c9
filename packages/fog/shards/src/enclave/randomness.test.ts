import { createDevelopmentRoot, simulatedMeasurement, simulatedPlatform } from "@mobilecoin-ts/attestation";
import { aesGcm, x25519PublicKey } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { f, message } from "@mobilecoin-ts/wire";
import { test, vi } from "vitest";
import { ShardProgram } from "./shard-program.ts";

const NONE = new Uint8Array(0);
const idCodec = message<{ id: Uint8Array }>("SealedQuery", { id: f.bytes(4) });

test("a router's identity key, its key for sealed queries and each query id are fresh", async () => {
  const { root } = await createDevelopmentRoot({ now: new Date() });
  const measurement = simulatedMeasurement(new Uint8Array(32), 1);
  const platform = simulatedPlatform({ ...measurement, productId: 1, securityVersion: 1, root });
  const service = { readQuery: () => 0, answer: () => ({ id: NONE }), part: idCodec, collate: () => NONE };
  using audit = new RandomnessAudit();
  const { handlers, endpoint } = new ShardProgram(platform, service);
  await handlers.init({ responderId: "router.test:443" });
  audit.claim("the identity key", 32, endpoint().identityKey, x25519PublicKey);

  vi.spyOn(endpoint(), "clientDecrypt").mockReturnValue(NONE);
  const query = { aad: NONE, channelId: NONE, data: NONE };
  const seal = async () => (await handlers.openQueryFor({ query, responderIds: [] })).sealedQuery;
  const open = (key: Uint8Array, sealed: Uint8Array) =>
    aesGcm.decrypt(key, sealed.slice(-12), NONE, sealed.slice(0, -20));
  const [first, second] = [await seal(), await seal()];
  const key = audit.claimCipherKey("the key for sealed queries", (candidate) => open(candidate, first));
  for (const sealed of [first, second]) audit.claim("the query id", 16, idCodec.decode(open(key, sealed)).id);
});
