import java.util.*;
import java.util.concurrent.*;
import org.apache.zookeeper.*;

/** A queue lock for the plain Java client. The argument selects one bug. */
public class MyLock {
    static final String DIR = "/lock";
    static String bug, shared;
    final ZooKeeper zk;
    String mine;

    public static void main(String[] args) throws Exception {
        bug = args[0];
        Lockstep.serve(address -> {
            var lock = new MyLock(address);
            return new Lockstep.Lock(() -> lock.acquire(86_400_000), lock::release, lock::acquire);
        });
    }

    MyLock(String address) throws Exception {
        zk = new ZooKeeper(address, 30_000, event -> {});
        zk.exists(DIR, false);
    }

    <T> T retry(Callable<T> call) throws Exception {
        while (true) {
            try { return call.call(); } catch (KeeperException.ConnectionLossException again) {}
        }
    }

    String enqueue() throws Exception {
        String prefix = UUID.randomUUID().toString().substring(0, 9);
        var mode = bug.equals("persistent") ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.EPHEMERAL_SEQUENTIAL;
        while (true) {
            try {
                return zk.create(DIR + "/" + prefix, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, mode).substring(DIR.length() + 1);
            } catch (KeeperException.ConnectionLossException e) {
                if (bug.equals("lost-create")) continue;
                for (String name : retry(() -> zk.getChildren(DIR, false))) {
                    if (name.startsWith(prefix)) return name;
                }
            }
        }
    }

    boolean acquire(long ms) throws Exception {
        long deadline = System.nanoTime() + ms * 1_000_000;
        shared = mine = enqueue();
        System.out.print("queued as " + mine + "... "); // noise without a newline
        while (true) {
            List<String> names = retry(() -> zk.getChildren(DIR, false));
            names.sort(Comparator.comparing(name -> name.substring(bug.equals("by-name") ? 0 : 9)));
            int at = names.indexOf(mine);
            if (at < 0) throw new IllegalStateException("my znode is gone");
            if (at == 0) return true;
            var events = new LinkedBlockingQueue<WatchedEvent>();
            String before = DIR + "/" + names.get(bug.equals("herd") ? 0 : at - 1);
            if (retry(() -> zk.exists(before, events::add)) == null && !bug.equals("gone")) continue;
            var event = events.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (event == null) {
                if (!bug.equals("timeout-leak")) release();
                return false;
            }
            if (bug.equals("no-recheck") && event.getType() == Watcher.Event.EventType.NodeDeleted) return true;
        }
    }

    void release() throws Exception {
        String name = bug.equals("static") ? shared : mine; // correct with one client per process
        try {
            retry(() -> { zk.delete(DIR + "/" + name, -1); return null; });
        } catch (KeeperException.NoNodeException gone) {}
    }
}
