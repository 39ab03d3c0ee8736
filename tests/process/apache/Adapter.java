import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtMethod;
import javassist.NotFoundException;
import javassist.expr.ExprEditor;
import javassist.expr.FieldAccess;
import javassist.expr.MethodCall;

/**
 * Loads ZooKeeper's classes and tests, rewritten so that starting a server starts a process.
 * Each test class gets a new loader, because the tests expect fresh static state.
 */
final class Adapter extends ClassLoader {
    static final String ZOOKEEPER = "org.apache.zookeeper.";

    /** New method bodies. `$0` is `this`, and `$1` is the first argument. */
    private static final Map<String, String> BODIES = Map.of(
            "server.ServerCnxnFactory.createFactory()", "return new FixtureFactory();",
            "server.ZooKeeperServerMain.initializeAndRun(java.lang.String[])", "Fixtures.run($0, $1).awaitStop();",
            "server.ZooKeeperServerMain.shutdown()", "ServerProcess.stop($0);",
            "server.quorum.QuorumPeerMain.initializeAndRun(java.lang.String[])", """
                    { org.apache.zookeeper.server.quorum.QuorumPeer peer = getQuorumPeer();
                      boolean distributed = Fixtures.configure(peer, $1[0]);
                      ServerProcess process = Fixtures.run(peer, $1);
                      if (distributed) quorumPeer = peer;
                      process.awaitStop(); }""",
            "server.quorum.QuorumPeerConfig.backupOldConfig()", "{}",
            "server.quorum.QuorumPeer.start()", "Fixtures.start($0);",
            "server.quorum.QuorumPeer.shutdown()", "ServerProcess.stop($0);",
            "server.quorum.QuorumPeer.getPeerState()", "return Fixtures.state($0);",
            "server.SyncRequestProcessor.setSnapCount(int)",
                    "System.setProperty(\"zookeeper.snapCount\", String.valueOf($1));",
            "test.JMXEnv.ensureParent(java.lang.String[])", "return new java.util.HashSet();");

    /** The fixtures' checks of JMX beans, which do nothing here. */
    private static final Set<String> JMX_CHECKS = Set.of(
            "test.JMXEnv.setUp", "test.JMXEnv.tearDown", "test.JMXEnv.dump",
            "test.JMXEnv.ensureAll", "test.JMXEnv.ensureOnly", "test.JMXEnv.ensureNone");

    /** Methods that run a server in the test's JVM, or inspect one there. */
    private static final Set<String> INTERNALS = Set.of(
            "server.NIOServerCnxnFactory.configure", "server.NettyServerCnxnFactory.configure",
            "server.ZooKeeperServer.startup", "server.ZooKeeperServerMain.runFromConfig",
            "server.quorum.QuorumPeerMain.runFromConfig", "server.quorum.QuorumPeer.startLeaderElection",
            "server.quorum.QuorumPeer.createCnxnManager", "server.quorum.QuorumPeer.getActiveServer",
            "server.quorum.QuorumPeer.getLastLoggedZxid", "server.quorum.Leader.lead",
            "server.admin.Commands.runGetCommand", "server.admin.Commands.runPostCommand",
            "metrics.MetricsUtils.currentServerMetrics", "test.JMXEnv.conn");

    private static final Set<String> CLIENT_EVENTS =
            Set.of("ClientCnxn$SendThread.primeConnection", "ClientCnxn$SendThread.readResponse");
    private static final Set<String> SOCKET_READS =
            Set.of("java.net.Socket.getInputStream", "java.nio.channels.SocketChannel.read");
    private static final List<String> TEST_ANNOTATIONS =
            List.of("org.junit.Test", "org.junit.jupiter.api.Test", "org.junit.jupiter.params.ParameterizedTest");

