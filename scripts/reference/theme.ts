/** The TypeDoc theme for the SDK reference. It shows declarations as TypeScript, followed by their comments. */
import {
  type Comment,
  type DeclarationReflection,
  type ReferenceReflection,
  type Reflection,
  ReflectionKind,
  type SignatureReflection,
} from "typedoc";
import { type MarkdownPageEvent, MarkdownTheme, MarkdownThemeContext } from "typedoc-plugin-markdown";

/** TypeDoc's name for destructured parameters. */
const UNNAMED = "__namedParameters";

/** The text before each tag's content. An example is a code block, which must start on a new line. */
const TAG_PREFIXES: Readonly<Record<string, string>> = {
  "@throws": "Throws ",
  "@returns": "Returns ",
  "@deprecated": "**Deprecated.** ",
  "@example": "Example:\n\n",
};

const LONGEST_LINE = 100;

/** The source text of each type alias. The theme uses it to preserve the comments on union members. */
export const sourcesOfTypes = new WeakMap<Reflection, string>();

export class ReferenceTheme extends MarkdownTheme {
  override getRenderContext(page: MarkdownPageEvent<Reflection>): MarkdownThemeContext {
    return new ReferenceContext(this, page, this.application.options);
  }
}

class ReferenceContext extends MarkdownThemeContext {
  constructor(...args: ConstructorParameters<typeof MarkdownThemeContext>) {
    super(...args);
    const standard = this.partials;
    this.partials = {
      ...standard,
      inheritance: () => "",
      hierarchy: () => "",
      // Each method of such an object has its own row.
      reflectionType: (model, options) =>
        model.declaration.children?.every((child) => child.kindOf(ReflectionKind.Method))
          ? "`object`"
          : standard.reflectionType(model, options),
      memberContainer: (model, options) => {
        const anchor = formatExportAnchor(model);
        return paragraphs(anchor ? `<a id="${anchor}"></a>` : "", standard.memberContainer(model, options));
      },
      members: (models, options) =>
        paragraphs(
          this.#listReexports(models.filter((model) => model.isReference())),
          standard.members(
            models.filter((model) => !model.isReference()),
            options,
          ),
        ),
      signature: (model) =>
        paragraphs(
          codeBlock(declarationOf(model)),
          this.#textOf(model.comment ?? model.parent.comment),
          this.#parametersOf(model),
        ),
      accessor: ({ getSignature: getter }) =>
        getter && paragraphs(codeBlock(`${getter.name}: ${getter.type}`), this.#textOf(getter.comment)),
      constructor: ({ signatures = [] }: DeclarationReflection) =>
        paragraphs(...signatures.map((signature) => this.partials.signature(signature, { headingLevel: 4 }))),
      declaration: (model, options) => {
        const source = sourcesOfTypes.get(model);
        return source === undefined
          ? standard.declaration(model, options)
          : paragraphs(codeBlock(source), this.#textOf(model.comment));
      },
    } as typeof standard;
  }

  override urlTo(reflection: Reflection): string {
    const target = reflection.isReference() ? reflection.getTargetReflectionDeep() : reflection;
    const anchor = formatExportAnchor(target);
    return anchor ? super.urlTo(target).replace(/#.*/, `#${anchor}`) : super.urlTo(target);
  }

  /** Returns a table that links to the names that another page documents, with the first sentence of each comment. */
  #listReexports(references: readonly ReferenceReflection[]): string {
    const rows = references.map((reference) => {
      const target = reference.getTargetReflectionDeep();
      const comment =
        target.comment ?? (target.isDeclaration() ? target.signatures?.[0]?.comment : undefined);
      const summary = this.helpers.getCommentParts(comment?.summary ?? []).replace(/\s+/g, " ");
      const sentence = summary.replace(/\. .*/, ".").replaceAll("|", "\\|");
      return `| [\`${reference.name}\`](${this.urlTo(target)}) | ${sentence} |`;
    });
    return rows.length === 0 ? "" : `| Name | Description |\n|---|---|\n${rows.join("\n")}`;
  }

  #textOf(comment: Comment | undefined): string {
    if (comment === undefined) return "";
    const tags = comment.blockTags
      .filter(({ tag }) => tag !== "@param" && tag !== "@typeParam")
      .map(
        ({ tag, content }) => (TAG_PREFIXES[tag] ?? `${tag} `) + this.helpers.getCommentParts(content).trim(),
      );
    return paragraphs(this.helpers.getCommentParts(comment.summary), ...tags);
  }

  #parametersOf({ parameters = [] }: SignatureReflection): string {
    return parameters
      .flatMap(({ name, comment }) =>
        comment?.hasVisibleComponent()
          ? [`- \`${name}\`: ${this.helpers.getCommentParts(comment.summary).trim()}`]
          : [],
      )
      .join("\n");
  }
}

/**
 * Returns an export's anchor, or undefined for a member. TypeDoc's own anchors point to the wrong heading if names
 * differ only in case, as `OpenWallet` and `openWallet` do.
 */
function formatExportAnchor({ parent, kind, name }: Reflection): string | undefined {
  return parent?.kindOf(ReflectionKind.Module) ? `${ReflectionKind[kind]}-${name}`.toLowerCase() : undefined;
}

function declarationOf({ kind, name, parameters = [], type }: SignatureReflection): string {
  const list = parameters.map(({ name: own, flags, defaultValue, type: its }) => {
    const isOptional = flags.isOptional || defaultValue !== undefined;
    return `${flags.isRest ? "..." : ""}${own === UNNAMED ? "options" : own}${isOptional ? "?" : ""}: ${its}`;
  });
  const [start, end] =
    kind === ReflectionKind.ConstructorSignature ? [`new ${name}`, ""] : [name, `: ${type}`];
  const line = `${start}(${list.join(", ")})${end}`;
  return line.length <= LONGEST_LINE
    ? line
    : `${start}(\n${list.map((one) => `  ${one},\n`).join("")})${end}`;
}

function codeBlock(code: string): string {
  return `\`\`\`ts\n${code}\n\`\`\``;
}

function paragraphs(...parts: readonly string[]): string {
  return parts.filter((part) => part.trim() !== "").join("\n\n");
}
