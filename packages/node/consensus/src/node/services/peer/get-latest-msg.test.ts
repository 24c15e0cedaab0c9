import { expect, test } from "vitest";
import { encodeConsensusMessage } from "../../../messages/index.ts";
import { nomination, testNode } from "../../testing/test-nodes.ts";
import { testPeerService } from "../../testing/test-peer-service.ts";

test("returns the last message that this node issued", async () => {
  const { client, worker } = testPeerService();
  expect((await client.getLatestMsg({})).payload).toHaveLength(0);
  const message = nomination(testNode("b"), 3n);
  worker.highestIssuedMessage = message;
  expect((await client.getLatestMsg({})).payload).toEqual(encodeConsensusMessage(message));
});
