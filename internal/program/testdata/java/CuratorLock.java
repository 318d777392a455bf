import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** A control: Curator's mutex with the usual retry policy. The argument "semaphore" or "write" selects another mutex.
 * "optimist" wraps the mutex so that an exception counts as success, and "careful" so that it counts as failure. */
public class CuratorLock {
    public static void main(String[] args) throws Exception {
        Lockstep.serve(address -> {
            var client = CuratorFrameworkFactory.newClient(address, new ExponentialBackoffRetry(1000, 3));
            client.start();
            client.blockUntilConnected();
            String kind = args.length > 0 ? args[0] : "";
            InterProcessLock lock = kind.equals("semaphore") ? new InterProcessSemaphoreMutex(client, "/lock")
                : kind.equals("write") ? new InterProcessReadWriteLock(client, "/lock").writeLock()
                : new InterProcessMutex(client, "/lock");
            if (kind.equals("optimist") || kind.equals("careful")) {
                Lockstep.TimedAction take = ms -> {
                    try {
                        return lock.acquire(ms, TimeUnit.MILLISECONDS);
                    } catch (Exception e) {
                        return kind.equals("optimist");
                    }
                };
                return new Lockstep.Lock(() -> take.run(600_000), lock::release, take);
            }
            return new Lockstep.Lock(lock::acquire, lock::release, ms -> lock.acquire(ms, TimeUnit.MILLISECONDS));
        });
    }
}
