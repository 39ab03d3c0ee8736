// Recognizes protocol values by the names that they have in the core's messages.
import type { TSESTree } from "@typescript-eslint/utils";

type Node = TSESTree.Node;

/** Values whose order decides an election or a synchronization. Names are normalized. */
const ORDERED =
  /(zxid|epoch)$|^(round|vote|last(logged|durable|applied|processed|acked)|(min|max)committedlog)$/;
/** Generic field names that are ordered only as a field of an ordered value or of `epochs`. */
const ORDERED_FIELDS = /^(counter|accepted|current)$/;
/** The operands of a quorum check. */
const QUORUM = /^(have|need|quorum|majority)$/;
const SIZE = /^(length|size|count)$/;
/** Collections with one element per server. */
const PER_SERVER = new RegExp(
  "^(servers|voters|participants|members|ensemble|sids|acks|votes|tally|ballots|slots|promises|" +
    "learners|followers)$",
);

/** Strips optional chaining, type assertions and `?? fallback` from an expression. */
export function unwrap(node: Node): Node {
  switch (node.type) {
    case "ChainExpression":
    case "TSNonNullExpression":
    case "TSAsExpression":
      return unwrap(node.expression);
    case "LogicalExpression":
      return node.operator === "??" ? unwrap(node.left) : node;
    default:
      return node;
  }
}

/** Returns the last name of `a`, `a.b` or `a.b()` in lower case and without underscores. */
export function nameOf(expression: Node): string {
  const node = unwrap(expression);
  switch (node.type) {
    case "Identifier":
    case "PrivateIdentifier":
      return node.name.replace(/[_$]/g, "").toLowerCase();
    case "MemberExpression":
      return node.computed ? "" : nameOf(node.property);
    default:
      return "";
  }
}

/** Returns the name of the function or method that `node` calls, or "" if it is not a call. */
export function calleeOf(node: Node | undefined): string {
  return node?.type === "CallExpression" ? nameOf(node.callee) : "";
}

/** Returns all names in a chain such as `a.b.filter(f).length`. */
function namesIn(expression: Node): string[] {
  const node = unwrap(expression);
  if (node.type === "MemberExpression") return [...namesIn(node.object), nameOf(node)];
  return node.type === "CallExpression" ? namesIn(node.callee) : [nameOf(node)];
}

export function isNumber(node: Node, value?: number): boolean {
  if (node.type !== "Literal" || typeof node.value !== "number") return false;
  return value === undefined || node.value === value;
}

/** Returns true for a zxid, epoch, round or vote, also as the argument of a conversion. */
export function isOrdered(expression: Node): boolean {
  const node = unwrap(expression);
  if (node.type === "CallExpression") return node.arguments.some(isOrdered);
  if (ORDERED.test(nameOf(node))) return true;
  if (node.type !== "MemberExpression" || !ORDERED_FIELDS.test(nameOf(node))) return false;
  const owner = nameOf(node.object);
  return ORDERED.test(owner) || owner.endsWith("epochs");
}

/** Returns true for a list of ordered values, such as `servers.map((s) => s.epoch)`. */
export function isOrderedList(expression: Node): boolean {
  const node = unwrap(expression);
  if (node.type !== "CallExpression" || !/^(flat)?map$/.test(calleeOf(node))) return false;
  const [callback] = node.arguments;
  if (callback?.type !== "ArrowFunctionExpression") return false;
  const { body } = callback;
  const last = body.type === "BlockStatement" ? body.body.at(-1) : undefined;
  const result = last?.type === "ReturnStatement" ? (last.argument ?? body) : body;
  // The result of another function, such as the width of a zxid's label, is not ordered.
  return ["", "number"].includes(calleeOf(unwrap(result))) && isOrdered(result);
}

export const isQuorum = (node: Node): boolean => QUORUM.test(nameOf(node));
export const isSize = (node: Node): boolean => SIZE.test(nameOf(node));

/** Returns true for a number of servers, votes or acknowledgements. */
export function isServerCount(node: Node): boolean {
  return isSize(node) && namesIn(node).some((name) => PER_SERVER.test(name));
}

/** Returns true for a value that half of the servers would be compared with. */
export function isTally(node: Node): boolean {
  return isServerCount(node) || isQuorum(node) || PER_SERVER.test(nameOf(node));
}
