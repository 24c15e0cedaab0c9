import { wordlist } from "@scure/bip39/wordlists/english.js";
import type { Plugin } from "rolldown";
import { Visitor } from "rolldown/utils";

const WORDLIST = /[/\\]@scure[/\\]bip39[/\\]wordlists[/\\]english\.js$/;
const CURVE_25519 = /[/\\]@noble[/\\]curves[/\\]ed25519\.js$/;
const WEIERSTRASS = /[/\\]@noble[/\\]curves[/\\]abstract[/\\]weierstrass\.js$/;
const PROMISE_CLIENT = /[/\\]@connectrpc[/\\].*[/\\]promise-client\.js$/;
const INT64 = /[/\\]@bufbuild[/\\].*[/\\]proto-int64\.js$/;
const DESCRIPTOR = /[/\\]wkt[/\\]gen[/\\]google[/\\]protobuf[/\\]descriptor_pb\.js$/;

/** The messages of `descriptor.proto` that only compilers and code generators read, as long as every schema is proto3. */
const COMPILER_MESSAGES =
  "FileOptions|ExtensionRangeOptions|Declaration|EditionDefault|FeatureSupport|UninterpretedOption|NamePart|FeatureSetDefaults|FeatureSetEditionDefault|SourceCodeInfo|Location|GeneratedCodeInfo|Annotation";

/** Returns the plugins that reduce the size of libraries in browser bundles, without changing the results of the functions that browsers call. */
export function shrinkLibraries(): Plugin[] {
  return [
    compactWordlist(),
    dropX25519Tables(),
    dropEcdsaSigning(),
    dropClientStreaming(),
    dropCompilerFields(),
    dropInt64Fallback(),
  ];
}

/** Returns a plugin that omits ECDSA signing, key generation, key recovery and ECDH, because browsers only verify certificates and quotes. */
function dropEcdsaSigning(): Plugin {
  const handler = (source: string) =>
    source
      .replace(/^ +(?:keygen|getPublicKey|getSharedSecret|utils|sign|recoverPublicKey),\n/gm, "")
      .replace(/^( +)recoverPublicKey\(messageHash\) \{[\s\S]*?^\1\}/m, "")
      .replace(
        /return Object\.freeze\(\{ getPublicKey, getSharedSecret, keygen, Point, utils, lengths \}\)/,
        "return { lengths }",
      );
  return { name: "ecdsa-signing", transform: { filter: { id: WEIERSTRASS }, handler } };
}

/** Returns a plugin that omits client-streaming calls, which no MobileCoin service has. Other streams are retained. */
function dropClientStreaming(): Plugin {
  const handler = (source: string) => source.replace(/case "client_streaming":\s*return [^;]*;/, "");
  return { name: "client-streaming", transform: { filter: { id: PROMISE_CLIENT }, handler } };
}

/** Returns a plugin that omits the protobuf runtime's fallback for engines without `BigInt`, which the SDK requires anyway. */
function dropInt64Fallback(): Plugin {
  const handler = (source: string) =>
    source.replace(/const ok = typeof BigInt[^;]*;\s*if \(ok\)/, "if (true)");
  return { name: "int64-fallback", transform: { filter: { id: INT64 }, handler } };
}

/** Returns a plugin that omits the fields of `COMPILER_MESSAGES`. The protobuf runtime then skips them as unknown fields. */
function dropCompilerFields(): Plugin {
  const fields = new RegExp(`("name": "(?:${COMPILER_MESSAGES})", "field": \\[)[^\\]]*`, "g");
  return {
    name: "compiler-fields",
    transform: { filter: { id: DESCRIPTOR }, handler: (source) => source.replace(fields, "$1") },
  };
}

/**
 * Returns a plugin that front-codes the BIP 39 wordlist, which gzip compresses poorly. Each word is stored as the length
 * of the prefix that it shares with the previous word, followed by its remaining letters.
 */
function compactWordlist(): Plugin {
  const coded = wordlist.map((word, i) => {
    const shared = [...word].findIndex((letter, at) => letter !== wordlist[i - 1]?.[at]);
    return shared + word.slice(shared);
  });
  const code = `export const wordlist = /* @__PURE__ */ (() => {
    let word = "";
    const decode = (coded) => (word = word.slice(0, +coded[0]) + coded.slice(1));
    return Object.freeze("${coded.join("")}".match(/\\d\\D+/g).map(decode));
  })();`;
  return { name: "compact-wordlist", load: { filter: { id: WORDLIST }, handler: () => code } };
}

/**
 * Returns a plugin that omits X25519's optional `scalarMultBase` hook, so that the library derives public keys with the
 * same ladder as shared secrets. The hook needs all of Edwards arithmetic, and a wallet derives only a few keys.
 */
function dropX25519Tables(): Plugin {
  return {
    name: "x25519-tables",
    transform: {
      filter: { id: CURVE_25519 },
      handler(source) {
        let result = source;
        new Visitor({
          Property({ key, value }) {
            if (key.type === "Identifier" && key.name === "scalarMultBase")
              result = `${source.slice(0, value.start)}undefined${source.slice(value.end)}`;
          },
        }).visit(this.parse(source));
        return result;
      },
    },
  };
}
