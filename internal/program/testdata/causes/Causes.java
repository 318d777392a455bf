import java.util.concurrent.TimeoutException;

/** Fails to open a client, with the error that the address names. */
public class Causes {
    static class Late extends TimeoutException {}

    public static void main(String[] args) throws Exception {
        Lockstep.serve(address -> {
            if (address.startsWith("hidden")) throw new Exception("busy", new TimeoutException());
            if (address.startsWith("quoted")) throw new Exception(new TimeoutException());
            throw new Late();
        });
    }
}
