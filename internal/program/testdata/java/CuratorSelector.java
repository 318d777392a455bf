import java.util.concurrent.CountDownLatch;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** A control: Curator's LeaderSelector, which steps down when its connection is in doubt and then rejoins. */
public class CuratorSelector {
    public static void main(String[] args) throws Exception {
        Lockstep.serve(address -> {
            var client = CuratorFrameworkFactory.newClient(address, new ExponentialBackoffRetry(1000, 3));
            client.start();
            client.blockUntilConnected();
            var selector = new LeaderSelector[1];
            Lockstep.Action campaign = () -> {
                var elected = new CountDownLatch(1);
                selector[0] = new LeaderSelector(client, "/election", new LeaderSelectorListenerAdapter() {
                    public void takeLeadership(CuratorFramework c) throws InterruptedException {
                        elected.countDown();
                        Thread.currentThread().join(); // until it is interrupted
                    }
                });
                selector[0].autoRequeue();
                selector[0].start();
                elected.await();
            };
            return new Lockstep.Lock(campaign, () -> selector[0].close(), null).holds(() -> selector[0].hasLeadership());
        });
    }
}
