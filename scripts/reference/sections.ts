/** Writes the section of one call, type or constant. */
import type { Signature } from "./calls.ts";
import { type Docstring, findTags, splitFirstSentence } from "./docstrings.ts";
import type { Field } from "./fields.ts";
import { type Context, findTypes, linkSection, linkText, linkType } from "./links.ts";
import { formatCode, formatLink, formatTable, joinParagraphs } from "./markdown.ts";
import { type Call, EXPORTS, type Export, findExport } from "./model.ts";

/** Returns a call's section: one sentence, the example, further details, the parameters, the result and the errors. */
export function formatCall(call: Call, level: number): string {
  const { name, owner, page, member, signatures } = call;
  const context = { page, owner };
  return joinParagraphs(
    member === "" ? `<a id="${call.anchor}"></a>` : "",
    `${"#".repeat(level)} ${name.replace(/[[\]]/g, "\\$&")}()`,
    ...signatures.map((signature, index) =>
      joinParagraphs(
        signatures.length > 1 ? `**Overload ${index + 1} of ${signatures.length}**` : "",
        formatIntroduction(signature.docstring, index === 0 ? formatOrigin(call) : "", context),
        formatParameters(signature, context),
        member === "constructor" ? "" : formatResult(signature, context),
        formatErrors(signature.docstring, call),
      ),
    ),
  );
}

/** Returns the section of a type or constant. Its methods have their own sections. */
export function formatExport(owner: Export): string {
  const { name, page, anchor, source, fields, calls, docstring } = owner;
  const context = { page, owner };
  // A worker's type mirrors the wallet's type of the same name.
  const mirrored = EXPORTS.filter((type) => type.name === name && source?.includes("FromWorker<"));
  const related = [...mirrored, ...findTypes(source ?? "", context)].filter((type) => type !== owner);
  const methods = calls.map((call) => linkSection(page, call, `${call.member}()`));
  return joinParagraphs(
    `<a id="${anchor}"></a>`,
    `### ${name}`,
    formatIntroduction(docstring, formatImport(owner), context),
    source === undefined ? formatFields(fields, context) : formatCode(source),
    related.length === 0 ? "" : `See ${related.map((type) => linkSection(page, type)).join(", ")}.`,
    methods.length === 0 ? "" : `**Methods:** ${methods.join(", ")}`,
  );
}

function formatIntroduction(docstring: Docstring, origin: string, context: Context): string {
  const [sentence, details] = splitFirstSentence(docstring.text);
  const notices = findTags(docstring, "deprecated").map((text) => `**Deprecated.** ${text}`);
  return joinParagraphs(
    linkText(joinParagraphs(...notices, sentence), context),
    ...findTags(docstring, "example"),
    linkText(details, context),
    origin,
  );
}

/** Returns the sentence that says where a name is imported from. */
function formatImport({ entries, isInClient, page }: Export): string {
  const shown = isInClient ? entries.filter(({ title }) => title.startsWith("@")) : entries;
  const [main, ...others] = shown;
  if (main === undefined) return "";
  const links = others.map(({ title, path }) => formatLink(`\`${title.replace(/.*\//, "/")}\``, page, path));
  const subpaths = links.length === 0 ? "" : `, or from ${links.join(" or ")}`;
  return `Import from ${formatLink(`\`${main.title}\``, page, main.path)}${subpaths}.`;
}

function formatOrigin({ owner, page, member }: Call): string {
  if (member === "" || member === "constructor") return formatImport(owner);
  return `A method of ${linkSection(page, owner)}.`;
}

function formatParameters({ parameters }: Signature, context: Context): string {
  if (parameters.length === 0) return "";
  const described = parameters.map((parameter) => ({
    ...parameter,
    description: parameter.description || (parameter.fields.length > 0 ? "See its fields below." : ""),
  }));
  return joinParagraphs(
    "**Parameters**",
    formatFields(described.map(markRequired), context, "Parameter"),
    ...parameters.map(({ name, fields }) =>
      formatFields(
        fields.toSorted((a, b) => rankInput(a, fields) - rankInput(b, fields)).map(markRequired),
        context,
        `Field of \`${name}\``,
      ),
    ),
  );
}

/** Puts required fields first and deprecated ones last. A nested field stays with its parent. */
function rankInput({ name }: Field, fields: readonly Field[]): number {
  const parent = fields.find((field) => field.name === name.replace(/[.[].*/, ""));
  return parent?.description.startsWith("**Deprecated") ? 2 : Number(parent?.isOptional);
}

function markRequired(field: Field): Field {
  const isRequired = !field.isOptional && !field.name.includes(".");
  return isRequired ? { ...field, description: `**Required.** ${field.description}` } : field;
}

function formatResult({ docstring, result, resultFields }: Signature, context: Context): string {
  const [text = ""] = findTags(docstring, "returns");
  return joinParagraphs(
    `**Returns** ${linkType(result, context)}`,
    linkText(
      text.replace(/^[a-z]/, (letter) => letter.toUpperCase()),
      context,
    ),
    formatFields(resultFields, context),
  );
}

function formatErrors(docstring: Docstring, { owner, page }: Call): string {
  const context = { page, owner };
  let errors = findTags(docstring, "throws").map((text) => linkText(text, context));
  const serviceError = findExport("ServiceClientError", owner.entries[0]);
  if (owner.name === "ServiceClient" && serviceError !== undefined) {
    // A code that only the service uses has no row on the error page, so it links to the class that carries it.
    const linkCode = (_: string, code: string) => linkSection(page, serviceError, code);
    errors = errors.map((text) => text.replace(/^`(?!\w+Error`)(\w+)`/, linkCode));
    errors.push(
      `${linkSection(page, serviceError)} for any failed request. Its \`code\` identifies the cause.`,
    );
  }
  const items = errors.map((text) => `- ${text.replace(/\s+/g, " ")}`);
  return items.length === 0 ? "" : joinParagraphs("**Errors**", items.join("\n"));
}

function formatFields(fields: readonly Field[], context: Context, title = "Field"): string {
  return formatTable(
    [title, "Type", "Description"],
    fields.map(({ name, isOptional, type, description }) => [
      `\`${name}${isOptional ? "?" : ""}\``,
      linkType(type, context),
      linkText(description, context),
    ]),
  );
}
