import { AccountKey, encodePrintable, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { addLinkTerms, readLinkTerms } from "@mobilecoin-ts/sdk/internal/values";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { afterAll, beforeAll, expect, test } from "vitest";
import { BURN_CODE } from "../codes/burn-address.ts";
import { offerText } from "../codes/offer-text.ts";
import { recentFirst } from "../pay/recent-first.ts";
import { MemoryWallet } from "../session/testing/memory-wallet.ts";
import { sampleContacts } from "../session/testing/sample-session.ts";
import { contactsNamed, findRequiredToken, understand } from "./payee.ts";

const account = new MemoryWallet([5n]);
const address = AccountKey.random().defaultSubaddress;
const code = encodePrintable({ kind: "publicAddress", address });
const other = encodePrintable({ kind: "publicAddress", address: AccountKey.random().defaultSubaddress });
const withZero = `${code.slice(0, 50)}0${code.slice(51)}`;
const wrap = (text: string, width: number, separator: string) =>
  text.match(new RegExp(`.{1,${width}}`, "g"))!.join(separator);
const UNRELATED_LINK =
  "https://docs.example.com/d/1BxiMVs0XRA5nFMdKvBdBZjgmUUqptlbs74OgvE2upmsQ7x/edit?code=4aB9xYz0AbCdEf12";
const PHRASE = "legal winner thank year wave sausage worth useful legal winner thank yellow".split(" ");
const addressHash = bytesToHex(shortAddressHash(address));

let wallet: PageWallet;
beforeAll(async () => {
  wallet = await account.open();
});
afterAll(() => account[Symbol.asyncDispose]());

const read = (text: string) => understand(text, wallet, sampleContacts);

test.each([
  ["an address", code],
  ["a link", `mob:///b58/${code}`],
  ["a link that this wallet shares", `https://wallet.example/a/#/pay?code=${code}`],
  [
    "a link from a browser protocol handler",
    `http://localhost/wallet/#/pay?code=mob%3A%2F%2F%2Fb58%2F${code}`,
  ],
  ["a code wrapped over several lines", ` ${code.slice(0, 60)}\n ${code.slice(60)}\n`],
  ["a code surrounded by words", `Hi, my address: ${code}. Thanks`],
  ...[".", ",", "!", "?", "…", "。", "-", "\u200e"].map((sign) => [`a code before ${sign}`, code + sign]),
  ...["“”", "«»", "[]", "{}", "``", "**", "__", "<>"].map(([open, close]) => [
    `a code in ${open}${close}`,
    open + code + close,
  ]),
  ["a code in a Japanese sentence", `アドレスは${code}です`],
  ["a code with invisible characters", wrap(code, 9, "\u200b\u00ad\u2060\ufe0f")],
  ["a code in terminal colors", `\u001b[1m${code}\u001b[0m`],
  ["a hyphenated code", wrap(code, 40, "-\n")],
  ["a wrapped code in a quoted email", `> Send 5 eUSD to\n> ${wrap(code, 35, "\r\n> ")}\n> thanks a bunch`],
  ["a code in groups of four in a sentence", `pay me at ${wrap(code, 4, " ")} when you can`],
  ["a wrapped link in a sentence", `See ${wrap(`mob:///b58/${code}`, 50, "\n")} thanks.`],
  ["a link before a full stop", `(https://wallet.example/#/pay?code=${code}).`],
  [
    "a link that a mail service wrapped",
    `https://mail.example/?url=${encodeURIComponent(`https://w.example/#/pay?code=mob%3A%2F%2F%2Fb58%2F${code}`)}`,
  ],
  [
    "a link whose return URL has another code",
    `https://w.example/#/pay?code=${code}&return=https%3A%2F%2Fs.example%2F${other}`,
  ],
  ["a code that appears twice", `[${code}](mob:///b58/${code})`],
  ["a code next to a lowercase order number", `${code}, order ${"x7".repeat(30)}`],
  ["a code next to an uppercase order number", `${code}, order ${"X7".repeat(30)}`],
  ["a code next to a hash", `${code} ${"3f9a1c7E".repeat(8)}`],
  ["a code before an unrelated link", `${code} ${UNRELATED_LINK}`],
  ["a code after an unrelated link", `See ${UNRELATED_LINK} and pay ${code}`],
  ["a code next to a link without a scheme", `${code}\n${UNRELATED_LINK.slice(8)}`],
  ["a payment link next to an unrelated link", `[Invoice](${UNRELATED_LINK}), mob:///b58/${code}`],
  ["a wrapped code in another site's link", wrap(`https://other.example/a/${code}`, 60, "\n")],
  ["a link surrounded by words", `Pay me: mob:///b58/${code} thanks`],
])("recognizes %s as a recipient", async (_, text) => {
  expect(await read(text)).toMatchObject({
    kind: "payee",
    payee: { address: code, addressHash, isBurn: false, asked: undefined },
  });
});

test("keeps the original amount and the deadline of a checkout's link", async () => {
  const terms = { total: 10n, expiresAt: 1_800_000_000 };
  const link = addLinkTerms((await wallet.paymentRequest({ amount: 7n })).uri, terms.total, terms.expiresAt);
  const webLink = `https://wallet.example/#/pay?${new URLSearchParams({ code: link, return: "https://a.example" })}`;
  for (const text of [link, `Pay ${link}. Thanks`, `(${link})`, `${wrap(link, 30, "\n")} thanks`, webLink]) {
    const input = await read(text);
    expect(input.kind === "payee" && readLinkTerms(input.payee.code), text).toEqual(terms);
  }
});

test("reads a payment request and leaves its unspecified fields open", async () => {
  const { uri, id } = await wallet.paymentRequest({ amount: 7n, tokenId: 1n, note: " Tea " });
  const asked = { id, amount: 7n, tokenId: 1n, note: "Tea" };
  expect(await read(uri)).toMatchObject({ kind: "payee", payee: { asked } });
  const open = await wallet.paymentRequest();
  expect(await read(open.code)).toMatchObject({
    payee: { asked: { amount: undefined, tokenId: 0n, note: "" } },
  });
});

test.each([
  [0n, 0n, undefined],
  [7n, 0n, 0n],
  [0n, 1n, 1n],
  [7n, 1n, 1n],
])(
  "a request for %s of token %s requires the token that the SDK accepts",
  async (value, tokenId, required) => {
    const request = { address, value, tokenId, paymentId: 0n, memo: "" };
    const to = encodePrintable({ kind: "paymentRequest", request });
    const input = await read(to);
    expect(input.kind === "payee" && findRequiredToken(input.payee)).toBe(required);
    for (const id of [0n, 1n]) {
      const error = await wallet.quote({ to, amount: 1n, tokenId: id }).then(() => "", String);
      expect(error.includes("pay in the requested token")).toBe(id !== (required ?? id));
    }
  },
);

test("extracts a request's address, and removes control characters from its note", async () => {
  const request = { address, value: 1n, tokenId: 0n, paymentId: 0n, memo: "Tea\n\u202eBOM 001" };
  expect(await read(encodePrintable({ kind: "paymentRequest", request }))).toMatchObject({
    payee: { address: code, asked: { note: "Tea BOM 001" } },
  });
});

test("rejects a long text without reading every part of it", async () => {
  const text = wrap(withZero, 3, " ")
    .concat(". ", wrap(other.slice(1), 2, " "))
    .repeat(300);
  expect(await read(text)).toEqual({ kind: "problem", problem: "mistyped" });
});

test("classifies input that is not an address", async () => {
  expect(await read(" ")).toEqual({ kind: "nothing" });
  expect(await read(BURN_CODE)).toMatchObject({ kind: "payee", payee: { isBurn: true } });
  const bytes = crypto.getRandomValues(new Uint8Array(5_000));
  expect(await read(offerText(bytes))).toEqual({ kind: "offer", bytes });
  for (const text of [
    `My offer is ${offerText(bytes)} thanks`,
    `Offer: “${wrap(offerText(bytes), 76, "\u200b\n")}”.`,
  ])
    expect(await read(text)).toEqual({ kind: "offer", bytes });
});

test.each([
  ["mistyped", `${code.slice(0, 20)}${code[20] === "7" ? "8" : "7"}${code.slice(21)}`],
  ["mistyped", code.slice(0, 60)],
  ["mistyped", withZero],
  ["mistyped", `My address is “${withZero}”.`],
  ["mistyped", wrap(withZero, 4, " ")],
  ["mistyped", `mob:///b58/${withZero}`],
  ["mistyped", `${code.slice(0, 50)}о${code.slice(51)}`],
  ["mistyped", code.slice(0, 50) + code.slice(51)],
  ["mistyped", `${code}x`],
  ["mistyped", code.toLowerCase()],
  ["mistyped", `Use ${BURN_CODE.slice(0, 40)}.`],
  ["mistyped", BURN_CODE.replace("cn", "nc")],
  ["mistyped", `${BURN_CODE.slice(0, 4)}…${BURN_CODE.slice(-4)}`],
  ["mistyped", `https://w.example/#/pay?code=${withZero}&return=https%3A%2F%2Fs.example%2F${other}`],
  ["several", `${code}\n${other}`],
  ["several", `Not mob:///b58/${code}, but ${other}.`],
  ["several", `Old: ${other} New: ${withZero}`],
  ["several", `${other} ${wrap(code, 4, " ")}`],
  ["several", `${other}, ${code.slice(0, 45)}`],
  ["otherCurrency", "BTC: 1A1zP1eP5QGefi2DMPTfTL5SLmv7DivfNa."],
  ["otherCurrency", "0x71C7656EC7ab88b098defB751B7401B5f6d8976F"],
  ["otherCurrency", "bc1qar0srrr7xfkvy5l643lydnw9re59gtzzwf5mdq"],
  ["several", `${code} https://other.example/address/${other}`],
  ["several", `${code} https://w.example/#/pay?code=${other.slice(0, 60)}`],
  ["several", `${code} ${UNRELATED_LINK} ${other}`],
  ["several", `https://other.example/${code}/${other}`],
  ["phrase", PHRASE.join(" ")],
  ["phrase", PHRASE.map((word, i) => `${i + 1}. ${word}`).join("\n")],
  ["phrase", PHRASE.map((word, i) => `${i + 1}${word}`).join(" ")],
  ["phrase", PHRASE.map((word) => word.slice(0, 4).toUpperCase()).join("-")],
  ["phrase", `Here is my phrase, as you asked: “${PHRASE.join(", ")}”. Is it the right one?`],
  ["phrase", PHRASE.with(2, "thnak").with(7, "usefull").join(" ")],
])("%s: %s", async (problem, text) => {
  expect(await read(text)).toEqual({ kind: "problem", problem });
});

test.each([
  "Please send me the money for dinner last night when you can thanks",
  "Bitte schick mir das Geld für das Essen von gestern Abend bald zurück",
  UNRELATED_LINK,
])("treats %j as neither a recovery phrase nor a code", async (text) => {
  expect(await read(text)).toEqual({ kind: "people", people: [] });
});

test("finds contacts by name prefix, ignoring accents", async () => {
  expect(await read("more ALI")).toEqual({ kind: "people", people: [sampleContacts[0]] });
  expect(await read("schillingsfurst")).toEqual({ kind: "people", people: [sampleContacts[2]] });
  for (const name of ["MobileCoin McDonald", "Room 101b", "Hello... there"])
    expect(await read(name)).toEqual({ kind: "people", people: [] });
  expect(await read("ice")).toEqual({ kind: "people", people: [] });
  expect(contactsNamed("", sampleContacts)).toEqual(sampleContacts);
});

test("sorts the most recently used contacts first", () => {
  const [alice, bakery, wolfgang] = sampleContacts;
  const history = [{ person: undefined }, { person: wolfgang }, { person: alice }, { person: wolfgang }];
  expect(recentFirst(sampleContacts, history)).toEqual([wolfgang, alice, bakery]);
});
