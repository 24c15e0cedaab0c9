import {
  AccountError,
  decodePrintable,
  describeAddress,
  type Printable,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Command } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { escapeLine } from "../../../terminal/escape-controls.ts";
import { printLine } from "../../../terminal/terminal.ts";

/** Adds `mc-util-b58-decoder`, which decodes a b58 code (01 section 2.14). */
export function addB58DecoderCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("mc-util-b58-decoder")
    .description("decode an address code, a payment request or a gift code")
    .argument("<code>", "b58 code to decode")
    .action((code: string) => {
      try {
        const content = decodePrintable(code);
        for (const line of describe(content)) printLine(terminal, escapeLine(line));
        if (content.kind === "unknown") process.exitCode = 1;
      } catch (error) {
        if (!(error instanceof AccountError)) throw error;
        printLine(terminal, `Failed decoding b58 into a known object: ${error.message}`);
        process.exitCode = 1;
      }
    });
}

/** Formats the contents of a decoded b58 code. Scripts depend on the exact wording of these lines. */
function describe(content: Printable): readonly string[] {
  const found = (kind: string) => `B58 decoded successfully to a PrintableWrapper with a ${kind}`;
  switch (content.kind) {
    case "publicAddress":
      return [found("PublicAddress"), ...describeKeys(content.address)];
    case "paymentRequest": {
      const { address, value, memo } = content.request;
      return [found("PaymentRequest"), ...describeKeys(address), `Value: ${value}`, `Memo: ${memo}`];
    }
    case "transferPayload": {
      const { entropy, txOutPublicKey, memo } = content.payload;
      const bytesOf = (kind: typeof entropy.kind) => (entropy.kind === kind ? bytesToHex(entropy.bytes) : "");
      return [
        found("TransferPayload"),
        `Root entropy: ${bytesOf("rootEntropy")}`,
        `TxOut public key: ${bytesToHex(txOutPublicKey)}`,
        `Memo: ${memo}`,
        `BIP39 entropy: ${bytesOf("bip39Entropy")}`,
      ];
    }
    case "txOutGiftCode":
      return [found("TxOutGiftCode"), `Global index: ${content.giftCode.globalIndex}`];
    case "unknown":
      return ["Failed decoding b58, empty PrintableWrapper"];
  }
}

function describeKeys(address: PublicAddress): readonly string[] {
  return [
    `View public key: ${bytesToHex(address.viewPublicKey)}`,
    `Spend public key: ${bytesToHex(address.spendPublicKey)}`,
    `Fog report URL: ${address.fogReportUrl}`,
    `Fog report id: ${address.fogReportId}`,
    `Fog authority sig: ${bytesToHex(address.fogAuthoritySig)}`,
    `Validated: ${describeAddress(address)}`,
    `Address hash: ${bytesToHex(shortAddressHash(address))}`,
  ];
}
