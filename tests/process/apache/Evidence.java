import java.util.concurrent.atomic.AtomicInteger;

/** Records whether the current test exercises an external server. `Adapter` inserts the calls. */
public final class Evidence {
    private static final AtomicInteger EXCHANGES = new AtomicInteger();
    private static volatile boolean inTestMethod;
    private static volatile String internal;

    private Evidence() {}

    static void reset() {
        EXCHANGES.set(0);
        inTestMethod = false;
        internal = null;
    }

    /** Traffic during setup and teardown is not evidence. */
    public static void inTestMethod(boolean inside) {
        inTestMethod = inside;
    }

    /** A client has established a connection, received a packet or read from a socket. */
    public static void exchange() {
        if (inTestMethod && ServerProcess.anyAlive()) {
            EXCHANGES.incrementAndGet();
        }
    }

    static int exchanges() {
        return EXCHANGES.get();
    }

    /** Disqualifies the test, because it needs a part of the Java server in its own JVM. */
    public static void needsInternal(String name) {
        internal = name;
        failIfDisqualified();
    }

    /** Ends a disqualified test, which would otherwise wait for a server that never starts. */
    public static void failIfDisqualified() {
        if (internal != null) {
            throw new UnsupportedOperationException("the test needs " + internal);
        }
    }

    /** The part of the Java server that the test needed, or null. */
    static String internal() {
        return internal;
    }
}
