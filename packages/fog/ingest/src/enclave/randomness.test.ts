import { bytesToHex, x25519PublicKey } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { FogUser, outputToNobody } from "../testing/fog-user.ts";
import { ingestProgram, scanBlock } from "../testing/ingest-programs.ts";
import { addressHere, addressIn, addressingTask } from "./addressed-records.ts";

const INIT = { responderId: "ingest.test:8453", userCapacity: 1024 };
const BLOCK = { blockIndex: 1n, firstGlobalIndex: 0n, timestamp: 1n };

test("ingress, egress and identity keys are fresh and independent, after a rotation, a restart and an overflow", async () => {
  const [program, restarted] = [await ingestProgram(), await ingestProgram()];
  const txOuts = Array<Uint8Array>(8).fill(txOutCodec.encode(outputToNobody()));
  using audit = new RandomnessAudit();
  const [first, second] = [program.init(INIT), program.newKeys()];
  for (const keys of [first, second]) audit.claimPrivateKey("the ingress key", keys.ingressPublicKey);
  const resumed = restarted.init({ ...INIT, userCapacity: 8, sealedIngressKey: second.sealedIngressKey });
  for (const { egressKey } of [first, second, program.newEgressKey(), resumed])
    audit.claimPrivateKey("the egress key", egressKey.publicKey);
  for (const { sessions } of [program, restarted])
    audit.claim("the identity key", 32, sessions.newReport().contents.key, x25519PublicKey);
  await scanBlock(restarted, { ...BLOCK, txOuts });
  const { newEgressKey } = await scanBlock(restarted, { ...BLOCK, txOuts });
  audit.claimPrivateKey("the egress key after an overflow", newEgressKey!.publicKey);
});

test.each([
  ["the main thread", addressHere],
  ["workers", addressIn({ size: 2, run: async (_, input) => addressingTask(input) })],
])(
  "records from %s have fresh ephemeral keys and substitute recipients, across batches",
  async (_, address) => {
    const keys = { ingress: Scalar.random(), egress: Scalar.ONE };
    const real = new FogUser().output(1n, Point.multiplyBase(keys.ingress).encode()).eFogHint;
    const others = [outputToNobody().eFogHint, new Uint8Array(84)];
    const hints = [...Array.from({ length: 260 }, (_, i) => others[i % 2]!), real, real];
    using audit = new RandomnessAudit();
    const records = await address(
      keys,
      hints.map((hint) => ({ block: 0, hint, record: new Uint8Array(0) })),
    );
    expect(records).toHaveLength(hints.length);
    for (const { payload } of records) audit.claimPrivateKey("the ephemeral key", payload.slice(0, 32));
    // With an egress key of 1, the shared secret is the recipient's key.
    for (const { secret } of records.slice(0, -2))
      audit.claim("the substitute recipient", 64, secret, (bytes) => Point.fromUniformBytes(bytes).encode());
  },
);

test("a user's search keys never repeat, within a block or across blocks", async () => {
  const program = await ingestProgram();
  const output = new FogUser().output(1n, program.init(INIT).ingressPublicKey);
  const block = { ...BLOCK, txOuts: Array<Uint8Array>(130).fill(txOutCodec.encode(output)) };
  const records = [await scanBlock(program, block), await scanBlock(program, block)].flatMap(
    (scan) => scan.records,
  );
  expect(new Set(records.map(({ searchKey }) => bytesToHex(searchKey))).size).toBe(260);
});
