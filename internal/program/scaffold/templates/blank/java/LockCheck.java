import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;

/**
 * Write a lock in acquire and release. "lockstep check" runs this program, with one LockCheck for each client.
 * Any call can throw KeeperException.ConnectionLossException, even if the server has executed it.
 */
public class LockCheck {
    private final ZooKeeper zk;

    /** Returns true once this client holds the lock, or false after the given number of milliseconds. */
    boolean acquire(long millis) throws Exception {
        // zk.create("/lock/name-", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL) returns the new znode's path.
        // zk.getChildren("/lock", false) returns names, in no particular order.
        // zk.exists(path, event -> changed.countDown()) returns null if there is no such znode.
        // changed.await(millis, TimeUnit.MILLISECONDS) waits for the watch, if changed is a new CountDownLatch(1).
        return true;
    }

    void release() throws Exception {
        // zk.delete(path, -1) throws KeeperException.NoNodeException if there is no such znode.
    }

    LockCheck(String connectString) throws Exception {
        zk = new ZooKeeper(connectString, 30_000, event -> {});
        try {
            zk.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException expected) {
        }
    }

    public static void main(String[] args) throws Exception {
        Lockstep.serve(connectString -> {
            LockCheck lock = new LockCheck(connectString);
            return new Lockstep.Lock(() -> lock.acquire(Long.MAX_VALUE), lock::release, lock::acquire);
        });
    }
}
