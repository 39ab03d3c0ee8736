// The core decides and the page displays. The page may print a zxid or compare leaders for
// equality. It must not order zxids, epochs, rounds or votes, count a quorum, or set server state.
import type { TSESLint, TSESTree } from "@typescript-eslint/utils";

import * as is from "./operands.ts";

const messages = {
  order: "Do not order zxids, epochs, rounds or votes in the page; ask the core.",
  compute: "Do not compute zxids, epochs or rounds in the page; ask the core.",
  quorum: "Do not count a quorum in the page; ask the core.",
  state: "Do not create or change the state of a server in the page; ask the core.",
};
type MessageId = keyof typeof messages;
type Options = [{ allowStateLiterals: boolean }];

const COMPARISONS = ["<", ">", "<=", ">="];
const STATE_FIELDS = /^(role|phase|leader|epochs|round|vote|tally|serving)$/;
const ROLES = ["Settling", "Looking", "Following", "Leading", "Observing", "Standalone", "Halted"];
const PHASES = ["Election", "Discovery", "Synchronization", "Broadcast"];

function checkBinary(node: TSESTree.BinaryExpression): MessageId | undefined {
  const { left, right, operator } = node;
  if (COMPARISONS.includes(operator)) {
    // Comparing with a constant only selects a style, as in `epoch > 6`.
    if (is.isNumber(left) || is.isNumber(right)) return undefined;
    if (is.isOrdered(left) || is.isOrdered(right)) return "order";
    const counts = [left, right].every((side) => is.isQuorum(side) || is.isSize(side));
    return counts && [left, right].some(is.isQuorum) ? "quorum" : undefined;
  }
  // `epoch - 1` is allowed because it is the index of a color.
  if (operator === "-" && is.isOrdered(left) && is.isOrdered(right)) return "order";
  if (operator === "+" && is.isOrdered(left) && (is.isNumber(right) || is.isOrdered(right))) {
    return "compute";
  }
  return isMajority(node) ? "quorum" : undefined;
}

/** Matches `Math.floor(n / 2) + 1`, `voters.size >> 1` and `2 * acks.size > servers.length`. */
function isMajority(node: TSESTree.BinaryExpression): boolean {
  const { left, right, operator, parent } = node;
  if (operator === "/" && is.isNumber(right, 2)) {
    const isRounded = /^(floor|ceil|trunc|round)$/.test(is.calleeOf(parent));
    if (isRounded && isIncremented(parent)) return true;
    return is.isServerCount(left) && (isRounded || isComparedWithTally(node));
  }
  if (operator.startsWith(">>") && is.isNumber(right, 1)) {
    return is.isServerCount(left) || isIncremented(node);
  }
  const sides = [left, right];
  const isDoubled = operator === "*" && sides.some((side) => is.isNumber(side, 2));
  return isDoubled && sides.some(is.isServerCount) && isComparedWithTally(node);
}

function isIncremented({ parent }: TSESTree.Node): boolean {
  if (parent?.type !== "BinaryExpression") return false;
  return parent.operator === "+" && is.isNumber(parent.right, 1);
}

function isComparedWithTally(node: TSESTree.Node): boolean {
  const { parent } = node;
  if (parent?.type !== "BinaryExpression" || !COMPARISONS.includes(parent.operator)) return false;
  return is.isTally(parent.left === node ? parent.right : parent.left);
}

function checkCall(node: TSESTree.CallExpression): MessageId | undefined {
  const callee = is.calleeOf(node);
  // `BigInt(hex).toString()` only formats a number.
  if (callee === "bigint") return is.nameOf(node.parent) === "tostring" ? undefined : "compute";
  if (callee !== "min" && callee !== "max") return undefined;
  const spreadsOrdered = node.arguments.some(
    (argument) => argument.type === "SpreadElement" && is.isOrderedList(argument.argument),
  );
  return spreadsOrdered || node.arguments.filter(is.isOrdered).length > 1 ? "order" : undefined;
}

function checkAssignment(node: TSESTree.AssignmentExpression): MessageId | undefined {
  const { left, right, operator } = node;
  if (operator === "+=" || operator === "-=") {
    return is.isOrdered(left) || is.isOrdered(right) ? "compute" : undefined;
  }
  const isField = left.type === "MemberExpression" && left.property.type === "Identifier";
  return isField && STATE_FIELDS.test(is.nameOf(left)) ? "state" : undefined;
}

function isStateLiteral({ key, value }: TSESTree.Property): boolean {
  const literal = is.unwrap(value);
  if (literal.type !== "Literal" || !["role", "phase"].includes(is.nameOf(key))) return false;
  return [...ROLES, ...PHASES].includes(String(literal.value));
}

export const noProtocolLogic: TSESLint.RuleModule<MessageId, Options> = {
  meta: {
    type: "problem",
    messages,
    schema: [{ type: "object", properties: { allowStateLiterals: { type: "boolean" } } }],
    defaultOptions: [{ allowStateLiterals: false }],
  },
  create(context) {
    const [{ allowStateLiterals }] = context.options;
    const report = (node: TSESTree.Node, messageId: MessageId | false | undefined): void => {
      if (messageId) context.report({ node, messageId });
    };
    return {
      AssignmentExpression: (node) => report(node, checkAssignment(node)),
      BinaryExpression: (node) => report(node, checkBinary(node)),
      CallExpression: (node) => report(node, checkCall(node)),
      Literal: (node) => report(node, "bigint" in node && "compute"),
      Property: (node) => report(node, !allowStateLiterals && isStateLiteral(node) && "state"),
      UpdateExpression: (node) => report(node, is.isOrdered(node.argument) && "compute"),
    };
  },
};
