/** Writes the page that lists every error code. */
import { findTags } from "./docstrings.ts";
import { ACCOUNT_CODES, type ErrorCode, SDK_CODES, SERVICE_CODES } from "./error-codes.ts";
import { formatGeneratedPage, formatTable } from "./markdown.ts";

const INTRODUCTION = `**An error's \`message\` is for developers and logs.** It explains the problem and the fix, and can name servers and API calls. Show users
[\`describeError(error)\`](tasks/handle-errors.md#function-describeerror) instead, which returns a short English sentence for any error. For other languages,
choose your own sentence by \`code\`, after checking a payment's outcome with [\`readOutcome\`](tasks/handle-errors.md#function-readoutcome).

Every error has a \`code\` that identifies the cause. \`retryable\` is true only if the same call may
succeed later and cannot pay twice. \`error.is("RateLimited")\` narrows \`error.data\` to that code's type, whose fields are described in
[\`SdkErrorData\`](tasks/handle-errors.md#interface-sdkerrordata). A [\`ServiceFailure\`](tasks/handle-errors.md#interface-servicefailure) identifies the server.`;

const SERVICE_INTRODUCTION = `Thrown by the wallet service's client. Over plain HTTP, the code is in \`error.code\` for a route, and in \`error.data.code\` for
a JSON-RPC method. The service also passes on the codes of [\`SdkError\`](#sdkerror) and [\`AccountError\`](#accounterror), such as \`InsufficientFunds\`. Their
\`data\` then has snake_case names and string values. No error permits a refund: use [\`withdrawals.settle\`](service/withdrawals.md#withdrawalssettle).`;

const HEADER = ["`code`", "What happened", "What to do", "`retryable`", "`data`"];

/** @throws Error if a code has no `@remedy` tag. */
export function formatErrorPage(): string {
  return formatGeneratedPage(
    "SDK errors",
    INTRODUCTION,
    "## SdkError",
    "Thrown by wallets, stores and networks.",
    formatTable(HEADER, SDK_CODES.map(formatRow)),
    "## AccountError",
    "Thrown for invalid mnemonics, printable codes, addresses and key files.",
    formatTable(HEADER, ACCOUNT_CODES.map(formatRow)),
    "## ServiceClientError",
    SERVICE_INTRODUCTION,
    formatTable(
      HEADER.slice(0, 2),
      SERVICE_CODES.map(({ code, anchor, description }) => [
        `<a id="${anchor}"></a> \`${code}\``,
        description,
      ]),
    ),
  );
}

function formatRow({ code, anchor, docstring, dataType }: ErrorCode): readonly string[] {
  const [remedy] = findTags(docstring, "remedy");
  if (remedy === undefined) throw new Error(`the error code ${code} needs a docstring with a @remedy tag`);
  return [
    `<a id="${anchor}"></a> \`${code}\``,
    docstring.text,
    remedy,
    findTags(docstring, "retryable")[0] ?? "no",
    dataType === "ErrorData" ? "" : `\`${dataType.replaceAll("readonly ", "")}\``,
  ];
}