    /** A test class can start a server only if it, or a superclass, refers to one of these. */
    private static final List<String> FIXTURES = List.of(
            "server.ServerCnxnFactory", "server.ZooKeeperServerMainTest$MainThread", "test.QuorumBase",
            "test.QuorumUtil", "server.quorum.QuorumPeerTestBase$MainThread");

    private static final ClassPool POOL = ClassPool.getDefault();
    private static final Map<String, byte[]> REWRITTEN = new HashMap<>();

    static boolean usesServer(String name) throws NotFoundException {
        synchronized (POOL) {
            for (CtClass type = POOL.get(name); type != null; type = type.getSuperclass()) {
                var references = type.getRefClasses();
                if (FIXTURES.stream().anyMatch(fixture -> references.contains(ZOOKEEPER + fixture))) {
                    return true;
                }
            }
            return false;
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        // PortAssignment is shared, so that a client left by one class never reaches a later server.
        boolean own = name.matches("(Fixture|org\\.apache\\.(zookeeper|jute)\\.).*")
                && !name.contains(".PortAssignment");
        if (!own) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try {
            byte[] code = bytecode(name);
            return defineClass(name, code, 0, code.length);
        } catch (NotFoundException | CannotCompileException | IOException cause) {
            throw new ClassNotFoundException(name, cause);
        }
    }

    private static byte[] bytecode(String name) throws NotFoundException, CannotCompileException, IOException {
        synchronized (POOL) {
            if (!REWRITTEN.containsKey(name)) {
                CtClass type = POOL.get(name);
                for (CtMethod method : type.getDeclaredMethods()) {
                    rewrite(method);
                }
                if (name.matches(".*(Test|Base|QuorumUtil|FourLetterWordMain).*")) {
                    for (CtBehavior behavior : type.getDeclaredBehaviors()) {
                        behavior.instrument(new TestEditor());
                    }
                }
                REWRITTEN.put(name, type.toBytecode());
            }
            return REWRITTEN.get(name);
        }
    }

    private static void rewrite(CtMethod method) throws CannotCompileException {
        String signature = method.getLongName().replaceFirst("^" + ZOOKEEPER, "");
        String name = signature.substring(0, signature.indexOf('('));
        if (BODIES.containsKey(signature)) {
            method.setBody(BODIES.get(signature));
        } else if (JMX_CHECKS.contains(name)) {
            method.setBody(null);
        } else if (INTERNALS.contains(name)) {
            method.insertBefore("Evidence.needsInternal(\"" + name + "\");");
        } else if (CLIENT_EVENTS.contains(name)) {
            method.insertBefore("Evidence.exchange();");
        } else if (name.equals("ClientCnxn$SendThread.startConnect")) {
            method.insertBefore("Suite.parkIfAbandoned($0);");
        } else if (TEST_ANNOTATIONS.stream().anyMatch(method::hasAnnotation)) {
            method.insertBefore("Evidence.inTestMethod(true);");
            method.insertAfter("Evidence.inTestMethod(false);");
        }
    }

    /** Rewrites expressions in the tests and their helpers. */
    private static final class TestEditor extends ExprEditor {
        @Override
        public void edit(MethodCall call) throws CannotCompileException {
            String name = call.getClassName() + "." + call.getMethodName();
            if (SOCKET_READS.contains(name)) {
                call.replace("{ $_ = $proceed($$); Evidence.exchange(); }");
            } else if (name.equals("java.lang.Thread.sleep")) {
                call.replace("{ Evidence.failIfDisqualified(); $proceed($$); }");
            }
        }

        /** Tests find a server's role by comparing `peer.leader` and its siblings with null. */
        @Override
        public void edit(FieldAccess field) throws CannotCompileException {
            if (field.isReader()
                    && field.getClassName().equals(ZOOKEEPER + "server.quorum.QuorumPeer")
                    && field.getFieldName().matches("leader|follower|observer")) {
                field.replace("$_ = ($r) Fixtures.role($0, \"" + field.getFieldName() + "\");");
            }
        }
    }
}
