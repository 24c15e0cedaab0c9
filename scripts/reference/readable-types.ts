/** Replaces the client package's computed types, which TypeDoc shows either as a private name or expanded in full. */
import { Converter, ReflectionKind, TypeScript as ts, UnknownType } from "typedoc";

/** Makes the reference list the fields of each `params` argument, and show the hooks' results as they are declared. */
export function clarifyTypes(converter: Converter): void {
  converter.on(Converter.EVENT_CREATE_SIGNATURE, ({ checker }, reflection, declaration) => {
    if (declaration === undefined || !ts.isMethodSignature(declaration)) return;
    const node = declaration.parameters.find(({ name }) => name.getText() === "params");
    const parameter = reflection.parameters?.find(({ name }) => name === "params");
    if (node?.type === undefined || parameter === undefined) return;
    const fields = checker.getPropertiesOfType(checker.getTypeFromTypeNode(node.type)).map((field) => {
      const type = checker.getNonNullableType(checker.getTypeOfSymbol(field));
      const text = checker.typeToString(type, undefined, ts.TypeFormatFlags.NoTruncation);
      return `${field.name}${field.flags & ts.SymbolFlags.Optional ? "?" : ""}: ${text}`;
    });
    parameter.type = new UnknownType(`{ ${fields.join("; ")} }`);
  });
  converter.on(Converter.EVENT_CREATE_DECLARATION, (context, reflection) => {
    if (!reflection.kindOf(ReflectionKind.Property) || !/^Use.*Result$/.test(reflection.parent?.name ?? ""))
      return;
    const node = context.getSymbolFromReflection(reflection)?.valueDeclaration;
    const declared = node && ts.isPropertySignature(node) ? node.type?.getText() : undefined;
    if (declared && /\b(Payment|HistoryEntry)\b/.test(declared)) reflection.type = new UnknownType(declared);
  });
}
