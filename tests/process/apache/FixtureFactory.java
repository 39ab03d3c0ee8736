import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Map;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/** A connection factory that opens no port itself, but starts an external standalone server. */
public final class FixtureFactory extends ServerCnxnFactory {
    private InetSocketAddress address;
    private int maxClientCnxns;

    @Override
    public void configure(InetSocketAddress address, int maxClientCnxns, int backlog, boolean secure) {
        this.address = address;
        this.maxClientCnxns = maxClientCnxns;
        this.secure = secure;
    }

    @Override
    public void startup(ZooKeeperServer server, boolean startServer) throws IOException {
        Fixtures.requireExactly(ZooKeeperServer.class, server);
        String port = secure ? "secureClientPort" : "clientPort";
        Fixtures.start(this, server.getTxnLogFactory(),
                port + "=" + address.getPort(),
                port + "Address=" + address.getHostString(),
                "maxClientCnxns=" + Math.max(0, maxClientCnxns),
                "tickTime=" + server.getTickTime(),
                "minSessionTimeout=" + server.getMinSessionTimeout(),
                "maxSessionTimeout=" + server.getMaxSessionTimeout());
    }

    @Override
    public void shutdown() {
        ServerProcess.stop(this);
    }

    @Override
    public void join() {}

    @Override
    public InetSocketAddress getLocalAddress() {
        return address;
    }

    @Override
    public int getLocalPort() {
        return address.getPort();
    }

    @Override
    public int getMaxClientCnxnsPerHost() {
        return maxClientCnxns;
    }

    @Override
    public int getSocketListenBacklog() {
        return -1;
    }

    @Override
    public void setMaxClientCnxnsPerHost(int max) {
        unsupported();
    }

    @Override
    public void start() {
        unsupported();
    }

    @Override
    public void reconfigure(InetSocketAddress address) {
        unsupported();
    }

    @Override
    public void closeAll(ServerCnxn.DisconnectReason reason) {
        unsupported();
    }

    @Override
    public void resetAllConnectionStats() {
        unsupported();
    }

    @Override
    public Iterable<ServerCnxn> getConnections() {
        return unsupported();
    }

    @Override
    public Iterable<Map<String, Object>> getAllConnectionInfo(boolean brief) {
        return unsupported();
    }

    private static <T> T unsupported() {
        Evidence.needsInternal("the connections of server.ServerCnxnFactory");
        return null;
    }
}
