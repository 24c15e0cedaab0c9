import { expect, test } from "vitest";
import { MessageList } from "./message-list.ts";
import type { ChatMessage } from "./types.ts";

const create = (id: number) => ({ id: `m${id}`, author: "ann", text: `text ${id}`, address: "" });
const describe = ({ id, author, text, address }: ChatMessage) => JSON.stringify([id, author, text, address]);

test("every pair of changes, made in place, yields the set of the list's messages", () => {
  const edits: readonly ((messages: ReturnType<typeof create>[]) => unknown)[] = [
    () => {},
    (messages) => messages.push(create(10)),
    (messages) => messages.unshift(create(11), create(12)),
    (messages) => messages.splice(2, 0, create(13)),
    (messages) => messages.splice(1, 2),
    (messages) => messages.splice(0),
    (messages) => messages.pop(),
    (messages) => messages.reverse(),
    (messages) => messages.push(...messages.splice(0, 1)),
    (messages) => messages.unshift(create(3)),
    (messages) => messages.push({ ...create(3), text: "another version" }),
    ...(["id", "author", "text", "address"] as const).map(
      (field) => (messages: ReturnType<typeof create>[]) => {
        for (const message of messages.slice(2, 3)) message[field] += " edited";
      },
    ),
  ];
  for (const first of edits) {
    for (const second of edits) {
      const messages = [0, 1, 2, 3, 4].map(create);
      const list = new MessageList();
      const set = new Set<ChatMessage>();
      for (const edit of [() => {}, first, second, first]) {
        const before = [...set].map(describe);
        edit(messages);
        for (const [input, change] of list.replace(messages)) {
          if (change === "remove") expect(set.delete(input)).toBe(true);
          else set.add(input);
          // A message that was only moved or repeated is not checked again.
          expect(before.includes(describe(input))).toBe(change === "remove");
        }
        expect([...set].map(describe).sort()).toEqual([...new Set(messages.map(describe))].sort());
      }
    }
  }
});

test("a rejected list changes nothing", () => {
  const list = new MessageList();
  list.replace([create(0), create(1)]);
  expect(() => list.replace([create(2), { id: 1, author: "ann" }])).toThrow("id and author");
  expect([...list.replace([create(0), create(1), create(2)])]).toEqual([[create(2), "add"]]);
});
