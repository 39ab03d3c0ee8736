// Runs a script in Node with the V8 flags that reduce the CPU time of a short-lived tool.
// Usage: node tools/short-lived.js SCRIPT [ARGUMENT...]
// NODE_OPTIONS does not accept these flags, and a running process cannot change them.
import { spawn } from "node:child_process";

const V8_FLAGS = [
  "--no-turbo-inlining",
  "--single-threaded-gc",
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
];

const tool = spawn(process.execPath, [...V8_FLAGS, ...process.argv.slice(2)], { stdio: "inherit" });
process.on("SIGINT", () => tool.kill("SIGINT"));
process.on("SIGTERM", () => tool.kill("SIGTERM"));
tool.on("exit", (code) => process.exit(code ?? 1));
