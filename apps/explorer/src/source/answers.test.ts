import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { expect, test } from "vitest";
import { Answers } from "./answers.ts";
import { ApiFailure, type ExplorerApi } from "./explorer-api.ts";

/** Answers with what is next in line. */
function api(...line: readonly unknown[]): ExplorerApi & { asked: number } {
  return {
    asked: 0,
    address: "",
    async get() {
      const next = line[this.asked++];
      if (next instanceof ApiFailure) throw next;
      return next as never;
    },
    bytes: async () => new Uint8Array(0),
    listen: () => () => {},
  };
}

const missing = new ApiFailure("NotFound", "there is none");

test("nothing is asked before somebody looks, and once for all who do", async () => {
  const source = api("first");
  const answers = new Answers(source);
  const answer = answers.at("/status", responses.status);
  expect([answer.value.state, source.asked]).toEqual(["waiting", 0]);
  const leave = [answers.watch("/status"), answers.watch("/status")];
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "first" });
  expect(source.asked).toBe(1);
  for (const end of leave) end();
});

test("what was there stays when asking again fails", async () => {
  const answers = new Answers(api("first", missing, "third"));
  const answer = answers.at("/status", responses.status);
  const leave = answers.watch("/status");
  await expect.poll(() => answer.value.state).toBe("here");
  answers.renew("/status");
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "first", failure: missing });
  answers.renew("/status");
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "third" });
  leave();
});
