import { expect, test } from "vitest";
import { createServiceClient } from "./create-client.ts";

const service = createServiceClient({ url: "http://127.0.0.1:1" });

test("follow names the argument that takes its options", async () => {
  const query = { after: "", signal: new AbortController().signal };
  const events = service.follow("deposits", query)[Symbol.asyncIterator]();
  await expect(events.next()).rejects.toThrow("pass it in the third argument");
});

test.for([new Headers({ a: "b" }), new Map([["a", "b"]]), { a: undefined }])(
  "rejects webhook headers that JSON would drop (%#)",
  async (headers) => {
    const params = { url: "https://shop.test/", topic: "deposits", headers };
    await expect(Reflect.apply(service.webhooks.create, undefined, [params])).rejects.toThrow(
      "a plain object of strings",
    );
  },
);
