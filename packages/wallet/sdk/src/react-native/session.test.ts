import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { memoryStore } from "../store/memory-store.ts";
import type { Store } from "../store/store.ts";
import { swappingUpdate } from "../store/swapping-update.ts";
import { startInApp } from "./in-app-engine.ts";
import { Session } from "./session.ts";

async function startSession(): Promise<Session> {
  const session = new Session(await startInApp());
  await session.services;
  return session;
}

test("engines that share a store lose no updates", async () => {
  const store = memoryStore();
  const sessions = await Promise.all([startSession(), startSession(), startSession()]);
  const increment = (session: Session) =>
    swappingUpdate(session.share(store))("count", (count) => Uint8Array.of((count?.[0] ?? 0) + 1));
  await Promise.all(sessions.map(increment));
  expect(await store.get("count")).toEqual(Uint8Array.of(3));
});

test("a session ends only after its engine's writes have finished", async () => {
  const disk = Promise.withResolvers<undefined>();
  const slow: Store = { ...memoryStore(), update: () => disk.promise };
  const session = await startSession();
  void session.share(slow).swap("payment", undefined, Uint8Array.of(1));
  const ending = session.end(undefined).then(() => "ended");
  expect(await Promise.race([ending, setImmediate("waiting")])).toBe("waiting");
  disk.resolve(undefined);
  expect(await ending).toBe("ended");
});
