import { describe, expect, it } from "vitest";
import { readJson, readToml } from "./read-document.ts";
import { list, optional, type Shape, struct, text, u64 } from "./shape.ts";

interface Peer {
  readonly host: string;
  readonly port: bigint | undefined;
}

interface Settings {
  readonly peers: readonly Peer[];
  readonly limit: { readonly fee: bigint };
  readonly note: string | undefined;
}

const settings: Shape<Settings> = struct<Settings>({
  peers: ["peers", list(struct<Peer>({ host: ["host", text], port: ["port", optional(u64)] }))],
  limit: ["limit", struct<Settings["limit"]>({ fee: ["minimum_fee", u64] })],
  note: ["note", optional(text)],
});

const JSON_TEXT = `{
  "peers": [
    { "host": "a" },
    { "host": "b", "port": 1 }
  ],
  "limit": { "minimum_fee": 1 }
}`;

const TOML_TEXT = `# peers first
peers = [
  { host = "a" },
  { host = "b", port = 1 },
]

[limit]
# per payment
minimum_fee = 1
`;

const FORMATS = [
  { format: "JSON", read: readJson, content: JSON_TEXT, port: "line 4, column 20", fee: "line 6, column 14" },
  // For TOML, the reported position is the first line of the statement.
  { format: "TOML", read: readToml, content: TOML_TEXT, port: "line 2", fee: "line 9" },
] as const;

function warningsOf(read: typeof readJson, content: string): string[] {
  const warnings: string[] = [];
  read(content, settings, { name: "settings", onWarning: (warning) => warnings.push(warning) });
  return warnings;
}

describe.each(FORMATS)("a $format file", ({ read, content, port, fee }) => {
  it("is parsed", () => {
    expect(read(content, settings)).toEqual({
      peers: [
        { host: "a", port: undefined },
        { host: "b", port: 1n },
      ],
      limit: { fee: 1n },
      note: undefined,
    });
    expect(warningsOf(read, content)).toEqual([]);
    expect(warningsOf(read, content.replaceAll("\n", "\r"))).toEqual([]);
  });

  it("is rejected with the file name, position and path of the invalid field", () => {
    expect(() => read(content.replace(/(port.*?)1/, "$1-1"), settings, { name: "settings" })).toThrow(
      expect.objectContaining({
        code: "InvalidField",
        message: `settings, ${port}: peers[1].port must be between 0 and 18446744073709551615`,
      }),
    );
  });

  it("reports a missing required field and its likely misspelling", () => {
    expect(() => read(content.replace("minimum_fee", "minimumFee"), settings)).toThrow(
      "limit.minimum_fee is missing; is minimumFee a misspelling of it?",
    );
    expect(() => read(content.replace("minimum_fee", "x"), settings)).toThrow(/minimum_fee is missing$/);
  });

  it("is parsed with a warning for each unknown key", () => {
    expect(warningsOf(read, content.replace("port", "prot"))).toEqual([
      `settings, ${port}: peers[1].prot is not a known key and is ignored; did you mean port?`,
    ]);
    const [where = "", ...rest] = fee.split(", ");
    const misplaced = content.replace(/"?minimum_fee"?( ?[=:])/, (found, sign) =>
      read === readJson ? `"note"${sign} "x", ${found}` : `note${sign} "x"\n${found}`,
    );
    expect(warningsOf(read, misplaced)).toEqual([
      `settings, ${[where, ...rest].join(", ")}: note is not valid inside limit and is ignored; it belongs at the top of the file, before any section`,
    ]);
  });
});

it("rejects duplicate and unknown keys in strict mode", () => {
  const readStrict = (content: string) => () => readJson(content, settings, { strict: true });
  const limit = '"limit": { "minimum_fee": 1 }';
  expect(readStrict(JSON_TEXT)).not.toThrow();
  expect(readStrict(`{ "peers": [], ${limit}, ${limit} }`)).toThrow(
    /limit is defined more than once: remove one of them$/,
  );
  expect(readStrict(`{ "peers": [], ${limit}, "not": "x" }`)).toThrow(
    /column 47: not is not a known key; did you mean note\?$/,
  );
  expect(readStrict(`{ "peers": [], ${limit}, "_x": 1 }`)).toThrow(/_x is not a known key$/);
});

it("warns about a duplicate key and uses its last value", () => {
  const warnings: string[] = [];
  const onWarning = (warning: string) => warnings.push(warning);
  const content = '{ "peers": [],\n "limit": { "minimum_fee": 1, "minimum_fee": 2 } }';
  expect(readJson(content, settings, { onWarning }).limit.fee).toBe(2n);
  expect(warnings).toEqual([
    "line 2, column 31: limit.minimum_fee is defined more than once; the last value is used",
  ]);
});

it("warns once per unknown key and ignores annotation keys", () => {
  const peers = Array.from({ length: 50 }, () => ({ host: "a", _comment: "x", colour: "red" }));
  const content = JSON.stringify({ $schema: "x", peers, limit: { minimum_fee: 1 } });
  expect(warningsOf(readJson, content)).toEqual([
    expect.stringMatching(/peers\[0\]\.colour is not a known key and is ignored$/),
  ]);
});
