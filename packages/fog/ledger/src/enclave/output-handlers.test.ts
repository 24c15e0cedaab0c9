import {
  checkKeyImagesResponseCodec,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
} from "@mobilecoin-ts/fog";
import { ALL_BLOCKS } from "@mobilecoin-ts/fog-shards";
import { expect, test } from "vitest";
import { KeyImageService } from "./key-image-service.ts";
import { OutputHandlers } from "./output-handlers.ts";

const NOTHING = new Uint8Array(0);

test.for(["its manifest", "its host"])(
  "an enclave that %s made oblivious neither reveals nor forges",
  async (chooser) => {
    const handlers = new OutputHandlers(chooser === "its manifest" ? 10 : 0).bind(() => {
      throw new Error("the session must not be used");
    });
    if (chooser === "its host") await handlers.openOutputs({ capacity: 10 });
    const response = getOutputsResponseCodec.defaultValue();
    expect(() => handlers.readOutputsRequest({ aad: NOTHING, channelId: NOTHING, data: NOTHING })).toThrow(
      "does not reveal",
    );
    expect(() => handlers.answerOutputs({ channelId: NOTHING, response })).toThrow("does not reveal");
  },
);

test("a request for outputs that the host passes off as a key image query fails identically for every index", () => {
  const service = new KeyImageService(undefined, new OutputHandlers(10));
  for (const index of [0n, 0x0an, 0x0610n, 0x1234n]) {
    const request = getOutputsRequestCodec.encode({ indices: Array(22).fill(index), merkleRootBlock: 0n });
    expect(() => service.readQuery(NOTHING, request)).toThrow("is a request for outputs");
  }
});

test.for([
  [undefined, 9n],
  [5n, 5n],
  [12n, 9n],
])(
  "with %s outputs in the map and 9 in the stores, a key image response counts %s",
  ([obliviousCount, expected]) => {
    const standing = { start: 0n, end: 3n, txOutCount: 9n, latestBlockVersion: 3 };
    const parts = [{ blocks: ALL_BLOCKS, part: { standing, findings: NOTHING } }];
    const response = new KeyImageService(undefined, { obliviousCount }).collate([], parts);
    expect(checkKeyImagesResponseCodec.decode(response).txOutCount).toBe(expected);
  },
);
