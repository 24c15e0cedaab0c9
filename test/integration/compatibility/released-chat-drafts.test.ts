import { memoryStore } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import {
  CHAT_DRAFTS_FILE,
  chatDraftsSchema,
  DRAFT,
  openUserChat,
  ROOM,
} from "../record-release/chat-drafts.ts";
import { createLedger } from "../record-release/ledger-vectors.ts";
import { loadStore } from "../record-release/store-records.ts";
import { describeReleases, readCompressedJson } from "./released.ts";

describeReleases(
  "chat drafts",
  (released) => {
    test("announce their payment once, and do not pay again", async () => {
      const { blocks, records, messages } = chatDraftsSchema.parse(
        readCompressedJson(released, CHAT_DRAFTS_FILE),
      );
      const ledger = createLedger(blocks);
      const sent: typeof messages = [];
      const send = async (conversation: string, text: string) => {
        if (conversation === ROOM) sent.push({ id: `new ${sent.length}`, author: "ann", text });
      };
      await using resources = new AsyncDisposableStack();
      await openUserChat("ann", ledger, await loadStore(records), send, resources);
      await expect.poll(() => sent).toHaveLength(1);

      const ben = await openUserChat("ben", ledger, memoryStore(), send, resources);
      const { bubbles } = await ben.read(ROOM, [...messages, ...sent]);
      expect(bubbles).toMatchObject([{ status: "paid", amount: DRAFT.amount, note: DRAFT.note }]);
      await resources.disposeAsync();
      expect([sent.length, ledger.proposed]).toEqual([1, []]);
    });
  },
  CHAT_DRAFTS_FILE,
);
