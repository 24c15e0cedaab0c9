import type { Plugin } from "rolldown";
import { Visitor } from "rolldown/utils";

const PURE = "/* @__PURE__ */ ";

/** Matches the sources of the project's packages, all of which declare that loading them has no side effects. */
const PACKAGE_SOURCE = /[/\\]packages[/\\].*\.ts$/;
const PROTOBUF_DESCRIPTORS = /[/\\]descriptor_pb\.js$/;
const COMPILED_ENUM = /^export var (\w+);\n\(function \(\1\) \{([\s\S]*?)^\}\)\(\1 \|\| \(\1 = \{\}\)\);/gm;

/**
 * Returns a plugin that lets the bundler remove unused codecs, schemas and enums. It would otherwise keep them, because
 * it cannot prove that the calls which create them have no side effects.
 */
export function dropUnusedConstants(): Plugin {
  return {
    name: "unused-constants",
    transform: {
      filter: { id: [PACKAGE_SOURCE, PROTOBUF_DESCRIPTORS] },
      handler(source, path) {
        if (PROTOBUF_DESCRIPTORS.test(path)) {
          return source.replace(COMPILED_ENUM, `export var $1 = ${PURE}(($1) => {$2 return $1; })({});`);
        }
        const program = this.parse(source, { lang: "ts" });
        const body = program.body.filter(
          (node) =>
            (node.type === "ExportNamedDeclaration" ? node.declaration : node)?.type ===
            "VariableDeclaration",
        );
        const starts = [0];
        // Calls inside functions and classes run later, and may have side effects.
        let skipUntil = 0;
        const skip = ({ end }: { end: number }) => {
          skipUntil = Math.max(skipUntil, end);
        };
        new Visitor({
          ArrowFunctionExpression: skip,
          FunctionExpression: skip,
          ClassExpression: skip,
          // The bundler puts an annotated call in parentheses, which would end an optional chain early.
          ChainExpression: skip,
          CallExpression({ start }) {
            if (start >= skipUntil) starts.push(start);
          },
        }).visit({ ...program, body });
        return starts.map((start, i) => source.slice(start, starts[i + 1])).join(PURE);
      },
    },
  };
}
