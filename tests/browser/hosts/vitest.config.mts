// The tests with a network namespace for each server. They need root and Java, so CI omits them.
import tests from "../vitest.config.mjs";

export default {
  ...tests,
  test: {
    ...tests.test,
    include: ["hosts/*.test.ts"],
    exclude: [],
    disableConsoleIntercept: true,
  },
};
