/**
 * Finds operations on fees in JavaScript source, because the tracer cannot observe bigint operators. A fee is recognized
 * by its name, and then followed through variables, conversions and the parameters of top-level functions.
 */
import { parseAst } from "rolldown/parseAst";
import { type ESTree, Visitor } from "rolldown/utils";

type Node = ESTree.Node;

/** Any token id can be the fee's. The bundler appends digits to names that collide. */
const FEE_NAME = /^(fee|\w+Fee|minimumFees|\w*[tT]okenIds?)\d*$/;
const CONVERSION =
  /^(BigInt|Number|String|asU?[iI]ntN|toString|u64le|widen|shiftRight|divide|bytesToHex)\d*$/;
/** Totals are stored as bytes under other names, so every bigint that is read from bytes counts as a fee. */
const RETURNS_FEE = /^(findMinimumFee|readU64le)\d*$/;
const LOOKUP = /^(get|getOrInsert\w*|has|set|add|delete|includes|indexOf|lastIndexOf|at|is|Map|Set)$/;

/** A top-level declaration, and the names in it that were assigned a fee. */
interface Scope {
  readonly name: string;
  readonly node: ESTree.Program["body"][number];
  readonly aliases: Set<string>;
}

function readName(node: Node | null | undefined): string {
  if (node?.type === "MemberExpression") return readName(node.property);
  if (node?.type === "AssignmentPattern") return readName(node.left);
  if (node?.type === "Literal") return String(node.value);
  return node?.type === "Identifier" || node?.type === "PrivateIdentifier" ? node.name : "";
}

function holdsFee(node: Node | null | undefined, scope: Scope): boolean {
  const holds = (part: Node | null) => holdsFee(part, scope);
  switch (node?.type) {
    case "Identifier":
      return FEE_NAME.test(node.name) || scope.aliases.has(node.name);
    case "MemberExpression":
      return FEE_NAME.test(readName(node)) || (readName(node) !== "length" && holds(node.object));
    case "CallExpression": {
      const name = readName(node.callee);
      return (
        RETURNS_FEE.test(name) || (CONVERSION.test(name) && [node.callee, ...node.arguments].some(holds))
      );
    }
    case "ChainExpression":
      return holds(node.expression);
    case "SpreadElement":
      return holds(node.argument);
    case "ConditionalExpression":
      return holds(node.consequent) || holds(node.alternate);
    case "ArrayExpression":
      return node.elements.some(holds);
    case "TemplateLiteral":
      return node.expressions.some(holds);
    default:
      return false;
  }
}

/** Returns code on one line and without the bundler's suffixes, which change with unrelated code. */
function normalize(code: string): string {
  return code.replace(/\s+/g, " ").replace(/(?<=[a-z])\d\b/g, "");
}

/** Returns the operators, conditions and lookups on a fee, a minimum fee or a token id, by top-level declaration. */
export function findFeeOperations(source: string): Record<string, string[]> {
  const program = parseAst(source);
  const scopes = program.body.map((node) => {
    const declaration = node.type === "VariableDeclaration" ? node.declarations[0]! : node;
    return { name: "id" in declaration ? readName(declaration.id) : "", node, aliases: new Set<string>() };
  });
  const byName = new Map(scopes.map((scope) => [scope.name, scope]));
  const found = new Map<Node, Scope>();
  const pending = new Set<Scope>(scopes);
  const addAlias = (scope: Scope, target: Node | undefined) => {
    const name = readName(target);
    if (target?.type === "MemberExpression" || scope.aliases.has(name)) return;
    scope.aliases.add(name);
    pending.add(scope);
  };
  // A scope that gains an alias is queued again, so the loop ends when there are no new aliases.
  for (const scope of pending) {
    pending.delete(scope);
    const holds = (node: Node | null) => holdsFee(node, scope);
    // A mask is safe to pass on, but a branch on it reveals its operands.
    const dependsOnFee = (node: Node | null): boolean =>
      holds(node) || (node?.type === "CallExpression" && node.arguments.some(dependsOnFee));
    const check = (node: Node, ...operands: (Node | null)[]) => {
      if (operands.some(dependsOnFee)) found.set(node, scope);
    };
    const checkTest = ({ test }: { test: Node | null }) => void (test && check(test, test));
    const checkCall = (node: ESTree.CallExpression | ESTree.NewExpression) => {
      if (LOOKUP.test(readName(node.callee))) check(node, node.callee, node.arguments[0] ?? null);
      const callee = node.callee.type === "Identifier" ? byName.get(node.callee.name) : undefined;
      if (callee === undefined) return;
      const value =
        callee.node.type === "VariableDeclaration" ? callee.node.declarations[0]!.init : callee.node;
      if (value === null || !("params" in value)) return;
      for (const [i, argument] of node.arguments.entries())
        if (holds(argument)) addAlias(callee, value.params[i]);
    };
    const assign = (target: Node, value: Node | null) => {
      const isMask = value?.type === "CallExpression" && /Mask\d*$/.test(readName(value.callee));
      if (isMask ? dependsOnFee(value) : holds(value)) addAlias(scope, target);
    };
    new Visitor({
      VariableDeclarator: ({ id, init }) => assign(id, init),
      ObjectPattern: ({ properties }) => {
        for (const property of properties)
          if (property.type === "Property") assign(property.value, property.key);
      },
      AssignmentExpression: (node) =>
        node.operator === "=" ? assign(node.left, node.right) : check(node, node.left, node.right),
      BinaryExpression: (node) => check(node, node.left, node.right),
      LogicalExpression: (node) => check(node, node.left, node.right),
      UnaryExpression: (node) => check(node, node.argument),
      UpdateExpression: (node) => check(node, node.argument),
      MemberExpression: (node) => check(node, node.computed ? node.property : null),
      CallExpression: checkCall,
      NewExpression: checkCall,
      IfStatement: checkTest,
      ConditionalExpression: checkTest,
      WhileStatement: checkTest,
      DoWhileStatement: checkTest,
      ForStatement: checkTest,
      SwitchCase: checkTest,
      SwitchStatement: ({ discriminant }) => check(discriminant, discriminant),
    }).visit({ ...program, body: [scope.node] });
  }
  const operations: Record<string, string[]> = {};
  for (const [{ start, end }, { name }] of [...found].sort(([a], [b]) => a.start - b.start)) {
    const key = normalize(name);
    operations[key] = [...(operations[key] ?? []), normalize(source.slice(start, end))];
  }
  return operations;
}
