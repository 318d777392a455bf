import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** A queue lock. Delete this file once you check your own. */
public class ExampleLock {
    private final ZooKeeper zk;
    private final String dir;
    private String mine;

    public ExampleLock(String address, String dir) throws Exception {
        this.dir = dir;
        zk = new ZooKeeper(address, 30_000, event -> {});
        try {
            retry(() -> zk.create(dir, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        } catch (KeeperException.NodeExistsException expected) {
        }
    }

    public boolean acquire(long millis) throws Exception {
        long start = System.nanoTime();
        String prefix = UUID.randomUUID() + "_";
        mine = retry(() -> {
            for (String name : zk.getChildren(dir, false)) {
                if (name.startsWith(prefix)) return name; // an earlier create succeeded, but its reply was lost
            }
            return zk.create(dir + "/" + prefix, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL)
                .substring(dir.length() + 1);
        });
        while (true) {
            List<String> queue = retry(() -> zk.getChildren(dir, false));
            queue.sort(Comparator.comparing(name -> name.substring(name.indexOf('_'))));
            int position = queue.indexOf(mine);
            if (position < 0) throw new IllegalStateException(mine + " was deleted");
            if (position == 0) return true;
            CountDownLatch changed = new CountDownLatch(1);
            if (retry(() -> zk.exists(dir + "/" + queue.get(position - 1), event -> changed.countDown())) == null) continue;
            if (!changed.await(millis - (System.nanoTime() - start) / 1_000_000, TimeUnit.MILLISECONDS)) {
                release();
                return false;
            }
        }
    }

    public void release() throws Exception {
        try {
            retry(() -> { zk.delete(dir + "/" + mine, -1); return null; });
        } catch (KeeperException.NoNodeException alreadyDeleted) {
        }
    }

    private static <T> T retry(Callable<T> call) throws Exception {
        while (true) {
            try {
                return call.call();
            } catch (KeeperException.ConnectionLossException again) {
            }
        }
    }
}
