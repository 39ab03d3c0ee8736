import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.LearnerType;
import org.apache.zookeeper.server.quorum.QuorumPeer.ServerState;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.objenesis.ObjenesisStd;

/** Translates between the server objects that tests create and the external servers. */
public final class Fixtures {
    /** One per class loader, because Objenesis caches by class name. */
    private static final ObjenesisStd OBJENESIS = new ObjenesisStd();

    private Fixtures() {}

    /** Starts a server with the zoo.cfg that a test wrote. */
    public static ServerProcess run(Object owner, String[] arguments) throws IOException {
        if (arguments.length != 1) {
            Evidence.needsInternal("the arguments of ZooKeeperServerMain");
        }
        return ServerProcess.start(owner, Path.of(arguments[0]));
    }

    /** Gives `peer` the id and addresses in a zoo.cfg. Returns false for a standalone server. */
    public static boolean configure(QuorumPeer peer, String file) throws ConfigException, IOException {
        requireExactly(QuorumPeer.class, peer);
        QuorumPeerConfig config = new QuorumPeerConfig();
        config.parse(file);
        // Tests also set these two keys through static fields.
        if (QuorumPeerConfig.isReconfigEnabled()) {
            addIfMissing(Path.of(file), "reconfigEnabled=true");
        }
        if (!QuorumPeerConfig.isStandaloneEnabled()) {
            addIfMissing(Path.of(file), "standaloneEnabled=false");
        }
        if (config.getClientPortAddress() != null) {
            FixtureFactory factory = new FixtureFactory();
            factory.configure(config.getClientPortAddress(), config.getMaxClientCnxns(), -1, false);
            peer.setCnxnFactory(factory);
        }
        if (config.isDistributed()) {
            peer.setMyid(config.getServerId());
            peer.setQuorumVerifier(config.getQuorumVerifier(), false);
        }
        return config.isDistributed();
    }

    private static void addIfMissing(Path config, String line) throws IOException {
        if (!Files.readString(config).contains(line)) {
            Files.writeString(config, "\n" + line + "\n", StandardOpenOption.APPEND);
        }
    }

    /** Starts a member of an ensemble with the settings of `peer`. */
    public static void start(QuorumPeer peer) throws IOException {
        requireExactly(QuorumPeer.class, peer);
        Path dataDir = peer.getTxnFactory().getSnapDir().toPath().getParent();
        Files.writeString(dataDir.resolve("myid"), Long.toString(peer.getMyId()));
        start(peer, peer.getTxnFactory(),
                "clientPort=" + peer.getClientPort(),
                "maxClientCnxns=" + Math.max(0, peer.getMaxClientCnxnsPerHost()),
                "tickTime=" + peer.getTickTime(),
                "initLimit=" + peer.getInitLimit(),
                "syncLimit=" + peer.getSyncLimit(),
                "peerType=" + (peer.getLearnerType() == LearnerType.OBSERVER ? "observer" : "participant"),
                "localSessionsEnabled=" + peer.areLocalSessionsEnabled(),
                "localSessionsUpgradingEnabled=" + peer.isLocalSessionsUpgradingEnabled(),
                "reconfigEnabled=" + peer.isReconfigEnabled(),
                "standaloneEnabled=false",
                peer.getQuorumVerifier().toString().replaceAll("(?m)^version=.*", ""));
    }

    static void start(Object owner, FileTxnSnapLog storage, String... settings) throws IOException {
        Path config = Files.createTempDirectory(Path.of("").toAbsolutePath(), "server").resolve("zoo.cfg");
        Files.writeString(config, String.join("\n",
                "dataDir=" + storage.getSnapDir().getAbsoluteFile().getParent(),
                "dataLogDir=" + storage.getDataLogDir().getAbsoluteFile().getParent(),
                String.join("\n", settings)));
        ServerProcess.start(owner, config);
    }

    public static ServerState state(QuorumPeer peer) {
        return switch (ServerProcess.mode(peer, peer.getClientPort())) {
            case "leader" -> ServerState.LEADING;
            case "follower" -> ServerState.FOLLOWING;
            case "observer" -> ServerState.OBSERVING;
            default -> ServerState.LOOKING;
        };
    }

    /** Returns an uninitialized value for the field named `mode` if the server is in that mode, or null. */
    public static Object role(QuorumPeer peer, String mode) throws NoSuchFieldException {
        Class<?> type = QuorumPeer.class.getField(mode).getType();
        return ServerProcess.mode(peer, peer.getClientPort()).equals(mode) ? OBJENESIS.newInstance(type) : null;
    }

    /** A test's subclass or mock injects behavior that an external server would not have. */
    static void requireExactly(Class<?> type, Object server) {
        if (server.getClass() != type) {
            Evidence.needsInternal("a subclass of " + type.getSimpleName());
        }
    }
}
