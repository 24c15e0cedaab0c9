/** Links the names in types and descriptions to their sections. */
import { findErrorAnchor } from "./error-codes.ts";
import { formatLink } from "./markdown.ts";
import { CALLS, type Export, findExport, type Section } from "./model.ts";

/** The place at which a text appears. Its export decides which of two types with one name the text refers to. */
export interface Context {
  readonly page: string;
  readonly owner: Export;
}

export function linkSection(from: string, { name, page, anchor }: Section, label = name): string {
  return formatLink(`\`${label}\``, from, page, anchor);
}

/** Returns the exported types that a piece of TypeScript mentions. */
export function findTypes(code: string, { owner }: Context): readonly Export[] {
  const names = code.replace(/\/\*[\s\S]*?\*\/|"[^"]*"/g, "").match(/\b[A-Z]\w+\b/g) ?? [];
  return [...new Set(names)].flatMap((name) => findExport(name, owner.entries[0]) ?? []);
}

/** Returns a type as inline code with links. A line can break between the members of a union. */
export function linkType(type: string, context: Context): string {
  const types = findTypes(type, context);
  return type
    .split(/( \| |(?<!")\b[A-Z]\w+\b(?!"))/)
    .reduce<string[]>((parts, part, index) => {
      const isAlone = part === " | " || types.some(({ name }) => name === part);
      if (index % 2 === 1 && isAlone) parts.push(part, "");
      else parts.push((parts.pop() ?? "") + part);
      return parts;
    }, [])
    .map((part) => {
      const target = types.find(({ name }) => name === part);
      if (target !== undefined) return linkSection(context.page, target);
      return part === " | " ? part : part.replace(/\S(.*\S)?/, "`$&`");
    })
    .join("");
}

/** Returns a description with links from the error codes, exports and calls that it names. */
export function linkText(text: string, { page, owner }: Context): string {
  const codeOrName = /```[\s\S]*?```|\[[^\]]*\]\([^)]*\)|`([^`]+)`|\b((?:Sdk|Account|ServiceClient)Error)\b/g;
  return text.replace(codeOrName, (whole, code: string | undefined, error: string | undefined) => {
    const label = code ?? error;
    if (label === undefined) return whole;
    const name = label.replace(/\(\)$/, "");
    const target = findExport(name, owner.entries[0]) ?? CALLS.find((call) => call.name === name);
    const anchor = findErrorAnchor(name, text.includes("AccountError"));
    if (target === undefined)
      return anchor === undefined ? whole : formatLink(whole, page, "errors.md", anchor);
    return target === owner ? whole : linkSection(page, target, label);
  });
}
