/** Reads constants from the Swift SDK's test fixtures, as text. */
import type { TrustedIdentity } from "@mobilecoin-ts/attestation";
import { base64, hex } from "@scure/base";
import { z } from "zod";
import { readUpstreamText } from "./files.ts";

const FILES = {
  FogResolver: "Tests/Common/Fixtures/Fog/Report/FogResolver+Fixtures.swift",
  AttestAke: "Tests/Common/Fixtures/Network/Attestation/AttestAke+Fixtures.swift",
  Attestation: "Tests/Common/Fixtures/Network/Attestation/Attestation+Fixtures.swift",
  SecCertificateTests: "Tests/Common/Fixtures/Network/SecCertificateTests+Fixtures.swift",
} as const;

/** A multiline or single-line string literal. The fixtures use no escapes except line continuations. */
const STRING = /"""[^"]*"""|"[^"\n]*"/g;
const STRINGS = `(?:(?:${STRING.source})[\\s,]*)+`;

const oneString = z.tuple([z.string().min(1)]);

/** The constants of the Swift type `OWNER.Fixtures.NAME`. Each method throws if its constant is missing. */
export class SwiftFixture {
  readonly #name: string;
  readonly #source: string;

  /** Without a name, the fixture covers the whole file. */
  constructor(owner: keyof typeof FILES, name?: string) {
    const header = `extension ${owner}.Fixtures${name === undefined ? "" : `.${name} {`}`;
    this.#name = name === undefined ? owner : `${owner}.Fixtures.${name}`;
    this.#source = readUpstreamText("MobileCoin-Swift", FILES[owner])
      .split(/^(?=extension )/m)
      .filter((block) => block.startsWith(header))
      .join("")
      .replace(/^\s*\/\/ .*$/gm, "");
  }

  /** Returns the elements of a string array, or a single string as one element. */
  strings(constant: string): string[] {
    // The value follows `=`, or is the body of a computed property.
    const literals = this.#find(constant, `(?: =|: \\[?String\\]? \\{)[\\s[]*(${STRINGS})`);
    return [...literals.matchAll(STRING)].map(([text]) => text.replace(/\\\n\s*|"/g, "").trim());
  }

  string(constant: string): string {
    return oneString.parse(this.strings(constant))[0];
  }

  base64(constant: string): Uint8Array {
    return base64.decode(this.string(constant));
  }

  hex(constant: string): Uint8Array {
    return hex.decode(this.string(constant));
  }

  integer(constant: string): bigint {
    return BigInt(this.#find(constant, ": UInt64 = (\\d+)"));
  }

  /** Returns the base64 literal that an initializer decodes into a property. */
  assignedBase64(property: string): Uint8Array {
    return base64.decode(this.#find(property, ' = try XCTUnwrap\\(Data\\(base64Encoded: "([^"]+)"'));
  }

  #find(name: string, pattern: string): string {
    const matches = [...this.#source.matchAll(new RegExp(`\\b${name}${pattern}`, "g"))];
    const value = matches[0]?.[1];
    if (value === undefined || matches.length > 1) {
      throw new Error(`${this.#name}: expected one definition of ${name}, got ${matches.length}`);
    }
    return value;
  }
}

function readAdvisories() {
  const hardeningAdvisories = new SwiftFixture("Attestation", "MrEnclave").strings("hardeningAdvisories");
  return { configAdvisories: [], hardeningAdvisories };
}

/** Returns the measurement that the Swift SDK expects from a test network enclave. */
export function readEnclaveIdentity(enclave: "FogReport" | "FogView" | "FogLedger"): TrustedIdentity {
  const mrEnclave = new SwiftFixture("Attestation", "MrEnclave").hex(`testNet${enclave}MrEnclaveHex`);
  return { kind: "mrEnclave", mrEnclave, ...readAdvisories() };
}

/** Returns the signer that the Swift SDK expects from a product's debug or test network enclaves. */
export function readSignerIdentity(signer: "debug" | "testnet", productId: number) {
  const mrSigner =
    signer === "debug"
      ? new SwiftFixture("Attestation", "Default").base64("mrSignerB64")
      : new SwiftFixture("Attestation", "MrSigner").hex("mrSignerHex");
  return { kind: "mrSigner", mrSigner, productId, minimumSvn: 0, ...readAdvisories() } as const;
}
