import { expect, test } from "vitest";
import { fetchPrices, numbersIn, rateAt } from "./rate-response.ts";

const RESPONSE = { mobilecoin: { eur: 0.0841, usd: "0.0902", name: "MobileCoin" }, prices: [{ value: 12 }] };
const responding =
  (body: string, status = 200) =>
  async () =>
    new Response(body, { status });

test("finds prices at any depth", () => {
  expect(numbersIn(RESPONSE)).toEqual([
    { path: ["mobilecoin", "eur"], value: 0.0841 },
    { path: ["mobilecoin", "usd"], value: 0.0902 },
    { path: ["prices", "0", "value"], value: 12 },
  ]);
  for (const { path, value } of numbersIn(RESPONSE)) expect(rateAt(RESPONSE, path)).toBe(value);
  expect(rateAt(7.5, [])).toBe(7.5);
});

test.each([
  [["mobilecoin", "name"]],
  [["mobilecoin", "chf"]],
  [["mobilecoin"]],
  [["mobilecoin", "eur", "toFixed"]],
  [["__proto__", "x"]],
])("finds no price at %j", (path) => {
  expect(() => rateAt(RESPONSE, path)).toThrow(expect.objectContaining({ code: "NoNumber" }));
});

test("sends no cookies or referrer, and reports why a request failed", async () => {
  let options: RequestInit | undefined;
  const load = async (_url: unknown, init?: RequestInit) => {
    options = init;
    return new Response(JSON.stringify(RESPONSE));
  };
  expect(await fetchPrices("https://rates.example/", load as typeof fetch)).toEqual(RESPONSE);
  expect(options).toMatchObject({ credentials: "omit", referrerPolicy: "no-referrer" });
  const codeOf = (fetch: () => Promise<Response>) =>
    fetchPrices("https://rates.example/", fetch).catch(({ code }) => code);
  const blocked = () => Promise.reject(new TypeError("Failed to fetch"));
  expect(
    await Promise.all(
      [blocked, responding("", 429), responding("<html>"), responding("1".repeat(200_001))].map(codeOf),
    ),
  ).toEqual(["Unreachable", "HttpError", "NoJson", "TooLong"]);
});
