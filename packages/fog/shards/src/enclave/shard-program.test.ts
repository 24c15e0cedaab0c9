import { afterAll, expect, test } from "vitest";
import { ALL_BLOCKS } from "../index.ts";
import { NumbersNetwork } from "../testing/numbers-service.ts";

const [ROUTER, STORE] = ["router.test:443", "store.test:443"];
const network = new NumbersNetwork();
afterAll(() => network[Symbol.asyncDispose]());

const refusal = (code: string) => ({ code: "CallFailed", remote: { code } });

test("a host can resend a query to a store, but cannot substitute the reply to another query", async () => {
  const front = await network.startEnclave(ROUTER);
  const [router, { calls: store }] = [front.calls, await network.startEnclave(STORE)];
  await store.keep({ numbers: [7] });
  await expect(store.answerRouter({ messages: [] })).rejects.toMatchObject(refusal("Attest"));
  const { response } = await store.frontendAccept(await router.backendInit({ responderId: STORE }));
  await router.backendConnect({ responderId: STORE, response });
  const replyTo = async (messages: Parameters<typeof store.answerRouter>[0]) => [
    { blocks: ALL_BLOCKS, responderId: STORE, reply: await store.answerRouter(messages) },
  ];

  const client = await network.startClient(ROUTER, front);
  const open = async (number: number, responderId = STORE) => {
    const { sealedQuery, stores } = await router.openQueryFor({
      query: client.ask(number),
      responderIds: [responderId],
    });
    return { sealedQuery, messages: stores.flatMap(({ messages }) => messages) };
  };
  const [first, second] = [await open(7), await open(8)];
  expect(first.messages).toHaveLength(1);
  expect((await open(9, "other.test:443")).messages).toEqual([]);
  const again = await router.repeatQueryFor({ sealedQuery: first.sealedQuery, responderId: STORE });
  expect(again.messages[0]?.nonce).toBeGreaterThan(second.messages[0]!.nonce);

  const { sealedQuery } = second;
  const wrong = router.collate({ sealedQuery, replies: await replyTo(first) });
  await expect(wrong).rejects.toMatchObject(refusal("StoreReply"));
  const altered = router.collate({
    sealedQuery: sealedQuery.with(3, sealedQuery[3]! ^ 1),
    replies: await replyTo(second),
  });
  await expect(altered).rejects.toMatchObject(refusal("MacFailure"));
  const reply = await router.collate({ sealedQuery: first.sealedQuery, replies: await replyTo(again) });
  expect(client.read(reply)).toEqual([1, 0]);
});

test("init must be called first, and only once", async () => {
  const { calls } = await network.startEnclave(ROUTER);
  await expect(calls.init({ responderId: STORE })).rejects.toMatchObject(refusal("InvalidState"));
});
