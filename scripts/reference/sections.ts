/** Writes the section of one call, type or constant. */
import type { Signature } from "./calls.ts";
import { type Docstring, findTags, splitFirstSentence } from "./docstrings.ts";
import type { Field } from "./fields.ts";
import { type Context, findTypes, linkSection, linkText, linkType } from "./links.ts";
import { formatCode, formatTable, joinParagraphs } from "./markdown.ts";
import { type Call, EXPORTS, type Export, findExport } from "./model.ts";

/** The field tables that the reference has shown so far. Later sections link to them instead of repeating them. */
export type ShownTables = {
  readonly call: Call;
  /** The rows that the table prints. */
  readonly rows: ReadonlySet<string>;
  /** The printed rows, and those that the section links to. */
  readonly allRows: ReadonlySet<string>;
}[];

/** A shorter table is repeated, because a link would save no space. */
const MIN_LINKED_ROWS = 3;

/** Returns a call's section: one sentence, the example, further details, the parameters, the result and the errors. */
export function formatCall(call: Call, level: number, shown: ShownTables): string {
  const { name, owner, page, member, signatures } = call;
  const context = { page, owner };
  return joinParagraphs(
    member === "" ? `<a id="${call.anchor}"></a>` : "",
    `${"#".repeat(level)} ${name.replace(/[[\]]/g, "\\$&")}()`,
    ...signatures.map((signature, index) =>
      joinParagraphs(
        signatures.length > 1 ? `**Overload ${index + 1} of ${signatures.length}**` : "",
        formatIntroduction(signature.docstring, index === 0 ? formatOrigin(call) : "", context),
        formatParameters(signature, call, shown),
        member === "constructor" ? "" : formatResult(signature, context),
        formatErrors(signature.docstring, call),
      ),
    ),
  );
}

/** Returns the section of a type or constant. Its methods have their own sections. */
export function formatExport(owner: Export, shown: ShownTables): string {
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
    source === undefined
      ? (linkShownFields("It has", fields, context, shown) ?? formatFields(fields, context))
      : formatCode(source),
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
function formatImport({ entries, isInClient, isImportable }: Export): string {
  if (!isImportable) return "Other types refer to this type, but you cannot import it by name.";
  const shown = isInClient ? entries.filter(({ title }) => title.startsWith("@")) : entries;
  return `Import from ${shown.map(({ title }) => `\`${title}\``).join(" or ")}.`;
}

function formatOrigin({ owner, page, member }: Call): string {
  if (member === "" || member === "constructor") return formatImport(owner);
  return `A method of ${linkSection(page, owner)}.`;
}

function formatParameters({ parameters }: Signature, call: Call, shown: ShownTables): string {
  if (parameters.length === 0) return "";
  const context = { page: call.page, owner: call.owner };
  const described = parameters.map((parameter) => ({
    ...parameter,
    description: parameter.description || (parameter.fields.length > 0 ? "See its fields below." : ""),
  }));
  return joinParagraphs(
    "**Parameters**",
    formatFields(described.map(markRequired), context, "Parameter"),
    ...parameters.map(({ name, fields }) => formatParameterFields(name, fields, call, shown)),
  );
}

/** Returns the table of a parameter's fields. Options that an earlier table describes become a link to that table. */
function formatParameterFields(
  name: string,
  fields: readonly Field[],
  call: Call,
  shown: ShownTables,
): string {
  const context = { page: call.page, owner: call.owner };
  const link = linkShownFields(`\`${name}\` has`, fields, context, shown);
  if (link !== undefined) return link;

  const shared = findSharedOptions(fields, context, shown);
  const own = fields.filter((field) => !shared.includes(field));
  const sharedLink = linkShownFields(`\`${name}\` also has`, shared, context, shown);
  const identifyRows = (rows: readonly Field[]) => new Set(rows.map((field) => identifyRow(field, context)));
  shown.push({ call, rows: identifyRows(own), allRows: identifyRows(fields) });
  return joinParagraphs(
    formatFields(
      own.toSorted((a, b) => rankInput(a, fields) - rankInput(b, fields)).map(markRequired),
      context,
      `Field of \`${name}\``,
    ),
    sharedLink ?? "",
  );
}

/** Returns the largest set of optional fields that one earlier table describes, or none if a link would save no space. */
function findSharedOptions(fields: readonly Field[], context: Context, shown: ShownTables): readonly Field[] {
  // A nested field stays with its parent, and a union's forms stay complete.
  const options = [...Map.groupBy(fields, ({ name }) => name.replace(/[.[].*/, "")).values()].filter(
    ([parent]) => parent?.isOptional && parent.form === undefined,
  );
  const [largest = []] = listLinkableTables(context, shown)
    .map(({ rows }) =>
      options.filter((group) => group.every((field) => rows.has(identifyRow(field, context)))).flat(),
    )
    .toSorted((a, b) => b.length - a.length);
  return largest.length < MIN_LINKED_ROWS ? [] : largest;
}

/** Returns the tables that a section may link to. The client package's sections never depend on the rest of the SDK. */
function listLinkableTables({ owner }: Context, shown: ShownTables): ShownTables {
  return shown.filter(({ call }) => call.owner.isInClient || !owner.isInClient);
}

/** Returns a key that is equal for equal rows. It includes the types' pages, because two types can share a name. */
function identifyRow({ name, isOptional, type, description, form }: Field, context: Context): string {
  const pages = findTypes(type, context).map(({ page }) => page);
  return JSON.stringify([name, isOptional, type, pages, description, form]);
}

/** Returns a sentence that names the fields and links to an earlier table, or undefined if no table has them all. */
function linkShownFields(
  subject: string,
  fields: readonly Field[],
  context: Context,
  shown: ShownTables,
): string | undefined {
  if (fields.length < MIN_LINKED_ROWS) return undefined;
  const keys = fields.map((field) => identifyRow(field, context));
  const tables = listLinkableTables(context, shown);
  const earlier =
    tables.find(({ rows }) => keys.every((key) => rows.has(key))) ??
    tables.find(({ allRows }) => keys.every((key) => allRows.has(key)));
  if (earlier === undefined) return undefined;

  const link = linkSection(context.page, earlier.call, `${earlier.call.name}()`);
  if (fields.some(({ form }) => form !== undefined))
    return `${subject} the forms that are described under ${link}.`;
  const names = fields.filter(({ name }) => !name.includes(".")).map(formatName);
  return `${subject} these fields, which are described under ${link}: ${names.join(", ")}.`;
}

function formatName({ name, isOptional }: Field): string {
  return `\`${name}${isOptional ? "?" : ""}\``;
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

/** Returns a table of fields, or one for each form of a union whose fields conflict. */
function formatFields(fields: readonly Field[], context: Context, title = "Field"): string {
  const forms = [...Map.groupBy(fields, ({ form }) => form ?? 0)].toSorted(([a], [b]) => a - b);
  const tables = forms.map(([form, rows]) =>
    formatTable(
      [form === 0 ? title : `${title} (form ${form})`, "Type", "Description"],
      rows.map((field) => [
        formatName(field),
        linkType(field.type, context),
        linkText(field.description, context),
      ]),
    ),
  );
  return joinParagraphs(...tables);
}
