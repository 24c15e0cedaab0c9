import { responses } from "@mobilecoin-ts/explorer-api/schemas";
import { expect, test } from "vitest";
import { ApiFailure, type ExplorerApi } from "./explorer-api.ts";
import { Answers } from "./response-cache.ts";

/** A fake API that returns queued responses in order. */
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
const unreachable = new ApiFailure("Unreachable", "no response");

test("sends no request until a path is watched, then shares one request among watchers", async () => {
  const source = api("first");
  const answers = new Answers(source);
  const answer = answers.at("/status", responses.status);
  expect([answer.value.state, source.asked]).toEqual(["waiting", 0]);
  const leave = [answers.watch("/status"), answers.watch("/status")];
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "first" });
  expect(source.asked).toBe(1);
  for (const end of leave) end();
});

test("keeps the previous value if a refresh fails, unless the server no longer has it", async () => {
  const answers = new Answers(api("first", unreachable, "third", missing));
  const answer = answers.at("/status", responses.status);
  const leave = answers.watch("/status");
  await expect.poll(() => answer.value.state).toBe("here");
  answers.renew("/status");
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "first", failure: unreachable });
  answers.renew("/status");
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "third" });
  answers.renew("/status");
  await expect.poll(() => answer.value).toEqual({ state: "failed", failure: missing });
  leave();
});

test("repeats a request that found nothing if the chain grew while it was pending", async () => {
  const answers = new Answers(api(missing, "found"));
  const answer = answers.at("/blocks/4", responses.block);
  answers.watch("/blocks/4");
  answers.renewMissing();
  await expect.poll(() => answer.value).toEqual({ state: "here", value: "found" });
});
