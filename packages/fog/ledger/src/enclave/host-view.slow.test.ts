import { AttestedClient, evidenceVerifier, ownIdentity } from "@mobilecoin-ts/attestation";
import { quotingAt, ReportCache, startOptionsAt } from "@mobilecoin-ts/enclave";
import { checkKeyImagesRequestCodec, checkKeyImagesResponseCodec, KEY_IMAGE_CODES } from "@mobilecoin-ts/fog";
import { ALL_BLOCKS } from "@mobilecoin-ts/fog-shards";
import { expect, test } from "vitest";
import { KEY_IMAGE_LENGTH } from "../calls/index.ts";
import { ledgerProgram } from "../server/ledger-server.ts";
import { packSpends } from "../testing/pack-spends.ts";
import { TEST_AUTHORITY, testSite } from "../testing/test-site.ts";

const [ROUTER, STORE] = ["router.test:443", "store.test:443"];
const SPENT = new Uint8Array(KEY_IMAGE_LENGTH).fill(5);
const UNSPENT = new Uint8Array(KEY_IMAGE_LENGTH).fill(9);

test("the operator observes the same calls for every key image query (T3, T6)", async () => {
  await using parts = new AsyncDisposableStack();
  const { site } = parts.use(await testSite());
  let seen: { readonly name: string; readonly payload: Buffer }[] = [];
  const startEnclave = async (responderId: string) => {
    const enclave = parts.use(
      await ledgerProgram.start({
        ...startOptionsAt(site),
        observe: (direction, name, payload) =>
          seen.push({ name: `${responderId} ${direction} ${name}`, payload: Buffer.from(payload) }),
      }),
    );
    await enclave.calls.init({ responderId });
    parts.use(await ReportCache.start({ enclave: enclave.calls, provider: quotingAt(site, enclave) }));
    return enclave;
  };
  const [{ calls: router, measurement }, { calls: store }] = await Promise.all([
    startEnclave(ROUTER),
    startEnclave(STORE),
  ]);
  await store.openMap({ capacity: 100 });
  await store.addBlocks({
    startBlock: 0n,
    endBlock: 1n,
    ...packSpends([{ index: 0n, timestamp: 1600000000n, keyImages: [SPENT] }]),
    txOutCount: 3n,
    latestBlockVersion: 3,
  });
  const { response } = await store.frontendAccept(await router.backendInit({ responderId: STORE }));
  await router.backendConnect({ responderId: STORE, response });
  const client = new AttestedClient({
    responderId: ROUTER,
    verify: evidenceVerifier({
      identities: [ownIdentity(measurement!.mrEnclave)],
      root: (await TEST_AUTHORITY).root,
      time: () => new Date(),
    }),
  });
  client.processAuthResponse((await router.clientAccept(client.authRequest())).response);

  /** Queries a key image, and returns the name and length of each message that crossed either enclave's boundary. */
  const ask = async (keyImage: Uint8Array, code: number) => {
    seen = [];
    const question = checkKeyImagesRequestCodec.encode({ queries: [{ keyImage, startBlock: 0n }] });
    const query = client.encrypt(new Uint8Array(0), question);
    const { sealedQuery, stores } = await router.openQueryFor({ query, responderIds: [STORE] });
    const reply = await store.answerRouter(stores[0]!);
    const replies = [{ blocks: ALL_BLOCKS, responderId: STORE, reply }];
    const answer = client.decrypt(await router.collate({ sealedQuery, replies }));
    expect(checkKeyImagesResponseCodec.decode(answer).results[0]?.code).toBe(code);
    expect(seen.filter(({ payload }) => payload.includes(Buffer.from(keyImage)))).toEqual([]);
    return seen.map(({ name, payload }) => `${name} ${payload.length}`);
  };
  // A session's first message has counter 0, which is omitted from the encoding.
  await ask(UNSPENT, KEY_IMAGE_CODES.notSpent);
  const ofSpent = await ask(SPENT, KEY_IMAGE_CODES.spent);
  expect(ofSpent).toHaveLength(6);
  expect(await ask(UNSPENT, KEY_IMAGE_CODES.notSpent)).toEqual(ofSpent);
});
