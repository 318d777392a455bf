/** The program that "lockstep check" runs. */
public class LockCheck {
    public static void main(String[] args) throws Exception {
        Lockstep.serve(connectString -> {
            // EDIT: create your lock with a new connection. If it takes a client, pass
            // new org.apache.zookeeper.ZooKeeper(connectString, 30_000, event -> {}).
            ExampleLock lock = new ExampleLock(connectString, "/lock");
            return new Lockstep.Lock(
                () -> lock.acquire(Long.MAX_VALUE), // EDIT: block until the lock is held, or return false.
                () -> lock.release(),               // EDIT: release it.
                millis -> lock.acquire(millis));    // EDIT: acquire with a timeout, or pass null.
        });
    }
}
