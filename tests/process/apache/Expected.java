import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A line of expected.txt. */
record Expected(String name, String reason) {
    /** Reads the lines of one kind: "skip" or "differs". */
    static List<Expected> read(Path file, String kind) throws IOException {
        List<Expected> entries = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] fields = line.split(" +", 3);
            if (fields.length < 3 || !fields[0].matches("skip|differs")) {
                throw new IOException(file + ": expected 'skip|differs TEST REASON', found '" + line + "'");
            }
            if (fields[0].equals(kind)) {
                entries.add(new Expected(fields[1], fields[2]));
            }
        }
        return entries;
    }

    boolean covers(String test) {
        return Result.within(test, name);
    }
}
