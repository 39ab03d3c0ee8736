import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The result of one test, stored as a line of RESULTS/SERVER/CLASS.tsv. */
record Result(String test, Outcome outcome, int exchanges, long millis, String detail) {
    enum Outcome {
        /** Passed, and its test method exchanged data with an external server. */
        PASSED,
        /** Passed without such an exchange. */
        NO_TRAFFIC,
        /** Needs a part of the Java server in its own JVM. */
        INTERNAL,
        FAILED
    }

    static Path file(Path results, String server, String testClass) {
        return results.resolve(server).resolve(testClass.replace(Adapter.ZOOKEEPER, "") + ".tsv");
    }

    static List<Result> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file).stream()
                .map(line -> line.split("\t", -1))
                .map(f -> new Result(f[0], Outcome.valueOf(f[1]), Integer.parseInt(f[2]), Long.parseLong(f[3]), f[4]))
                .toList();
    }

    boolean passed() {
        return outcome == Outcome.PASSED;
    }

    boolean failed() {
        return outcome == Outcome.FAILED;
    }

    /** Whether the failure may only mean that the server was slow. */
    boolean timedOut() {
        return detail.matches(
                "(?i).*(timed out|waiting too long|giving up after|waiting for server.*expected: <true>).*");
    }

    /** Whether `name` contains this test, or is a part of it. A whole class can fail in its setup. */
    boolean overlaps(String name) {
        return within(test, name) || within(name, test);
    }

    /** Whether `name` is this test, or the class or parameterized method that contains it. */
    static boolean within(String test, String name) {
        return test.equals(name) || test.startsWith(name + "/");
    }

    String line() {
        return test + "\t" + outcome + "\t" + exchanges + "\t" + millis + "\t" + detail.replaceAll("\\s+", " ");
    }
}
