import { Code } from "@connectrpc/connect";
import { sleep } from "@mobilecoin-ts/runtime";
import { expect, test } from "vitest";
import { HeldRequests } from "./held-requests.ts";

test("rejects a request at the limit, and releases requests on disconnect and shutdown", async () => {
  const held = new HeldRequests({ limit: 1 });
  const wait = (signal: AbortSignal) => sleep(1e9, signal);
  const client = new AbortController();
  const first = held.hold(wait, client.signal);
  await expect(held.hold(wait)).rejects.toMatchObject({ code: Code.ResourceExhausted });
  client.abort(new Error("disconnected"));
  await expect(first).rejects.toThrow("disconnected");

  const second = held.hold(wait);
  held.close();
  await expect(second).rejects.toMatchObject({ code: Code.Unavailable });
  await expect(held.hold(wait)).rejects.toMatchObject({ code: Code.Unavailable });
});
