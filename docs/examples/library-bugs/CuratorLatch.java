import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryForever;

/** Curator 5.4.0: after an outage, a LeaderLatch leads with the znode of its previous session. */
public class CuratorLatch {
    public static void main(String[] args) throws Exception {
        LeaderLatch incumbent = new LeaderLatch(open(), "/leader");
        incumbent.start();
        incumbent.await();

        CuratorFramework exempt = open();
        exempt.checkExists().forPath("/zablab/exempt");
        LeaderLatch challenger = new LeaderLatch(exempt, "/leader");
        challenger.start();
        // The previous session ends about one session timeout after the servers have returned.
        if (challenger.await(5, TimeUnit.SECONDS) && incumbent.hasLeadership()) {
            throw new AssertionError("both latches lead");
        }
    }

    private static CuratorFramework open() {
        String servers = System.getenv("ZABLAB_SERVERS");
        CuratorFramework client = CuratorFrameworkFactory.newClient(servers, new RetryForever(100));
        client.start();
        return client;
    }
}
