/** The program that "lockstep check" runs. */
public class LockCheck {
    public static void main(String[] args) throws Exception {
        Lockstep.serve(address -> {
            // EDIT: connect one client to address ("host:port") and create your lock.
            ExampleLock lock = new ExampleLock(address, "/lock");
            return new Lockstep.Lock(
                () -> lock.acquire(Long.MAX_VALUE), // EDIT: block until the lock is held.
                () -> lock.release(),               // EDIT: release it.
                millis -> lock.acquire(millis));    // EDIT: acquire with a timeout, or pass null.
        });
    }
}
